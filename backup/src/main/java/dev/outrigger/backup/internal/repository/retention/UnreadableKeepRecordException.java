package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.KeepRecordName;
import dev.outrigger.internal.text.Sentences;

/** The {@link KeepRecord} exists, but cannot be read. No rule may delete then. Clients may read the texts. */
public final class UnreadableKeepRecordException extends Exception {

    /** What an operator can do. */
    public static final String REMEDY =
            "Repair that file. If it is lost for good, start each node of this writer with all its backup-keep settings"
                    + " and its time zone, and then remove the file from the location.";

    private static final long serialVersionUID = 1L;

    UnreadableKeepRecordException(KeepRecordName name, String reason) {
        super(Sentences.join(
                "The file " + name.file() + " with the recorded retention settings cannot be read", reason));
    }
}
