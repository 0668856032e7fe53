package dev.outrigger.backup.internal.format.names;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a <em>change record</em>, which says that files have changed although the host has declared them immutable: {@code
 * {writer}~changed~{table}~{earlier}~{end}~{random}.json}. Retention uses only the name, so no damage, missing key or later version can
 * cost a backup its protection.
 *
 * <p>No two records have the same name. So a process that was paused can neither replace nor remove a record that it does not know.
 *
 * @param writer in the form for file names
 * @param table its {@linkplain #key key}
 * @param earlier the sequence number of the last backup that had the files before they changed; 0 if that backup was gone
 * @param end only backups with a lower sequence number can have the files as they were
 */
public record ChangeRecordName(String writer, String table, long earlier, long end, String random)
        implements RecordName {

    /** The room for the table in an object name of maximum length, after all other parts. */
    static final int MAX_TABLE_CHARS = 84;

    private static final Pattern PATTERN = Pattern.compile(
            "([^~]+)~changed~((?:[\\w.-]|%[0-9A-F]{2})+)~([0-9]{12})~([0-9]{12})~(" + SeriesId.RANDOM + ")\\.json");

    /** Returns a name that nobody has used. */
    public static ChangeRecordName create(
            WriterName writer, TableName table, long earlier, long end, RandomGenerator random) {
        return new ChangeRecordName(writer.encoded(), key(table), earlier, end, SeriesId.randomText(random));
    }

    static Optional<ChangeRecordName> of(ObjectName name) {
        Matcher matcher = PATTERN.matcher(name.value());
        return matcher.matches()
                ? Optional.of(new ChangeRecordName(
                        matcher.group(1),
                        matcher.group(2),
                        Long.parseLong(matcher.group(3)),
                        Long.parseLong(matcher.group(4)),
                        matcher.group(5)))
                : Optional.empty();
    }

    /** Returns the name prefix of all change records of a writer. */
    public static String prefix(WriterName writer) {
        return writer.encoded() + "~changed~";
    }

    /** Returns the name prefix of all change records of a table. */
    public static String prefix(WriterName writer, TableName table) {
        return prefix(writer) + key(table) + "~";
    }

    /** Returns the part of the name that identifies a table: its encoded name, or a hash of that if it is too long. */
    public static String key(TableName table) {
        String encoded = table.encoded();
        return encoded.length() <= MAX_TABLE_CHARS
                ? encoded
                : UUID.nameUUIDFromBytes(encoded.getBytes(UTF_8)).toString();
    }

    @Override
    public ObjectName file() {
        return new ObjectName(
                String.format(Locale.ROOT, "%s~changed~%s~%012d~%012d~%s.json", writer, table, earlier, end, random));
    }
}
