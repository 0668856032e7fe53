package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.LocationNotAllowedException;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The directories or prefixes below a location that have backups. Each is a location of its own.
 *
 * @param complete false if there were too many to search, or some could not be read
 */
public record SublocationsWithBackups(List<Location> locations, boolean complete) {

    public static final SublocationsWithBackups NONE = new SublocationsWithBackups(List.of(), true);
    public static final SublocationsWithBackups UNKNOWN = new SublocationsWithBackups(List.of(), false);

    static final int MAX_SEARCHED = 200;
    private static final int PAGE = 1_000;

    /**
     * Searches the nearest ones first, and not below one that has backups. Reads one page of the names of each.
     *
     * @param hasTime asked before each directory or prefix
     */
    public static SublocationsWithBackups search(
            RepositoryFactory.StoreOpener stores, Location start, BooleanSupplier hasTime) throws IOException {
        List<Location> found = new ArrayList<>();
        Deque<Location> waiting = new ArrayDeque<>(List.of(start));
        boolean complete = true;
        for (int searched = 0; searched <= MAX_SEARCHED && !waiting.isEmpty() && hasTime.getAsBoolean(); searched++) {
            Location next = waiting.remove();
            try (ObjectStore store = stores.open(next)) {
                List<Location> children = List.of();
                switch (searched == 0 ? Content.FEW_FILES : Content.of(store)) {
                    case BACKUPS -> found.add(next);
                    case PIECES -> {}
                    case MANY_FILES -> complete = false;
                    case FEW_FILES -> children = store.children(MAX_SEARCHED + 1);
                }
                children.stream()
                        .sorted(Comparator.comparing(Location::toString))
                        .forEach(waiting::add);
            } catch (LocationNotAllowedException e) {
                // A link that leads out of the roots. The node could restore nothing from there.
            } catch (StoreException e) {
                if (!e.isPermanent()) {
                    return new SublocationsWithBackups(found, false); // Each further request could take its whole time.
                }
                // Only root can read this directory, which each mounted disk has.
                complete &= next.toString().endsWith("/lost+found");
            }
        }
        return new SublocationsWithBackups(found, complete && waiting.isEmpty());
    }

    private enum Content {
        BACKUPS,
        /** Pieces, which belong to the parent location. */
        PIECES,
        FEW_FILES,
        /** A full page of unrelated files. Finding the prefixes below could take any number of pages. */
        MANY_FILES;

        static Content of(ObjectStore store) throws IOException {
            List<RepositoryFileName> ours = new ArrayList<>();
            List<StoredObject> page = store.list("", "", PAGE);
            if (page.stream().anyMatch(object -> PieceName.parse(object.name()).isPresent())) {
                return PIECES;
            }
            page.forEach(object -> RepositoryFileName.parse(object.name()).ifPresent(ours::add));
            if (page.size() == PAGE) { // The manifests may follow the archives.
                return ours.isEmpty() ? MANY_FILES : BACKUPS;
            }
            // A deleted backup leaves a tombstone under the name of its manifest, but no data.
            boolean hasData = ours.stream().anyMatch(DataFileName.class::isInstance);
            return hasData && ours.stream().anyMatch(RepositoryFileName.ManifestName.class::isInstance)
                    ? BACKUPS
                    : FEW_FILES;
        }
    }

    /** Joins the results of two searches. */
    public SublocationsWithBackups plus(SublocationsWithBackups other) {
        return new SublocationsWithBackups(
                Stream.concat(locations.stream(), other.locations.stream())
                        .distinct()
                        .toList(),
                complete && other.complete);
    }

    public void write(JsonWriter json) {
        json.strings(
                        "locations_below",
                        locations.stream().map(Location::toString).toList())
                .field("locations_below_complete", complete);
    }
}
