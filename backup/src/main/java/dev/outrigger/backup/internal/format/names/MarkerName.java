package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.format.names.RepositoryFileName.BackupRecordName;
import dev.outrigger.backup.internal.store.ObjectName;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The name of a marker of a restore or a deletion, such as {@code b1-cluster-restore-0123456789abcdef0123456789abcdef.json}. Each restore and
 * each deletion has its own, so no process can remove the marker of another by mistake.
 *
 * @param key the id of the restore, or random digits that identify the deletion
 */
public record MarkerName(BackupId id, Kind kind, String key) implements BackupRecordName {

    private static final Pattern PATTERN = Pattern.compile("(.+)-cluster-("
            + Stream.of(Kind.values()).map(kind -> kind.label).collect(Collectors.joining("|"))
            + ")-([0-9a-f-]{32,36})\\.json");

    /** What is being done with the marked backup. */
    public enum Kind {
        /** A restore uses the backup. */
        RESTORE("restore"),
        /** Somebody wants to delete the backup. */
        DELETION("delete"),
        /** Whether that deletion happens. Written once, by the deletion or by a restore that stops it. */
        DECISION("decision");

        private final String label;

        Kind(String label) {
            this.label = label;
        }
    }

    /** Parses the name of a marker; empty for other files. */
    public static Optional<MarkerName> of(ObjectName name) {
        // Avoid the pattern where possible: this runs for every file at a location, and most are not markers.
        if (!name.value().contains("-cluster-")) {
            return Optional.empty();
        }
        Matcher matcher = PATTERN.matcher(name.value());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        Kind kind = Stream.of(Kind.values())
                .filter(known -> known.label.equals(matcher.group(2)))
                .findFirst()
                .orElseThrow();
        return BackupNames.parseId(matcher.group(1)).map(id -> new MarkerName(id, kind, matcher.group(3)));
    }

    /** Returns the name of the decision about a deletion. */
    public MarkerName decision() {
        return new MarkerName(id, Kind.DECISION, key);
    }

    @Override
    public ObjectName file() {
        return new ObjectName(id + "-cluster-" + kind.label + "-" + key + ".json");
    }
}
