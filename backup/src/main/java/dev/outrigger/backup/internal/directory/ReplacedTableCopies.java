package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.directory.ReplacedTableFiles.Entry;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.host.ReplacedTables;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides how long the copies of replaced tables stay. Safe for use by many threads. */
final class ReplacedTableCopies implements ReplacedTables {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final String SHORT_OF_SPACE = "less than a tenth of the volume is free";

    private final DataDirectory data;
    private final ReplacedTableFiles files;

    /** Held while files are deleted, so that no thread gives up a copy for space that another one is about to free. */
    private final Object deleting = new Object();

    private volatile InstantSource clock = InstantSource.system();

    ReplacedTableCopies(DataDirectory data) {
        this.data = data;
        this.files = new ReplacedTableFiles(data.own, data.settings.listener);
    }

    @Override
    public void useClock(InstantSource nodeClock) {
        this.clock = nodeClock;
    }

    @Override
    public boolean isClaimed() {
        return data.reopening.isClaimed();
    }

    @Override
    public Leftovers leftovers() {
        return data.leftovers;
    }

    @Override
    public List<Copy> copies() {
        return whole(files.list());
    }

    private static List<Copy> whole(List<Entry> entries) {
        return entries.stream().filter(Entry::isWhole).map(Entry::copy).toList();
    }

    @Override
    public Optional<Path> placeFor(TableName table) {
        try {
            return hasContent(data.directory(table)) ? Optional.of(files.directoryOf(table)) : Optional.empty();
        } catch (TableException e) {
            return Optional.empty(); // No directory can have this name.
        }
    }

    @Override
    public boolean awaitsDrop(RestoreId restore, TableName table) {
        return hasContent(replacedBy(restore, table));
    }

    private Path replacedBy(RestoreId restore, TableName table) {
        return data.staging.table(restore, table).resolve(TableDirectorySwap.REPLACED);
    }

    /** An empty directory is not kept, since it would take the place of a copy with data. */
    private static boolean hasContent(Path table) {
        if (!Files.isDirectory(table, NOFOLLOW_LINKS)) {
            return Files.exists(table, NOFOLLOW_LINKS);
        }
        try (Stream<Path> entries = Files.list(table)) {
            return entries.anyMatch(entry -> !entry.endsWith(TableDirectorySwap.ORIGIN) && !RunFiles.areAllOf(entry));
        } catch (IOException | UncheckedIOException e) {
            return true;
        }
    }

    /**
     * Takes the table that a complete swap has replaced out of the directory of its restore, and tells whether there was one.
     *
     * @throws IOException if the table is still there, and must not be deleted
     */
    boolean add(RestoreId restore, TableName table) throws IOException {
        if (!awaitsDrop(restore, table)) {
            return false;
        }
        try {
            Path copy = files.add(replacedBy(restore, table), table, restore, clock.instant());
            LOG.info("Restore {}: the replaced table {} is set aside in {}", restore, table, copy);
        } catch (IOException e) {
            // Without a free block or inode, only the deletion of the replaced table lets the node go on.
            if (!Set.of(IoCause.DISK_FULL, IoCause.QUOTA).contains(IoCause.of(e))) {
                throw e;
            }
            LOG.warn(
                    "Restore {}: the replaced table {} is removed at once, because the volume is full", restore, table);
        }
        return true;
    }

    /** Applies the limits after a table has got a new copy. Looks at other tables only if space is short, since there may be thousands. */
    void trim(TableName table) {
        expire(whole(files.list(table)));
        synchronized (deleting) {
            deleteRemains(files.list(table));
            if (isShort(0)) {
                free();
            }
        }
    }

    @Override
    public Optional<Path> find(RestoreId restore, TableName table) {
        return files.list(table).stream()
                .filter(entry -> entry.isWhole() && entry.restore().equals(restore))
                .map(entry -> entry.copy().directory())
                .findFirst();
    }

    @Override
    public boolean wouldBeShort(long restoredBytes, Collection<TableName> replaced) {
        if (!isShort(restoredBytes)) {
            return false;
        }
        List<Path> displaced = replaced.stream()
                .flatMap(table -> displacedByNext(table).stream())
                .toList();
        return isShort(restoredBytes - RemovableBytes.of(displaced));
    }

    @Override
    public Optional<Path> displacedByNext(TableName table) {
        List<Copy> copies = whole(files.list(table));
        return copies.size() > 1 ? Optional.of(copies.get(0).directory()) : Optional.empty();
    }

    /** A file system that reports no sizes is never short of space. */
    private boolean isShort(long furtherBytes) {
        File volume = volume();
        long total = volume.getTotalSpace();
        return total > 0 && volume.getUsableSpace() - furtherBytes < total / RESERVE;
    }

    private File volume() {
        return data.settings.volume.apply(data.volume());
    }

    @Override
    public long removableBytes() {
        return RemovableBytes.of(
                files.list().stream().map(entry -> entry.copy().directory()).toList());
    }

    @Override
    public void makeRoom(long missingBytes, String job) {
        long wanted = volume().getUsableSpace() + missingBytes;
        removeWhile(() -> volume().getUsableSpace() < wanted, job + " needs the room");
    }

    @Override
    public void free() {
        removeWhile(() -> isShort(0), SHORT_OF_SPACE);
    }

    private void removeWhile(BooleanSupplier lacksSpace, String reason) {
        synchronized (deleting) {
            expire();
            deleteRemains(files.list());
            for (Copy copy : copies()) {
                if (Thread.currentThread().isInterrupted() || !lacksSpace.getAsBoolean()) {
                    return;
                }
                giveUp(copy).ifPresent(remains -> {
                    LOG.warn(
                            "The replaced table {} in {} is removed early, because {}",
                            copy.table(),
                            copy.directory(),
                            reason);
                    delete(remains);
                });
            }
        }
    }

    @Override
    public boolean discard(Copy copy) {
        return giveUp(copy, "an operator has acknowledged it") || Files.notExists(copy.directory(), NOFOLLOW_LINKS);
    }

    @Override
    public boolean expire() {
        List<Entry> entries = files.list();
        Map<TableName, List<Copy>> byTable = whole(entries).stream().collect(Collectors.groupingBy(Copy::table));
        boolean hasRemains = entries.stream().anyMatch(entry -> !entry.isWhole());
        for (List<Copy> copies : byTable.values()) {
            hasRemains |= expire(copies);
        }
        return hasRemains || (!entries.isEmpty() && isShort(0));
    }

    /** Gives up all copies of a table but the oldest and the newest of those that are young enough. Tells whether there were any. */
    private boolean expire(List<Copy> newestFirst) {
        Instant limit = clock.instant().minus(MAX_AGE);
        List<Copy> young =
                newestFirst.stream().filter(copy -> copy.time().isAfter(limit)).toList();
        boolean hasRemains = false;
        for (Copy copy : newestFirst) {
            int position = young.indexOf(copy);
            if (position < 0) {
                hasRemains |= giveUp(copy, "it is " + MAX_AGE.toDays() + " days old");
            } else if (position > 0 && position < young.size() - 1) {
                hasRemains |= giveUp(copy, "only the oldest and the newest copy of a table stay");
            }
        }
        return hasRemains;
    }

    private boolean giveUp(Copy copy, String reason) {
        boolean isGone = giveUp(copy).isPresent();
        if (isGone) {
            LOG.info("The replaced table {} in {} is removed, because {}", copy.table(), copy.directory(), reason);
        }
        return isGone;
    }

    private Optional<Path> giveUp(Copy copy) {
        try {
            return Optional.of(files.giveUp(copy));
        } catch (IOException | UncheckedIOException e) {
            report(copy.directory(), e);
            return Optional.empty();
        }
    }

    private void deleteRemains(List<Entry> entries) {
        entries.stream()
                .filter(entry -> !entry.isWhole())
                .forEach(entry -> delete(entry.copy().directory()));
    }

    private void delete(Path remains) {
        try {
            files.delete(remains);
        } catch (IOException | UncheckedIOException e) {
            report(remains, e);
        }
    }

    private void report(Path path, Exception failure) {
        // Another thread or the operator has been faster, or the node is closing.
        boolean isHarmless =
                failure instanceof NoSuchFileException || Thread.currentThread().isInterrupted();
        if (!isHarmless) {
            data.leftovers.report(path, failure);
        }
    }
}
