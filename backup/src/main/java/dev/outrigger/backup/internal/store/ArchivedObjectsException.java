package dev.outrigger.backup.internal.store;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown if objects must be restored from an archive, such as S3 Glacier, before they can be read. */
public final class ArchivedObjectsException extends StoreException {

    private static final long serialVersionUID = 1L;

    /** Limits the names in the reason, because the error of a job has a maximum length. */
    private static final int MAX_NAMES_IN_REASON = 3;

    private final String allNames;

    /** Creates an exception. The list must not be empty. */
    public ArchivedObjectsException(List<ObjectName> names) {
        super(Kind.ARCHIVED, diagnose(firstOf(names)), null);
        this.allNames = join(names);
    }

    private static Diagnosis diagnose(String names) {
        return new Diagnosis(
                "The store has archived files of the backup (InvalidObjectState).",
                "Thaw these with RestoreObject, and try again when that is done: " + names + ".");
    }

    private static String firstOf(List<ObjectName> names) {
        int more = names.size() - MAX_NAMES_IN_REASON;
        return more > 0
                ? join(names.subList(0, MAX_NAMES_IN_REASON)) + " and " + more
                        + " more, which the log and a dry run of the restore name"
                : join(names);
    }

    private static String join(List<ObjectName> names) {
        return names.stream().map(ObjectName::value).collect(Collectors.joining(", "));
    }

    /** Returns the text of {@link #describe}, but with the names of all objects. */
    public String describeAll() {
        return diagnose(allNames).text();
    }

    /** Returns the message for the log, which names all objects. */
    @Override
    public String getMessage() {
        return describeAll();
    }
}
