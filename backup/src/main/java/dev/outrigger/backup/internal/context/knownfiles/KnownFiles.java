package dev.outrigger.backup.internal.context.knownfiles;

import dev.outrigger.backup.internal.context.knownfiles.KnownFilesCache.Place;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The known files of one node. Safe for use by many threads. */
public final class KnownFiles {

    /** Enough for the backups that run at the same time. */
    private static final int MAX_EVENTS = 64;

    private final KnownFilesCache cache;
    private final Function<Location, Optional<Schedule>> schedules;
    private final Map<Place, KnownLocation> locations = new ConcurrentHashMap<>();

    /** The events that {@link #isFirst} has seen, oldest first. Guarded by itself. */
    private final Set<Event> events = new LinkedHashSet<>();

    /** The known tables that the host did not have when the last backup began. Guarded by this. */
    private Set<TableName> missing = Set.of();

    private record Event(Location location, BackupId backup, String what) {}

    /** Creates the known files of a node that has no schedules, and keeps nothing beyond its process. */
    public KnownFiles() {
        this(Optional.empty(), location -> Optional.empty());
    }

    /**
     * Reads nothing yet, so that the node starts as quickly with many files.
     *
     * @param directory of the cache; need not exist
     * @param schedules returns the schedule of the backups at a location
     */
    public KnownFiles(Optional<Path> directory, Function<Location, Optional<Schedule>> schedules) {
        this.cache = new KnownFilesCache(directory);
        this.schedules = schedules;
    }

    /** Returns what is known at a location. Only for incremental backups: others can have any location. */
    public KnownLocation at(Location location, WriterName writer) {
        return locations.computeIfAbsent(
                Place.of(location, writer),
                place -> new KnownLocation(cache, place, RereadRotation.of(schedules.apply(location))));
    }

    /** Returns what is known at a location, if this node has written an incremental backup there. */
    public Optional<KnownLocation> find(Location location, WriterName writer) {
        Place place = Place.of(location, writer);
        return locations.containsKey(place) || cache.has(place) ? Optional.of(at(location, writer)) : Optional.empty();
    }

    /** Returns the tables of which something is known, at any location. */
    public Set<TableName> tables() {
        Set<TableName> tables = new HashSet<>();
        locations.values().forEach(location -> tables.addAll(location.tables()));
        return tables;
    }

    /** Forgets the files of a table at all locations. Differences that were found stay until they are recorded. */
    public void forget(TableName table) {
        synchronized (cache) {
            locations.values().forEach(location -> location.forget(table));
            cache.remove(table);
        }
    }

    /**
     * Forgets the tables that the host lacks at the beginning of two backups in a row. The first may still have a snapshot of such a table,
     * whose files must be compared.
     */
    public synchronized void forgetIfMissingAgain(Set<TableName> missingNow) {
        missingNow.stream().filter(missing::contains).forEach(this::forget);
        missing = Set.copyOf(missingNow);
    }

    /**
     * Makes the next backup at each other location read all files of a table in which a file has changed. Those locations have no change record, and
     * would go on storing the old content.
     */
    public void doubtElsewhere(KnownLocation found, TableName table) {
        synchronized (cache) {
            locations.values().stream()
                    .filter(location -> !location.equals(found))
                    .forEach(other -> other.doubt(table));
            cache.doubtElsewhere(found.place, table);
        }
    }

    /**
     * Makes the next backup at each location read the files that someone may have overwritten while the node was stopped, as {@code cp -p} does. Called
     * before the first backup. The cache keeps the doubt, because the links of the next snapshot remove the evidence.
     *
     * @param touched returns the inodes of these files; called only for tables with known files
     */
    public void doubtAtStart(Function<TableName, Set<Long>> touched) {
        Map<TableName, Set<Long>> inodes = new HashMap<>();
        cache.doubt(table -> inodes.computeIfAbsent(table, touched));
    }

    /** Returns what cannot be removed from the cache. */
    public Leftovers leftovers() {
        return cache.leftovers;
    }

    /** Returns the number of known files. One that is known at two locations counts twice. */
    public long size() {
        return locations.values().stream().mapToLong(KnownLocation::size).sum();
    }

    /** Tells whether something happens for the first time in a backup, whose tables and shards are written apart from each other. */
    public boolean isFirst(Location location, BackupId backup, String what) {
        synchronized (events) {
            boolean isFirst = events.add(new Event(location, backup, what));
            if (events.size() > MAX_EVENTS) {
                events.remove(events.iterator().next());
            }
            return isFirst;
        }
    }
}
