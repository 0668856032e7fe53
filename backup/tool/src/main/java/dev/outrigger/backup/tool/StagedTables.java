package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.directory.StagingDirectory;
import dev.outrigger.backup.internal.directory.StoppedTables;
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
import dev.outrigger.internal.file.FileModes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The tables of one restore while they wait beside the data. When a table is verified, has its modes and its marker, and is on the disk, the
 * file {@code verified} is written next to it. That file has the number and size of the table's files, so that a later run notices if
 * somebody has deleted some. Used by one thread.
 */
final class StagedTables {

    private static final String VERIFIED = "verified";

    private final ToolRestore restore;
    private final StoppedTables tables;
    private final StagingDirectory staging;
    private final Consumer<String> steps;

    StagedTables(ToolRestore restore, StoppedTables tables, Consumer<String> steps) {
        this.restore = restore;
        this.tables = tables;
        this.staging = new StagingDirectory(UnfinishedRestore.staging(tables.own()));
        this.steps = steps;
    }

    /** Returns the tables that are neither in place nor completely staged. */
    List<TableName> missing() throws IOException {
        List<TableName> missing = new ArrayList<>();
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
    void clear(List<TableName> incomplete) throws IOException {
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

    /** Returns what stages the shards that are read. */
    PartReceiver receiver(Map<TableName, TableDescription> descriptions, Output output) {
        return new PartReceiver() {
            @Override
            public synchronized ArchiveDestination destination(BackupPart shard) throws IOException {
                TableName table = shard.table().name();
                steps.accept("stage " + table);
                return ArchiveDestination.directory(
                        staging.stage(restore.restore(), table, 0, tables.directory(table)));
            }

            @Override
            public synchronized void ended(BackupPart shard, Optional<DamagedFile> damage) throws IOException {
                TableName table = shard.table().name();
                if (damage.isEmpty()) {
                    complete(table, requireNonNull(descriptions.get(table)), output);
                }
            }
        };
    }

    private void complete(TableName table, TableDescription description, Output output) throws IOException {
        Path directory = directory(table);
        steps.accept("complete " + table);
        long refused = StagedTableAttributes.complete(description, directory, Optional.of(tables.directory(table)));
        if (refused > 0) {
            output.note("The file system refuses to set the modes of " + DisplayFormats.count(refused, "file")
                    + " of table " + table + ". Check who may read them.");
        }
        DurableFile.write(
                directory.resolve(ToolRestore.FILE), restore.marker().getBytes(UTF_8), FileModes.inStaged(directory));
        DurableFile.forceDirectory(directory);
        steps.accept("note that " + table + " is verified");
        DurableFile.commit(
                directory.resolveSibling(VERIFIED), measure(directory).getBytes(UTF_8));
    }
}
