package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.store.ObjectName;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a retention hold: an object without content, {@code {writer}~hold~{sequence}} or {@code {writer}~hold~{sequence}~{restored}}. Retention
 * takes all backups after that sequence number for interim ones, until the tables are restored. Releases before 0.8.0 write one for each
 * replacement notice. Today only a cluster does, if its notice ends while shards may still be empty.
 *
 * @param writer in the form for file names
 * @param restored the sequence number of the last backup that was begun before the tables were restored; empty until they are
 */
public record HoldName(String writer, long sequence, Optional<Long> restored) implements RecordName {

    private static final Pattern PATTERN = Pattern.compile("([^~]+)~hold~([0-9]{12})(?:~([0-9]{12}))?");

    static Optional<HoldName> of(ObjectName name) {
        Matcher matcher = PATTERN.matcher(name.value());
        return matcher.matches()
                ? Optional.of(new HoldName(
                        matcher.group(1),
                        Long.parseLong(matcher.group(2)),
                        Optional.ofNullable(matcher.group(3)).map(Long::valueOf)))
                : Optional.empty();
    }

    /** Returns the name prefix of all holds of a writer. */
    public static String prefix(WriterName writer) {
        return writer.encoded() + "~hold~";
    }

    @Override
    public ObjectName file() {
        return new ObjectName(writer + "~hold" + digits(sequence)
                + restored.map(HoldName::digits).orElse(""));
    }

    private static String digits(long number) {
        return String.format(Locale.ROOT, "~%012d", number);
    }
}
