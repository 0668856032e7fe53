package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.host.CompositeTableLayout;
import dev.outrigger.backup.internal.host.ReplacedTables;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@link ReplacedTables} of the data directories behind a node's target. A host with its own target has none. Safe for use by many
 * threads.
 */
public final class SetAsideTables {

    public static final SetAsideTables NONE = new SetAsideTables(List.of(), false);

    private final List<ReplacedTables> directories;

    /** Whether the target only may wrap these directories. They then count until another node claims them. */
    private final boolean isGuess;

    private SetAsideTables(List<ReplacedTables> directories, boolean isGuess) {
        this.directories = directories;
        this.isGuess = isGuess;
    }

    /** Finds the directories of a target or a source, before its node watches them, and gives them the node's clock. */
    public static SetAsideTables of(Object host, InstantSource clock) {
        TableLayout layout = TableLayout.of(host);
        List<ReplacedTables> directories = layout.replacedTables();
        directories.forEach(directory -> directory.useClock(clock));
        return new SetAsideTables(directories, layout instanceof CompositeTableLayout);
    }

    public List<ReplacedTables> directories() {
        return directories.stream()
                .filter(directory -> !isGuess || !directory.isClaimed())
                .toList();
    }

    /** Returns what cannot be removed from each of these data directories. */
    public List<Leftovers> leftovers() {
        return directories().stream().map(ReplacedTables::leftovers).toList();
    }

    /** Returns the directory that would get the copy of a table; empty if a restore would set nothing aside. */
    public Optional<Path> placeFor(TableName table) {
        return directories().stream()
                .flatMap(directory -> directory.placeFor(table).stream())
                .findFirst();
    }

    /** Tells whether a restore has replaced files of a table that are still there, before or after the table is dropped. */
    public boolean hasReplaced(RestoreId restore, TableName table) {
        return directories().stream().anyMatch(directory -> directory.awaitsDrop(restore, table))
                || find(restore, table).isPresent();
    }

    /** Returns the copy that a restore has made, while it stays. */
    public Optional<Path> find(RestoreId restore, TableName table) {
        return directories().stream()
                .flatMap(directory -> directory.find(restore, table).stream())
                .findFirst();
    }

    /** Returns how much space the removal of all copies would free. Visits all their files. */
    public long removableBytes() {
        return directories().stream().mapToLong(ReplacedTables::removableBytes).sum();
    }

    /** Warns if a restore that writes so many bytes to these tables would remove copies early. */
    public List<String> forecast(long restoredBytes, Collection<TableName> tables) {
        return directories().stream()
                .flatMap(directory -> Stream.concat(
                        forecast(directory, restoredBytes, tables).stream(), displaced(directory, tables).stream()))
                .toList();
    }

    private static Optional<String> displaced(ReplacedTables directory, Collection<TableName> tables) {
        List<Path> copies = tables.stream()
                .filter(table -> directory.placeFor(table).isPresent())
                .flatMap(table -> directory.displacedByNext(table).stream())
                .toList();
        return copies.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Only the oldest and the newest copy of a replaced table stay, so this restore removes what the previous one has set aside: "
                                + ReadableUnits.names(copies) + ". To keep that, move it out of set-aside first.");
    }

    private static Optional<String> forecast(
            ReplacedTables directory, long restoredBytes, Collection<TableName> tables) {
        List<TableName> replaced = tables.stream()
                .filter(table -> directory.placeFor(table).isPresent())
                .toList();
        if (!directory.wouldBeShort(restoredBytes, replaced)) {
            return Optional.empty();
        }
        String cause = "This restore leaves less than a tenth of the volume free, so the node removes ";
        String remedy = " What no backup has of them is then lost. To keep it, free space or copy it elsewhere first.";
        boolean hasEarlier = !directory.copies().isEmpty();
        if (replaced.isEmpty()) {
            return hasEarlier
                    ? Optional.of(cause + "tables that earlier restores have set aside." + remedy)
                    : Optional.empty();
        }
        return Optional.of(cause + "replaced tables at once instead of keeping them aside: "
                + ReadableUnits.names(replaced) + "."
                + (hasEarlier ? " Those of earlier restores may go too." : "") + remedy);
    }
}
