package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an archive, a list of pieces, or a table's metadata. The name does not tell which backup owns the file: {@code shard-0-a-b-c.tar.zst} can
 * belong to table {@code a-b} in backup {@code c}, or to table {@code a} in backup {@code b-c}.
 *
 * @param stem table and backup id, separated by a dash
 */
public record DataFileName(ObjectName file, String stem) implements RepositoryFileName {

    private static final Pattern ARCHIVE = Pattern.compile("shard-[0-9]+-(.+)(\\.tar\\.zst|\\.pieces)");
    private static final Pattern METADATA = Pattern.compile("(.+)-metadata\\.json");

    /** Parses the name of an archive or of a table's metadata; empty for other files. */
    public static Optional<DataFileName> of(ObjectName name) {
        String text = name.value().endsWith(BackupNames.ENCRYPTED)
                ? name.value().substring(0, name.value().length() - BackupNames.ENCRYPTED.length())
                : name.value();
        if (text.endsWith(".tar.zst") || name.value().endsWith(BackupNames.LIST)) {
            Matcher archive = ARCHIVE.matcher(text);
            return archive.matches() ? Optional.of(of(name, archive)) : Optional.empty();
        }
        if (!text.endsWith("-metadata.json")) {
            return Optional.empty();
        }
        Matcher metadata = METADATA.matcher(text);
        return metadata.matches() && BackupNames.idOfManifest(text).isEmpty()
                ? Optional.of(of(name, metadata))
                : Optional.empty();
    }

    /** Strips the suffix after the match. A pattern would try it at each character, which is too slow for a location with a million files. */
    private static DataFileName of(ObjectName name, Matcher matched) {
        return new DataFileName(name, BackupNames.withoutSuffix(matched.group(1)));
    }

    /**
     * The parsed name of an archive or piece list of an encrypted backup.
     *
     * @param metadata the name of the metadata that the same attempt has written for the table
     */
    public record EncryptedArchive(int shard, ObjectName metadata) {

        public static final String PREFIX = "shard-";

        private static final Pattern NAME =
                Pattern.compile(PREFIX + "([0-9]{1,10})-(.+)(\\.tar\\.zst\\.age|\\.pieces)");

        /** Parses a name; empty for other files. */
        public static Optional<EncryptedArchive> of(ObjectName name) {
            Matcher matcher = NAME.matcher(name.value());
            if (!matcher.matches() || Long.parseLong(matcher.group(1)) > Integer.MAX_VALUE) {
                return Optional.empty();
            }
            return Optional.of(matcher.group(2) + "-metadata.json" + BackupNames.ENCRYPTED)
                    .filter(ObjectName::isValid)
                    .map(metadata ->
                            new EncryptedArchive(Integer.parseInt(matcher.group(1)), new ObjectName(metadata)));
        }
    }

    public boolean isMetadata() {
        return file.value().endsWith("-metadata.json")
                || file.value().endsWith("-metadata.json" + BackupNames.ENCRYPTED);
    }

    /** Returns every id that the backup of this file can have. */
    public List<BackupId> possibleIds() {
        List<BackupId> ids = new ArrayList<>();
        for (int dash = stem.indexOf('-', 1); dash >= 0; dash = stem.indexOf('-', dash + 1)) {
            BackupNames.parseId(stem.substring(dash + 1)).ifPresent(ids::add);
        }
        return ids;
    }

    /** Tells whether this file belongs to a table. The caller must already know that it belongs to the given backup. */
    public boolean isOf(TableName table, BackupId id) {
        return stem.equals(table.encoded() + "-" + id);
    }
}
