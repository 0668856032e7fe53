package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.store.ObjectName;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name of an empty file in {@code pieces/} that says something about a series. Such a file is never removed. */
public sealed interface SeriesMarkName {

    SeriesId series();

    ObjectName file();

    /** Says that a backup may use the pieces of a series, and may write some. */
    record Member(SeriesId series, BackupId id) implements SeriesMarkName {

        private static final Pattern PATTERN = Pattern.compile("(" + SeriesId.RANDOM + ")-member~(.+)");

        /** Parses a name; empty for other files. */
        public static Optional<Member> parse(ObjectName name) {
            Matcher parts = PATTERN.matcher(name.value());
            return parts.matches()
                    ? BackupNames.parseId(parts.group(2)).map(id -> new Member(new SeriesId(parts.group(1)), id))
                    : Optional.empty();
        }

        public static String prefix(SeriesId series) {
            return series + "-member~";
        }

        @Override
        public ObjectName file() {
            return new ObjectName(prefix(series) + id);
        }
    }

    /** Says that a backup of a series was found damaged. That ends the series. */
    record DamageMark(SeriesId series) implements SeriesMarkName {

        @Override
        public ObjectName file() {
            return new ObjectName(series + "-damaged");
        }
    }
}
