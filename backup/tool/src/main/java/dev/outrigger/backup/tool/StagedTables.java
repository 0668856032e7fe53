package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.directory.StagingDirectory;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.directory.StoppedTables;
import dev.outrigger.backup.internal.disk.ParallelFileSync;
import dev.outrigger.backup.internal.format.archive.ArchiveDestination;
import dev.outrigger.backup.internal.host.StagedTableAttributes;
import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.internal.host.UnfinishedRestore;
import dev.outrigger.backup.internal.operation.verify.BackupPart;
import dev.outrigger.backup.internal.operation.verify.PartReceiver;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileFailures;
import dev.outrigger.internal.file.FileModes;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The tables of one restore while they wait beside the data. When a table is verified, has its modes and its marker, and is on the disk, the
 * file {@code verified} is written next to it. That file has the number and size of the table's files, so that a later run notices if
 * somebody has deleted some.
 *
 * <p>Small tables are forced to the disk in batches, since each wait for the disk takes longer than such a table. A run that is killed fetches
 * its last batch again. Used by one thread at a time.
 */
final class StagedTables {

    private static final String VERIFIED = "verified";

    private static final int BATCH_TABLES = 1_000;
    private static final long BATCH_BYTES = 64 << 20;

    private final ToolRestore restore;
    private final StoppedTables tables;
    private final StagingDirectory staging;
    private final Consumer<String> steps;

    /** The tables that have been read, and have no file {@code verified} yet. */
    private final Map<TableName, TableDescription> batch = new LinkedHashMap<>();

    private long batchBytes;

    StagedTables(ToolRestore restore, StoppedTables tables, Consumer<String> steps) {
        this.restore = restore;
        this.tables = tables;
        this.staging = new StagingDirectory(UnfinishedRestore.staging(tables.own()));
        this.steps = steps;
    }

    /** Returns the tables that are neither in place nor completely staged. */
    Set<TableName> missing() throws IOException {
        Set<TableName> missing = new LinkedHashSet<>();
        for (TableName table : restore.tables()) {
            if (!tables.isInPlace(restore.restore(), table) && !isVerified(table)) {
                missing.add(table);
            }
        }
        return missing;
    }

    private boolean isVerified(TableName table) throws IOException {
        Path verified = directory(table).resolveSibling(VERIFIED);
        return Files.exists(verified)
                && Files.isDirectory(directory(table), NOFOLLOW_LINKS)
                && new String(Files.readAllBytes(verified), UTF_8).equals(measure(directory(table)));
    }

    private static String measure(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            long entries = 0;
            long bytes = 0;
            for (Iterator<Path> paths = all.iterator(); paths.hasNext(); entries++) {
                BasicFileAttributes file =
                        Files.readAttributes(paths.next(), BasicFileAttributes.class, NOFOLLOW_LINKS);
                bytes += file.isRegularFile() ? file.size() : 0;
            }
            return entries + " entries, " + bytes + " bytes";
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    Path directory(TableName table) {
        return staging.table(restore.restore(), table).resolve("shard-0");
    }

    /** Deletes what is left of these tables, and all that other restores have staged. */
    void clear(Set<TableName> incomplete) throws IOException {
        Path root = UnfinishedRestore.staging(tables.own());
        tables.leftovers().sweep(tables.own());
        if (!(Files.isDirectory(root) && Files.isReadable(root) && Files.isWritable(root))) {
            tables.leftovers().delete(root); // A tool that ran as another user may have left it.
        }
        for (Staging staged : staging.list()) {
            if (!staged.restore().equals(restore.restore()) || incomplete.contains(staged.table())) {
                steps.accept("clear " + staged.table());
                tables.leftovers().delete(staging.table(staged.restore(), staged.table()));
            }
        }
        for (TableName table : incomplete) {
            Path directory = staging.table(restore.restore(), table);
            if (Files.exists(directory, NOFOLLOW_LINKS)) { // Old files must not become part of the table.
                throw new ToolException(
                        ExitCode.TARGET,
                        PathArguments.show(directory) + " has files of an earlier run, and can be neither deleted nor"
                                + " renamed. Delete it, and run the same command again.");
            }
        }
    }

    /** Returns what stages the shards that are read. The caller then calls {@link #completeBatch}. */
    PartReceiver receiver(Map<TableName, TableDescription> descriptions, Output output) {
        return new PartReceiver() {
            @Override
            public synchronized ArchiveDestination destination(BackupPart shard) throws IOException {
                return ArchiveDestination.directory(create(shard.table().name()));
            }

            @Override
            public synchronized void ended(BackupPart shard, Optional<DamagedFile> damage) throws IOException {
                TableName table = shard.table().name();
                if (damage.isEmpty()) {
                    batch.put(table, requireNonNull(descriptions.get(table)));
                    batchBytes += shard.table().rawBytes();
                }
                if (batch.size() >= BATCH_TABLES || batchBytes >= BATCH_BYTES) {
                    completeBatch(output);
                }
            }
        };
    }

    /** Forces nothing to the disk yet, since the next run deletes a table that is not verified. */
    private Path create(TableName table) throws IOException {
        steps.accept("stage " + table);
        DurableFile.createDirectories(UnfinishedRestore.staging(tables.own()));
        FileModes.PRIVATE.createDirectory(staging.table(restore.restore(), table));
        StagedTableAttributes.createLike(tables.directory(table), directory(table), table);
        return directory(table);
    }

    /** Completes the tables that have been read, and notes that they are verified. */
    void completeBatch(Output output) throws IOException {
        Map<TableName, TableDescription> read = new LinkedHashMap<>(batch);
        batch.clear();
        batchBytes = 0;
        change(read.keySet(), table -> complete(table, requireNonNull(read.get(table)), output));
        change(read.keySet(), this::noteVerified);
    }

    private List<Path> complete(TableName table, TableDescription description, Output output) throws IOException {
        Path directory = directory(table);
        steps.accept("complete " + table);
        long refused = StagedTableAttributes.complete(description, directory, Optional.of(tables.directory(table)));
        if (refused > 0) {
            output.note("The file system refuses to set the modes of " + DisplayFormats.count(refused, "file")
                    + " of table " + table + ". Check who may read them.");
        }
        Path marker = directory.resolve(ToolRestore.FILE);
        write(marker, restore.marker(table), FileModes.inStaged(directory));
        return List.of(marker, directory);
    }

    /** The file need not appear atomically: a part of its text fits no table. */
    private List<Path> noteVerified(TableName table) throws IOException {
        steps.accept("note that " + table + " is verified");
        Path verified = directory(table).resolveSibling(VERIFIED);
        write(verified, measure(directory(table)), FileModes.PRIVATE);
        return List.of(verified);
    }

    private static void write(Path file, String content, FileModes modes) throws IOException {
        Files.deleteIfExists(file); // An archive can have a file with the name of the marker.
        try (OutputStream out = Channels.newOutputStream(modes.createFile(file))) {
            out.write(content.getBytes(UTF_8));
        } catch (IOException e) {
            throw FileFailures.at(file, e);
        }
    }

    /** Changes the staged files of one table. */
    @FunctionalInterface
    interface Change {

        /** Returns the files and directories that must be forced to the disk, apart from the parents of the staged table. */
        List<Path> apply(TableName table) throws IOException;
    }

    /** Changes each of some tables, and returns when all changes are on the disk. */
    void change(Collection<TableName> changed, Change change) throws IOException {
        if (changed.isEmpty()) {
            return;
        }
        Path root = UnfinishedRestore.staging(tables.own());
        try (ParallelFileSync disk = new ParallelFileSync(root)) {
            for (TableName table : changed) {
                for (Path path : change.apply(table)) {
                    disk.add(root.relativize(path).toString());
                }
                disk.add(
                        root.relativize(staging.table(restore.restore(), table)).toString());
            }
            disk.add("");
            disk.await();
        } catch (InterruptedException e) {
            throw Interrupts.restoreFlag(e);
        }
    }
}
