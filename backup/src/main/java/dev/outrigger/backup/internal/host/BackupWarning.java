package dev.outrigger.backup.internal.host;

import dev.outrigger.backup.spi.TableName;
import java.util.Optional;

/**
 * A warning in the result of a backup.
 *
 * @param table the name of the table whose restore may lack space; empty for {@link Kind#OTHER}
 */
public record BackupWarning(Kind kind, Optional<String> table, String text) {

    private static final String TABLE = "table ";

    /** What a warning is about. The record of a job stores only the text, so these words are a format and must not change. */
    public enum Kind {
        LARGER_THAN_VOLUME(" needs a larger volume to be restored: "),
        NO_ROOM_BESIDE(" cannot be restored beside itself: "),
        HARD_LINKS(" has hard links that a restore turns into copies: "),
        OTHER("");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        /** Returns a warning about the space for a restore. The explanation has the figures and the remedy, and no period at its end. */
        public BackupWarning about(TableName table, String explanation) {
            return new BackupWarning(this, Optional.of(table.value()), TABLE + table.value() + words + explanation);
        }
    }

    /** Returns a warning on which no decision depends. */
    public static BackupWarning of(String text) {
        return new BackupWarning(Kind.OTHER, Optional.empty(), text);
    }

    /** Decodes the text that the record of a job has stored. No other code looks at the words. */
    public static BackupWarning decode(String text) {
        for (Kind kind : Kind.values()) {
            int end = text.indexOf(kind.words, TABLE.length());
            if (kind != Kind.OTHER && end >= 0 && text.startsWith(TABLE)) {
                return new BackupWarning(kind, Optional.of(text.substring(TABLE.length(), end)), text);
            }
        }
        return of(text);
    }
}
