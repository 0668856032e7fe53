package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of a backup's files.
 *
 * <p>Ids and table names may contain dashes, so the name of a {@linkplain DataFileName data file} does not tell its backup. To
 * find the files of a backup, read its manifest or its lock.
 *
 * @param suffix of the names of data files; empty, or random if the names without it may have been used: {@code ~k3x9q1}
 * @param encrypted whether the names of archives and metadata end with {@code .age}
 * @param pieces whether each shard has a list of pieces in place of an archive
 */
public record BackupNames(BackupId id, String suffix, boolean encrypted, boolean pieces) {

    static final String ENCRYPTED = ".age";
    static final String LIST = ".pieces";

    private static final String MANIFEST_SUFFIX = "-cluster-metadata.json";
    private static final String LOCK_SUFFIX = "-cluster-inprogress.json";

    /** A suffix begins with a letter, so that it differs from the counter of a reused id such as {@code b1~2}. */
    private static final String SUFFIX = "(~[a-z][0-9a-z]{5})?";

    private static final Pattern SUFFIX_PATTERN = Pattern.compile(SUFFIX);

    private static final Pattern DATA_FILE =
            Pattern.compile(".*?" + SUFFIX + "(\\.tar\\.zst|\\.pieces|-metadata\\.json)(\\.age)?");

    /** @throws IllegalArgumentException if the suffix is malformed */
    public BackupNames {
        if (!suffix.isEmpty() && !SUFFIX_PATTERN.matcher(suffix).matches()) {
            throw new IllegalArgumentException("suffix: '" + suffix + "' (expected: " + SUFFIX + ")");
        }
    }

    /** Returns the names without a suffix, of files that are not encrypted. */
    public BackupNames(BackupId id) {
        this(id, "", false, false);
    }

    /** Creates the names without a suffix. The recipients and the series determine the file extensions. */
    public BackupNames(BackupId id, Recipients recipients, Optional<SeriesId> series) {
        this(id, "", recipients.encrypt(), series.isPresent());
    }

    public BackupNames withSuffix(String other) {
        return new BackupNames(id, other, encrypted, pieces);
    }

    /** Returns the names with the suffix that the name of a data file has. */
    public BackupNames withSuffixOf(String file) {
        if (file.indexOf('~') < 0) {
            return withSuffix("");
        }
        Matcher matcher = DATA_FILE.matcher(file);
        return withSuffix(matcher.matches() && matcher.group(1) != null ? matcher.group(1) : "");
    }

    /** Removes the suffix from the end of a text, if it has one. */
    static String withoutSuffix(String text) {
        int begin = text.lastIndexOf('~');
        return begin > 0 && SUFFIX_PATTERN.matcher(text.substring(begin)).matches() ? text.substring(0, begin) : text;
    }

    /** Returns names of data files that nobody has used, with a random suffix. */
    public BackupNames withNewSuffix(RandomGenerator random) {
        StringBuilder text = new StringBuilder("~").append((char) ('a' + random.nextInt(26)));
        while (text.length() < 7) {
            text.append(Character.forDigit(random.nextInt(36), 36));
        }
        return withSuffix(text.toString());
    }

    /** Returns the name of the manifest. A backup exists if its manifest exists. */
    public ObjectName manifest() {
        return new ObjectName(id + MANIFEST_SUFFIX);
    }

    /** Returns the name of the lock, which exists while the backup is being written. */
    public ObjectName lock() {
        return new ObjectName(id + LOCK_SUFFIX);
    }

    /** Returns the name prefix of all markers and verification results of a backup. Files of other backups may have it too. */
    public static String recordPrefix(BackupId id) {
        return id + "-cluster-";
    }

    /** Returns the name prefix of the later backups that reuse the same client id. */
    public static String laterUsesPrefix(BackupId id) {
        return id.clientId() + "~";
    }

    /** Returns the name of a table's metadata. */
    public ObjectName metadata(TableName table) {
        return new ObjectName(table.encoded() + "-" + id + suffix + "-metadata.json" + extension());
    }

    /** Returns the name of a shard's archive, or of its list of pieces, which is never encrypted. */
    public ObjectName shard(TableName table, int shard) {
        return new ObjectName("shard-" + shard + "-" + table.encoded() + "-" + id + suffix
                + (pieces ? LIST : ".tar.zst" + extension()));
    }

    private String extension() {
        return encrypted ? ENCRYPTED : "";
    }

    /** Returns the id of the backup if a file is a manifest. */
    public static Optional<BackupId> idOfManifest(ObjectName name) {
        return idBefore(MANIFEST_SUFFIX, name);
    }

    /** Returns the id of the backup if a text is the name of a manifest. The text need not be the name of an object. */
    public static Optional<BackupId> idOfManifest(String name) {
        return ObjectName.isValid(name) ? idOfManifest(new ObjectName(name)) : Optional.empty();
    }

    /** Returns the id of the backup if a file is a lock. */
    public static Optional<BackupId> idOfLock(ObjectName name) {
        return idBefore(LOCK_SUFFIX, name);
    }

    private static Optional<BackupId> idBefore(String suffix, ObjectName name) {
        String text = name.value();
        return text.endsWith(suffix) ? parseId(text.substring(0, text.length() - suffix.length())) : Optional.empty();
    }

    /** Returns the id that begins the name of a file; empty if it is none. */
    static Optional<BackupId> parseId(String text) {
        try {
            return Optional.of(new BackupId(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // not written by this library
        }
    }
}
