package dev.outrigger.backup.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.host.StagedTableAttributes;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileTree;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The directory for the staged tables of restores, for hosts that implement {@link RestoreTarget} themselves. The files of a shard are in
 * {@code RESTORE.TABLE/shard-N}, with the name of the table percent-encoded.
 *
 * <p>Safe for use by many threads, by one at a time for each table of a restore.
 */
public final class StagingDirectory {

    private final Path root;

    /** @param root on the file system of the tables; created when the first table is staged */
    public StagingDirectory(Path root) {
        this.root = requireNonNull(root, "root");
    }

    /**
     * Returns the directory of a shard, as {@link RestoreTarget#stage} must. Creates it if it does not exist, accessible only to the user of
     * the process.
     *
     * @throws IOException if it cannot be created
     */
    public Path stage(RestoreId restore, TableName table, int shard) throws IOException {
        Path directory = shard(restore, table, shard);
        DurableFile.createDirectories(directory);
        return directory;
    }

    /**
     * Returns the directory of a shard that will replace another directory. The restored files inherit the group and
     * the group permissions of the replaced directory, limited by the umask. They stay private if that directory does
     * not exist, or if the process may not assign files to its group. No other user can reach them until the host moves
     * the returned directory.
     *
     * @param replaced the live directory; it is looked at only when the staging directory is created
     * @throws IOException if it cannot be created
     */
    public Path stage(RestoreId restore, TableName table, int shard, Path replaced) throws IOException {
        Path directory = shard(restore, table, shard);
        if (Files.isDirectory(directory)) {
            return directory;
        }
        Path parent = table(restore, table);
        DurableFile.createDirectories(parent);
        // Under another name, so that no crash leaves it with the permissions but without the group.
        Path prepared = parent.resolve(".shard-" + shard);
        Files.deleteIfExists(prepared);
        StagedTableAttributes.createLike(replaced, prepared, table);
        DurableFile.forceDirectory(prepared);
        Files.move(prepared, directory, StandardCopyOption.ATOMIC_MOVE);
        DurableFile.forceDirectory(parent);
        return directory;
    }

    private Path shard(RestoreId restore, TableName table, int shard) {
        return table(restore, table).resolve("shard-" + shard);
    }

    /** Returns the directory with the shards of a table. It may not exist. The host can store further files there. */
    public Path table(RestoreId restore, TableName table) {
        return root.resolve(restore.value() + "." + table.encoded());
    }

    /**
     * Lists the staged tables. Ignores directories with other names.
     *
     * @throws IOException if the directory cannot be read
     */
    public Set<Staging> list() throws IOException {
        Set<Staging> staged = new HashSet<>();
        for (Path directory : FileTree.list(root)) {
            stagingOf(String.valueOf(directory.getFileName())).ifPresent(staged::add);
        }
        return staged;
    }

    /** Decodes the name of a directory. An id has no dot. A plus sign is always encoded, so it is not read as a space. */
    private static Optional<Staging> stagingOf(String name) {
        int dot = name.indexOf('.');
        if (dot < 0) {
            return Optional.empty();
        }
        try {
            TableName table = new TableName(URLDecoder.decode(name.substring(dot + 1), UTF_8));
            return Optional.of(new Staging(new RestoreId(name.substring(0, dot)), table));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Deletes everything that is staged for a table. Does not follow links.
     *
     * @throws IOException if a file cannot be deleted; the others may be deleted
     */
    public void remove(RestoreId restore, TableName table) throws IOException {
        FileTree.delete(table(restore, table));
    }
}
