package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.store.ObjectName;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of the record that releases before 0.8.0 leave of a {@linkplain HoldName hold}: {@code {writer}~interim~{sequence}~{restored}.json}. It
 * identifies the <em>interim backups</em>, which were begun between a lost disk and its restore, and may be empty.
 *
 * @param writer in the form for file names
 * @param sequence the sequence number of the last backup before the loss
 * @param restored the sequence number of the last backup that was begun before the tables were restored
 */
public record InterimRecordName(String writer, long sequence, long restored) implements RecordName {

    private static final Pattern PATTERN = Pattern.compile("([^~]+)~interim~([0-9]{12})~([0-9]{12})\\.json");

    static Optional<InterimRecordName> of(ObjectName name) {
        Matcher matcher = PATTERN.matcher(name.value());
        return matcher.matches()
                ? Optional.of(new InterimRecordName(
                        matcher.group(1), Long.parseLong(matcher.group(2)), Long.parseLong(matcher.group(3))))
                : Optional.empty();
    }

    /** Returns the interim backups of a hold. Until its tables are restored, these are all later backups. */
    public static InterimRecordName of(HoldName hold) {
        return new InterimRecordName(
                hold.writer(), hold.sequence(), hold.restored().orElse(Long.MAX_VALUE));
    }

    /** Returns the name prefix of all interim records and {@linkplain DismissalName dismissals} of a writer. */
    public static String prefix(WriterName writer) {
        return writer.encoded() + "~interim~";
    }

    /** Tells whether a sequence number is that of an interim backup. */
    public boolean includes(long backup) {
        return backup > sequence && backup <= restored;
    }

    @Override
    public ObjectName file() {
        return new ObjectName(String.format(Locale.ROOT, "%s~interim~%012d~%012d.json", writer, sequence, restored));
    }
}
