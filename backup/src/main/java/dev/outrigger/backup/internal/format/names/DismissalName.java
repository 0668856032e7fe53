package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.store.ObjectName;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an object without content, {@code {writer}~interim~{after}~{last}~dismissed}. An operator has dismissed the replacement notice, so the
 * interim backups with these sequence numbers are real. Their stamps cannot say that, since a manifest never changes.
 *
 * @param writer in the form for file names
 * @param after the sequence number of the last backup before the notice
 * @param last that of the last backup for which the dismissal vouches
 */
public record DismissalName(String writer, long after, long last) implements RecordName {

    private static final Pattern PATTERN = Pattern.compile("([^~]+)~interim~([0-9]{12})~([0-9]{12})~dismissed");

    static Optional<DismissalName> of(ObjectName name) {
        Matcher matcher = PATTERN.matcher(name.value());
        return matcher.matches()
                ? Optional.of(new DismissalName(
                        matcher.group(1), Long.parseLong(matcher.group(2)), Long.parseLong(matcher.group(3))))
                : Optional.empty();
    }

    public boolean includes(long backup) {
        return backup > after && backup <= last;
    }

    @Override
    public ObjectName file() {
        return new ObjectName(String.format(Locale.ROOT, "%s~interim~%012d~%012d~dismissed", writer, after, last));
    }
}
