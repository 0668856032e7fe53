package dev.outrigger.backup.tool;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.directory.StoppedTables;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.host.SetAsideDirectory;
import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.internal.host.UnfinishedRestore;
import dev.outrigger.backup.internal.operation.verify.BackupPart;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Makes the changes of one restore. Each is on the disk before the next one starts, and a later run can continue after any of them.
 *
 * <pre>
 *   1. write the record                      from here on, no node opens the directory
 *   2. stage and verify all tables
 *   3. record that tables change             from here on, the restore can only be finished or superseded
 *   4. revert the node's interrupted restore, so that its next start has nothing to put back
 *   5. for each table: move the old one aside, and the staged one into its place
 *   6. delete the record
 * </pre>
 *
 * <p>Nothing that was a table is ever deleted. The caller has the lock of the directory. Used by one thread.
 */
final class RestoreSteps {

    private final UnfinishedRestore record;
    private final ToolRestore restore;
    private final StoppedTables tables;
    private final StagedTables staged;
    private final Consumer<String> steps;

    /** @param steps called before each change of the file system */
    RestoreSteps(UnfinishedRestore record, StoppedTables tables, Consumer<String> steps) {
        this.record = record;
        this.restore = record.restore();
        this.tables = tables;
        this.staged = new StagedTables(restore, tables, steps);
        this.steps = steps;
    }

    /** Returns the directory for the tables that a restore replaces. It exists only if there were any. */
    static Path setAside(StoppedTables tables, ToolRestore restore) {
        return SetAsideDirectory.in(tables.own()).resolve(restore.restore().value());
    }

    void begin() throws IOException {
        steps.accept("write the record");
        record.write(tables.own());
    }

    boolean needsStore() throws IOException {
        return !staged.missing().isEmpty();
    }

    /** Stages the tables that no earlier run has staged completely. */
    void stage(
            OpenLocation at,
            Manifest backup,
            Map<TableName, TableDescription> descriptions,
            Output output,
            Invocation invocation)
            throws IOException {
        Set<TableName> missing = staged.missing();
        staged.clear(missing);
        List<BackupPart> shards = BackupPart.of(backup).stream()
                .filter(part -> part.shard().isPresent()
                        && missing.contains(part.table().name()))
                .toList();
        requireSpace(shards.stream().mapToLong(part -> part.table().rawBytes()).sum());
        PartReader.loadZstd(tables.own());
        PartReader reading = new PartReader(at, backup, shards);
        reading.inParallel(staged.receiver(descriptions, output), invocation);
        staged.completeBatch(output);
        if (reading.hasFindings()) {
            reading.requireIntact(output);
        }
    }

    private void requireSpace(long needed) throws IOException {
        FileStore volume = Files.getFileStore(tables.own());
        long usable = volume.getUsableSpace();
        if (usable < needed && volume.getTotalSpace() > 0) { // Some file systems report no sizes at all.
            throw new ToolException(
                    ExitCode.TARGET,
                    "The restore needs " + DisplayFormats.size(needed) + ", but the volume of "
                            + PathArguments.show(tables.own())
                            + " has " + DisplayFormats.size(usable) + " free. Enlarge it or free space on it."
                            + " The tool keeps the tables that it replaces, so they do not make room.");
        }
    }

    /** Puts the staged tables in place, and lets nodes open the directory again. */
    void finish() throws IOException {
        steps.accept("record that tables change");
        new UnfinishedRestore(restore, record.writer(), record.replaces(), true).write(tables.own());
        for (Path interrupted : tables.revertInterrupted()) {
            moveAside(interrupted, ".interrupted-" + interrupted.getFileName());
        }
        List<TableName> waiting = new ArrayList<>();
        for (TableName table : restore.tables()) {
            if (!tables.isInPlace(restore.restore(), table)) {
                waiting.add(table);
            }
        }
        staged.change(waiting, this::putInPlace);
        // Also if no table has waited: an earlier run may have been killed before it forced its renames to the disk.
        DurableFile.forceDirectory(tables.own().resolveSibling(""));
        end();
    }

    /** If a crash undoes the last rename, the table is still staged, and the next run moves it again. */
    private List<Path> putInPlace(TableName table) throws IOException {
        Path from = staged.directory(table);
        Path to = tables.directory(table);
        moveAside(to, table.value());
        steps.accept("move " + from.getFileName() + " to " + to.getFileName());
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        return List.of();
    }

    private void moveAside(Path directory, String name) throws IOException {
        if (isEmptyDirectory(directory)) {
            steps.accept("delete the empty " + name);
            Files.delete(directory);
        } else if (Files.exists(directory, NOFOLLOW_LINKS)) {
            Path aside = setAside(tables, restore);
            Path free = aside.resolve(name);
            for (int use = 2; Files.exists(free, NOFOLLOW_LINKS); use++) {
                free = aside.resolve(name + "~" + use); // Somebody has created the table again since an earlier run.
            }
            steps.accept("move " + directory.getFileName() + " to " + free.getFileName());
            SetAsideDirectory.move(directory, free);
        }
    }

    private static boolean isEmptyDirectory(Path path) throws IOException {
        if (!Files.isDirectory(path, NOFOLLOW_LINKS) || !Files.isReadable(path)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.findAny().isEmpty();
        }
    }

    /** Deletes the staged files and the record. Before {@link #finish}, this gives the restore up. */
    void end() throws IOException {
        steps.accept("delete the staged files");
        tables.leftovers().delete(UnfinishedRestore.staging(tables.own()));
        steps.accept("delete the record");
        Files.deleteIfExists(UnfinishedRestore.file(tables.own()));
        DurableFile.forceDirectory(tables.own());
    }
}
