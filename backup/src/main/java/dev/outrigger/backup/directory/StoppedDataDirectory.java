package dev.outrigger.backup.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.host.StoppedTables;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.file.internal.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Gives the backup tool access to the data directory of a stopped node, with the node's own layout rules. Used by one thread. */
final class StoppedDataDirectory implements StoppedTables {

    private final DataDirectory data;
    private final Consumer<String> steps;

    static StoppedTables find(Path root, boolean isOneTable, Consumer<String> steps) throws IOException {
        DirectoryTablesBuilder settings = new DirectoryTablesBuilder(root, isOneTable, table -> {}, table -> {});
        return new StoppedDataDirectory(
                isOneTable ? SingleTableDirectory.find(settings) : MultiTableDirectory.find(settings), steps);
    }

    private StoppedDataDirectory(DataDirectory data, Consumer<String> steps) {
        this.data = data;
        this.steps = steps;
    }

    @Override
    public Path own() {
        return data.realOwn;
    }

    @Override
    public Leftovers leftovers() {
        return data.leftovers;
    }

    @Override
    public List<Path> ownOfOtherLayout() throws IOException {
        Path directory = ReservedDirectories.realPath(data.settings.root);
        List<Path> others = new ArrayList<>();
        if (data.settings.isOneTable) {
            others.add(directory.resolve(DataDirectory.OWN));
            others.add(directory.resolveSibling(DataDirectory.OWN));
        } else {
            others.add(SingleTableDirectory.ownBeside(directory));
            FileTree.list(directory).stream()
                    .filter(SingleTableDirectory::isOwnBeside)
                    .forEach(others::add);
        }
        others.remove(own());
        return others;
    }

    @Override
    public void reserveBackups(Path directory) throws IOException {
        data.reserve("backups", directory);
    }

    @Override
    public void reserveState(Path path) throws IOException {
        data.reserve("the state of backups", path);
    }

    @Override
    public List<TableName> tables() throws IOException {
        Set<TableName> tables = new TreeSet<>();
        for (TableName table : data.tables()) {
            if (data.whyNoTable(table).isEmpty()) {
                tables.add(table);
            }
        }
        interrupted().forEach(staged -> tables.add(staged.table()));
        return List.copyOf(tables);
    }

    @Override
    public List<TableName> filledTables() throws IOException {
        List<TableName> swapped = interrupted().stream().map(Staging::table).toList();
        return tables().stream()
                .filter(table -> swapped.contains(table) || mayHaveFiles(table))
                .toList();
    }

    private boolean mayHaveFiles(TableName table) {
        try (Stream<Path> entries = Files.walk(data.directory(table))) {
            return entries.anyMatch(entry -> !Files.isDirectory(entry, NOFOLLOW_LINKS));
        } catch (IOException | UncheckedIOException e) {
            return true;
        }
    }

    private List<Staging> interrupted() throws IOException {
        return data.staging.list().stream()
                .filter(staged -> TableDirectorySwap.hasBegun(data.staging.table(staged.restore(), staged.table())))
                .toList();
    }

    @Override
    public void recordFiles() throws IOException {
        if (interrupted().isEmpty()) { // Otherwise a table may be missing only between its two renames.
            data.startupScan.take();
        }
    }

    @Override
    public Path directory(TableName table) throws TableException {
        return data.directory(table);
    }

    @Override
    public Optional<String> whyNotRestorable(TableName table) throws IOException {
        if (Files.exists(data.volume()) || !data.isSupportedSystem()) {
            return data.whyNotRestorable(table);
        }
        try { // The tool creates what is missing, so only the name can be wrong.
            data.directory(table);
            return data.whyNoTable(table).map(why -> MultiTableDirectory.describeTaken(table, why));
        } catch (TableException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public boolean isInPlace(RestoreId restore, TableName table) throws IOException {
        return exchange(restore, table).isInPlace();
    }

    @Override
    public List<Path> revertInterrupted() throws IOException {
        List<Path> left = new ArrayList<>();
        for (Staging staged : interrupted()) {
            try {
                exchange(staged.restore(), staged.table()).recover();
            } catch (FileAlreadyExistsException e) {
                left.add(data.staging.table(staged.restore(), staged.table()));
            }
        }
        return left;
    }

    private TableDirectorySwap exchange(RestoreId restore, TableName table) throws TableException {
        return new TableDirectorySwap(
                restore, data.directory(table), data.staging.table(restore, table), steps::accept);
    }
}
