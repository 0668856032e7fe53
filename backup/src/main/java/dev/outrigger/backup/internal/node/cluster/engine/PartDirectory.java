package dev.outrigger.backup.internal.node.cluster.engine;

import dev.outrigger.backup.directory.StagingDirectory;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.operation.create.SnapshotAttempts;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A member's directory of the engine's snapshots. A part comes and goes by one rename, so that nobody takes half of it for the whole. Snapshots that
 * the library has not named are never touched. Safe for use by many threads.
 *
 * <pre>
 *   NAME                                      a part, or one that is being deleted under a new name
 *   leftover-ID                               what could not be deleted, see {@link Leftovers}
 *   .outrigger/staging/RESTORE.data/published the name under which that restore has given its part to the engine
 * </pre>
 */
public final class PartDirectory {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final String PUBLISHED = "published";

    private final Path root;
    private final StagingDirectory staging;
    private final Leftovers leftovers = new Leftovers();

    /**
     * The parts that may lack files: the engine may have died while it wrote them, or may create them again after their removal. Kept in memory, so
     * that a full disk can be freed. The next process distrusts all that it finds. Guarded by this.
     */
    private final Set<String> distrusted = new HashSet<>();

    /** Whether the parts from before this process are known. Guarded by this. */
    private boolean hasListed;

    public PartDirectory(Path root) {
        this.root = root;
        this.staging = new StagingDirectory(root.resolve(".outrigger").resolve("staging"));
    }

    Leftovers leftovers() {
        return leftovers;
    }

    StagingDirectory staging() {
        return staging;
    }

    long usableBytes() throws IOException {
        DurableFile.createDirectories(root);
        return Files.getFileStore(root).getUsableSpace();
    }

    /** Lists a part for a backup, and removes the parts that earlier backups have left. Under the lock, since a part that is being removed looks smaller. */
    synchronized PartFiles list(ShardDescription shard, String name) throws IOException {
        discardAll(other -> !hasListed || !other.equals(name));
        Path part = root.resolve(name);
        if (!Files.isDirectory(part) || distrusted.contains(name)) {
            throw new TableException(
                    "This member has no complete part of the engine's snapshot " + name
                            + ". It may have been down or restarted, or another backup has run at the same time. Repeat the request. If that does not help,"
                            + " the application's developer must check snapshotDirectory(), and that takeSnapshot() waits for all members.");
        }
        return PartFiles.list(shard, part);
    }

    /** Removes all parts but those of unfinished restores. No backup reads any of them afterwards. What stays is one of the {@link #leftovers}. */
    synchronized void discardAll() {
        try {
            discardAll(_ -> true);
        } catch (IOException e) {
            LOG.warn("Cannot look for old snapshots in {}. The next backup tries again", root, e);
        }
    }

    private void discardAll(Predicate<String> isOld) throws IOException {
        List<String> old = leftovers.sweep(root).stream()
                .map(part -> String.valueOf(part.getFileName()))
                .filter(SnapshotAttempts::isName)
                .filter(isOld)
                .toList();
        distrusted.addAll(old);
        hasListed = true;
        for (String name : old) {
            try {
                if (!published().contains(name)) {
                    LOG.info("Removing the old snapshot {} from {}", name, root);
                    discard(name);
                }
            } catch (IOException e) { // A restore may still need the part.
                leftovers.report(root.resolve(name), e);
            }
        }
    }

    /** Removes a part if it exists. What stays is one of the {@link #leftovers}. */
    synchronized void discard(String name) {
        try {
            remove(name);
        } catch (IOException e) {
            leftovers.report(root.resolve(name), e);
        }
    }

    /** Frees the name of a part. The new name is one that no backup asks for, and that the next process removes after a crash. */
    private void remove(String name) throws IOException {
        if (Files.exists(root.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
            Path unused = root.resolve(SnapshotAttempts.unusedName());
            Files.move(root.resolve(name), unused, StandardCopyOption.ATOMIC_MOVE);
            DurableFile.forceDirectory(root);
            leftovers.delete(unused);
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
