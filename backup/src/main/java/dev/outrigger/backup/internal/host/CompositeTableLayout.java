package dev.outrigger.backup.internal.host;

import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;

/**
 * The layout of a host that implements the SPI itself. Such a host may wrap a {@link TableLayoutOwner}, which must not mistake backups for a table.
 * So calls about paths go to all open layouts of this process, and each answers only for its own directory. Safe for use by many threads.
 */
public final class CompositeTableLayout implements TableLayout {

    /** Static, because the library cannot find out which layout a host has wrapped. */
    public static final CompositeTableLayout OF_PROCESS = new CompositeTableLayout();

    /** Weak, since a host need not close them. Guarded by this. */
    private final Set<TableLayout> layouts = Collections.newSetFromMap(new WeakHashMap<>());

    private CompositeTableLayout() {}

    public synchronized void add(TableLayout layout) {
        layouts.add(layout);
    }

    public synchronized void remove(TableLayout layout) {
        layouts.remove(layout);
    }

    private synchronized List<TableLayout> all() {
        return List.copyOf(layouts);
    }

    @Override
    public void reserve(String content, Path directory) throws IOException {
        for (TableLayout layout : all()) {
            layout.reserve(content, directory);
        }
    }

    @Override
    public Optional<TableName> tableAround(Path directory) throws IOException {
        for (TableLayout layout : all()) {
            Optional<TableName> table = layout.tableAround(directory);
            if (table.isPresent()) {
                return table;
            }
        }
        return Optional.empty();
    }

    @Override
    public void reserveFile(Path file) {
        all().forEach(layout -> layout.reserveFile(file));
    }

    /** Returns the marker files of the tables that no node uses yet. */
    @Override
    public List<RestoreMarkerFile> markerFiles() throws IOException {
        List<RestoreMarkerFile> files = new ArrayList<>();
        for (TableLayout layout : all()) {
            if (layout.closedTables().stream().allMatch(ClosedTables::isUnused)) {
                files.addAll(layout.markerFiles());
            }
        }
        return files;
    }

    @Override
    public Set<Long> touchedFiles(TableName table) {
        return all().stream()
                .flatMap(layout -> layout.touchedFiles(table).stream())
                .collect(Collectors.toSet());
    }

    /** Returns the data directories that no node uses yet. */
    @Override
    public List<Path> dataDirectories() {
        return all().stream()
                .filter(layout -> layout.closedTables().stream().allMatch(ClosedTables::isUnused))
                .flatMap(layout -> layout.dataDirectories().stream())
                .toList();
    }

    /** Returns the files at the start for each layout that no node uses yet. */
    @Override
    public List<FilesAtStart> filesAtStart() {
        return all().stream()
                .filter(layout -> layout.closedTables().stream().allMatch(ClosedTables::isUnused))
                .flatMap(layout -> layout.filesAtStart().stream())
                .toList();
    }

    /** Returns the replaced tables of each layout that no node uses yet. */
    @Override
    public List<ReplacedTables> replacedTables() {
        return all().stream()
                .filter(layout -> layout.closedTables().stream().allMatch(ClosedTables::isUnused))
                .flatMap(layout -> layout.replacedTables().stream())
                .toList();
    }

    /** Returns the closed tables of the unused layouts, which the host may wrap. They can still turn out to belong to another node. */
    @Override
    public List<ClosedTables> closedTables() {
        return all().stream()
                .flatMap(layout -> layout.closedTables().stream())
                .filter(ClosedTables::isUnused)
                .toList();
    }
}
