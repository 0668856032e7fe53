package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.store.ObjectName;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of one generation of the keep record: {@code {writer}~keep~{rule}~{generation}.json}.
 *
 * @param writer in the form for file names
 * @param rule the name of the retention rule
 * @param generation counts from 1
 */
public record KeepRecordName(String writer, String rule, long generation) implements RecordName {

    private static final Pattern PATTERN = Pattern.compile("([^~]+)~keep~([^~]+)~([0-9]{12})\\.json");

    static Optional<KeepRecordName> of(ObjectName name) {
        Matcher matcher = PATTERN.matcher(name.value());
        return matcher.matches()
                ? Optional.of(new KeepRecordName(matcher.group(1), matcher.group(2), Long.parseLong(matcher.group(3))))
                : Optional.empty();
    }

    /** Returns the name prefix of all generations. */
    public static String prefix(WriterName writer, RuleName rule) {
        return writer.encoded() + "~keep~" + rule + "~";
    }

    /** Returns the name of the following generation. */
    public KeepRecordName next() {
        return new KeepRecordName(writer, rule, generation + 1);
    }

    @Override
    public ObjectName file() {
        return new ObjectName(String.format(Locale.ROOT, "%s~keep~%s~%012d.json", writer, rule, generation));
    }
}
