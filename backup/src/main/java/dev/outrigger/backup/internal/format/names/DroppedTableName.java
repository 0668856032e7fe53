package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a declaration that a table was dropped: {@code {writer}~dropped~{table}~{random}.json}. No file of a backup can have it,
 * since it has {@code ~} before the random digits.
 *
 * @param table in the form for file names
 */
public record DroppedTableName(ObjectName file, String table) implements RecordName {

    private static final Pattern PATTERN = Pattern.compile("[^~]+~dropped~([^~]+)~[^~]+");

    /** Returns a name that nobody has used. */
    public static DroppedTableName create(WriterName writer, TableName table, RandomGenerator random) {
        String digits = HexFormat.of().toHexDigits(random.nextLong());
        return new DroppedTableName(
                new ObjectName(prefix(writer) + table.encoded() + "~" + digits + ".json"), table.encoded());
    }

    /** Parses the name of a declaration; empty for other files. */
    public static Optional<DroppedTableName> of(ObjectName name) {
        Matcher matcher = PATTERN.matcher(name.value());
        return matcher.matches() ? Optional.of(new DroppedTableName(name, matcher.group(1))) : Optional.empty();
    }

    /** Returns the name prefix of all declarations of a writer. */
    public static String prefix(WriterName writer) {
        return writer.encoded() + "~dropped~";
    }
}
