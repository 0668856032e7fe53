package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.host.CompositeTableLayout;
import dev.outrigger.backup.internal.host.RestoreMarkerFile;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The markers that the backup tool has left in the tables of a node, as they were at its start. Used by one thread at a time. */
public final class ToolRestoreMarkers {

    private static final Log LOG = Log.of("outrigger.backup");

    /** The tables that each restore has made, by its id, whether or not their markers still have a record. */
    private final Map<String, Set<TableName>> tables = new HashMap<>();

    /** The markers that have a record, with the id of their restore. */
    private final Map<RestoreMarkerFile, String> uncut = new LinkedHashMap<>();

    /** The records that can be read, each with its tables if any marker lists them. */
    private final Map<String, ToolRestore> records = new HashMap<>();

    private ToolRestoreMarkers() {}

    /**
     * Reads the markers. One that cannot be read causes only a warning, since the table beside it may be intact.
     *
     * @param roots the roots of backups. They are not accessed, since the start must not wait for their volumes
     */
    public static ToolRestoreMarkers read(BackupSource source, RestoreTarget target, List<Location> roots) {
        ToolRestoreMarkers found = new ToolRestoreMarkers();
        List<TableLayout> layouts =
                Stream.of(target, source).map(TableLayout::of).distinct().toList();
        for (TableLayout layout : layouts) {
            try {
                for (RestoreMarkerFile file : layout.markerFiles()) {
                    if (roots.stream().noneMatch(root -> isWithin(root, file))) {
                        found.add(
                                file, layout instanceof CompositeTableLayout ? Optional.of(target) : Optional.empty());
                    }
                }
            } catch (IOException e) {
                LOG.warn("The tables cannot be listed, so it is unknown whether the backup tool has restored them", e);
            }
        }
        return found;
    }

    private static boolean isWithin(Location root, RestoreMarkerFile file) {
        return root instanceof FileLocation local
                && local.directory().startsWith(file.directory().toAbsolutePath());
    }

    /** @param wrapper the host, if the table may also be that of another node in this process */
    private void add(RestoreMarkerFile file, Optional<RestoreTarget> wrapper) {
        Optional<String> marker;
        try {
            marker = file.read();
        } catch (IOException e) {
            LOG.warn("{} cannot be read. Let the user of this process read it, and restart the node", file.path(), e);
            return;
        }
        if (marker.isEmpty()) {
            return;
        }
        String restore = ToolRestore.restoreIn(marker.get());
        tables.computeIfAbsent(restore, first -> new HashSet<>()).add(file.table());
        if (marker.get().substring(restore.length()).isBlank()
                || wrapper.filter(host -> denies(host, restore, file.table())).isPresent()) {
            return;
        }
        uncut.put(file, restore);
        try {
            ToolRestore known = records.get(restore);
            if (known == null || known.tables().isEmpty()) {
                ToolRestore.parse(marker.get()).ifPresent(record -> records.put(restore, record));
            }
        } catch (IOException e) {
            LOG.warn(
                    "{} does not tell which backup the backup tool has restored. If the node shows a replacement notice although"
                            + " it has its data, dismiss the notice",
                    file.path(),
                    e);
        }
    }

    private static boolean denies(RestoreTarget host, String restore, TableName table) {
        try {
            return !host.isInPlace(new RestoreId(restore), table);
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            LOG.debug("The host cannot tell yet whether table {} is its own", table, e);
            return false;
        }
    }

    /** Returns the ids of the restores whose markers have a record, even a damaged one. */
    Set<String> restores() {
        return Set.copyOf(uncut.values());
    }

    /** Returns the tables whose markers have a record, even a damaged one. */
    public List<TableName> restoredTables() {
        return uncut.keySet().stream().map(RestoreMarkerFile::table).toList();
    }

    /** Returns the records, the oldest first. */
    List<ToolRestore> records() {
        return records.values().stream()
                .sorted(Comparator.comparing(ToolRestore::time))
                .toList();
    }

    /** Returns the tables of a restore that are here, or that are listed as its own and that a later restore by the tool has replaced. */
    Set<TableName> tablesOf(ToolRestore restore) {
        if (restore.tables().isEmpty()) {
            return Set.copyOf(tables.getOrDefault(restore.restore().value(), Set.of()));
        }
        Set<TableName> here = new HashSet<>();
        records.values().stream()
                .filter(other -> !other.time().isBefore(restore.time()))
                .forEach(
                        other -> here.addAll(tables.getOrDefault(other.restore().value(), Set.of())));
        here.retainAll(Set.copyOf(restore.tables()));
        return here;
    }

    /** Removes the records from the markers. {@link #restores} then returns those for which that has failed. */
    void cut() {
        for (Map.Entry<RestoreMarkerFile, String> marker : new ArrayList<>(uncut.entrySet())) {
            try {
                // A restore by this node may have replaced the table, if the state directory was full at the start.
                if (marker.getKey().read().map(ToolRestore::restoreIn).equals(Optional.of(marker.getValue()))) {
                    marker.getKey().cutTo(marker.getValue());
                }
                uncut.remove(marker.getKey());
            } catch (IOException e) {
                LOG.warn(
                        "{} cannot be changed, so a node with a new state directory would take this restore for a new one."
                                + " Let the user of this process write to the file",
                        marker.getKey().path(),
                        e);
            }
        }
    }
}
