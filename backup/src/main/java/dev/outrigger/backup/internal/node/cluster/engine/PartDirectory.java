package dev.outrigger.backup.internal.node.cluster.engine;

import dev.outrigger.backup.directory.StagingDirectory;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.operation.create.SnapshotAttempts;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.file.internal.FileTree;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A member's directory of the engine's snapshots. A part comes and goes by one rename, so that nobody takes half of it for the whole. Snapshots that
 * the library has not named are never touched. Safe for use by many threads.
 *
 * <pre>
 *   NAME                                      a part
 *   .outrigger/staging/RESTORE.data/published the name under which that restore has given its part to the engine
 *   .outrigger/discarded/NAME                 an empty file for a part that was removed unread
 *   .outrigger/trash/…                        what is being deleted
 * </pre>
 */
public final class PartDirectory {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final String PUBLISHED = "published";

    private final Path root;
    private final Path discarded;
    private final Path trash;
    private final StagingDirectory staging;

    public PartDirectory(Path root) {
        Path own = root.resolve(".outrigger");
        this.root = root;
        this.discarded = own.resolve("discarded");
        this.trash = own.resolve("trash");
        this.staging = new StagingDirectory(own.resolve("staging"));
    }

    StagingDirectory staging() {
        return staging;
    }

    long usableBytes() throws IOException {
        DurableFile.createDirectories(root);
        return Files.getFileStore(root).getUsableSpace();
    }

    /** Returns a part for a backup, and removes the parts that earlier backups have left. */
    synchronized Path open(String name) throws IOException {
        removeLeftovers(name);
        Path part = root.resolve(name);
        if (!Files.isDirectory(part) || Files.exists(discarded.resolve(name))) {
            throw new TableException(
                    "This member has no part of the engine's snapshot " + name
                            + ". It may have been down, or another backup has run at the same time. Repeat the request. If that does not help,"
                            + " the application's developer must check snapshotDirectory(), and that takeSnapshot() waits for all members.");
        }
        return part;
    }

    private void removeLeftovers(String current) {
        try {
            List<String> published = published();
            for (Path part : FileTree.list(root)) {
                String name = String.valueOf(part.getFileName());
                if (SnapshotAttempts.isName(name) && !name.equals(current) && !published.contains(name)) {
                    // The engine may still be writing it for another backup, and would then create it again with files
                    // missing.
                    DurableFile.createDirectories(discarded);
                    DurableFile.commit(discarded.resolve(name), new byte[0]);
                    remove(name);
                }
            }
        } catch (IOException e) {
            LOG.warn("Cannot remove an old snapshot from {}. The next backup tries again", root, e);
        }
    }

    /** Removes a part if it exists. */
    synchronized void remove(String name) throws IOException {
        if (Files.exists(root.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
            DurableFile.createDirectories(trash);
            Files.move(root.resolve(name), trash.resolve(UUID.randomUUID().toString()), StandardCopyOption.ATOMIC_MOVE);
            DurableFile.forceDirectory(root);
        }
        for (Path removed : FileTree.list(trash)) {
            try {
                FileTree.delete(removed);
            } catch (IOException e) {
                LOG.warn("Cannot delete the old snapshot {}. The next backup tries again", removed, e);
            }
        }
    }

    /** Gives a staged part to the engine, unless that was done. Uses hard links, so that the staged shard stays complete for a later call. */
    synchronized void publish(StagedTable staged, String name) throws IOException {
        Path table = staging.table(staged.restore(), staged.table());
        if (published().contains(name) && Files.isDirectory(root.resolve(name))) {
            DurableFile.commit(table.resolve(PUBLISHED), name.getBytes(StandardCharsets.UTF_8));
            return;
        }
        remove(name);
        DurableFile.commit(table.resolve(PUBLISHED), name.getBytes(StandardCharsets.UTF_8));
        Path links = table.resolve("links");
        FileTree.delete(links);
        link(staged.shards().getFirst().directory(), links);
        Files.move(links, root.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        DurableFile.forceDirectory(root);
    }

    private static void link(Path from, Path to) throws IOException {
        DurableFile.createDirectories(to);
        for (Path entry : FileTree.list(from)) {
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                link(entry, to.resolve(entry.getFileName()));
            } else {
                Files.createLink(to.resolve(entry.getFileName()), entry);
            }
        }
        DurableFile.forceDirectory(to);
    }

    /** Removes all files of a restore. Its part stays if another restore of the same backup has published it too. */
    synchronized void release(RestoreId restore, TableName table) throws IOException {
        Optional<String> name = publishedBy(restore, table);
        if (name.isPresent() && Collections.frequency(published(), name.get()) == 1) {
            remove(name.get());
        }
        staging.remove(restore, table);
    }

    private List<String> published() throws IOException {
        List<String> names = new ArrayList<>();
        for (RestoreTarget.Staging each : staging.list()) {
            publishedBy(each.restore(), each.table()).ifPresent(names::add);
        }
        return names;
    }

    private Optional<String> publishedBy(RestoreId restore, TableName table) throws IOException {
        Path marker = staging.table(restore, table).resolve(PUBLISHED);
        return Files.exists(marker)
                ? Optional.of(Files.readString(marker)).filter(SnapshotAttempts::isName)
                : Optional.empty();
    }
}
