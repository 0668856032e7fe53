package dev.outrigger.internal.health;

import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The volumes of the check {@code outrigger-disk}. Each has a schedule of its own, so one that hangs hides no other.
 *
 * <p>Only the disk can tell which volume a path is on, so the first call of each path is its own. Those that enter one file system take
 * turns. From then on, the first path of a volume leads: its call reads the space, and looks whether the others are still there.
 *
 * <p>Guarded by the lock of the monitor, except for the gauges.
 */
final class WatchedVolumes {

    static final Duration INTERVAL = Duration.ofSeconds(30);

    /** An operator who has freed space should see the effect soon. */
    static final Duration INTERVAL_WHILE_LOW = Duration.ofSeconds(5);

    /** How long a first call waits for that of another path on its device. */
    private static final Duration FIRST_CALL_WAIT = Duration.ofSeconds(2);

    private static final String WHEN_UNREADABLE = "Look for disk errors in the kernel's log, and check the volume.";

    private final Volume.Stores stores;
    private final Path mountTable;

    /** Lets the first calls of the paths on one device take turns. */
    private final Map<String, Lock> firstCalls = new ConcurrentHashMap<>();

    private final PauseAwareClock clock;
    private final List<WatchedPath> paths = new ArrayList<>();
    private volatile List<WatchedPath> leaders = List.of();

    /** How many paths have been added, including those that were dropped. */
    private int added;

    private final class WatchedPath {

        private final Path path;
        private final Volume volume;
        private final String name;
        private final Labels labels;
        private final ReadingSchedule<VolumeSpace> schedule;
        private volatile List<WatchedPath> followers = List.of();

        /** The id of the volume when the paths were last grouped. */
        private @Nullable Object groupedAs;

        WatchedPath(Path path) {
            this.path = path;
            volume = new Volume(path, stores);
            name = volume.toString();
            labels = Labels.of("path", name);
            schedule = new ReadingSchedule<>(JvmChecks.DISK, this::read, this::interval, clock);
        }

        private Duration interval() {
            VolumeSpace space = schedule.reading();
            return space != null && space.isLow() ? INTERVAL_WHILE_LOW : INTERVAL;
        }

        private @Nullable VolumeSpace read() throws IOException, InterruptedException {
            if (volume.id() != null) {
                return readSpace();
            }
            Path absolute = path.toAbsolutePath().normalize();
            MountTable.Entry mount = MountTable.around(absolute, mountTable).orElse(null);
            if (mount == null) {
                return readSpace();
            } else if (Volume.isNetwork(mount.type())) {
                throw new UnsupportedOperationException(name);
            } else if (mount.type().equals("autofs")) {
                return null; // The table tells what it is once the host has used it.
            }
            Lock turn = firstCalls.computeIfAbsent(mount.device(), device -> new ReentrantLock());
            if (!turn.tryLock(FIRST_CALL_WAIT.toNanos(), TimeUnit.NANOSECONDS)) {
                return null; // The path whose call hangs stands for this volume.
            }
            try {
                if (!mount.hasLinkTo(absolute)) {
                    return readSpace();
                }
            } finally {
                turn.unlock();
            }
            return readSpace(); // The link may lead to another volume, which must not hold up this one.
        }

        private @Nullable VolumeSpace readSpace() throws IOException {
            try {
                FileStore store = volume.locate();
                if (store == null) {
                    return null;
                } else if (!volume.isWritableAndLocal(store, mountTable)) {
                    throw new UnsupportedOperationException(name);
                }
                followers.forEach(WatchedPath::locateAgain);
                VolumeSpace space = VolumeSpace.of(store);
                return space.sizeBytes() > 0 ? space : null;
            } catch (NoSuchFileException e) {
                return null; // A restore has just moved the directory.
            }
        }

        private void locateAgain() {
            try {
                volume.locate();
            } catch (IOException e) {
                // The path now gets calls of its own, which report the error.
            }
        }

        private String withFollowers() {
            StringJoiner names = new StringJoiner(" and ").add(name);
            followers.forEach(follower -> names.add(follower.name));
            return names.toString();
        }
    }

    private record Sample(Labels labels, VolumeSpace space) {}

    WatchedVolumes(Volume.Stores stores, Path mountTable, PauseAwareClock clock) {
        this.mountTable = mountTable;
        this.stores = stores;
        this.clock = clock;
    }

    /** Tells whether a list that only grows has paths that are not watched yet. */
    boolean lacksSomeOf(List<Path> all) {
        return added < all.size();
    }

    /** Adds the new paths, drops those that are not measured, and returns the schedule of each volume. */
    List<ReadingSchedule<?>> regroup(List<Path> all) {
        boolean changed = false;
        for (; lacksSomeOf(all); added++) {
            changed = paths.add(new WatchedPath(all.get(added)));
        }
        for (WatchedPath path : paths) {
            changed |= path.schedule.isAbsent() || path.groupedAs == null || !path.groupedAs.equals(path.volume.id());
        }
        if (changed) {
            paths.removeIf(path -> path.schedule.isAbsent());
            group();
        }
        List<ReadingSchedule<?>> schedules = new ArrayList<>();
        for (WatchedPath leader : leaders) {
            schedules.add(leader.schedule);
        }
        return schedules;
    }

    private void group() {
        List<WatchedPath> newLeaders = new ArrayList<>();
        Map<Object, List<WatchedPath>> byVolume = new HashMap<>();
        for (WatchedPath path : paths) {
            // A path whose first call has not ended may yet turn out to be read-only, or hang.
            path.groupedAs = path.schedule.isRunning() && path.groupedAs == null ? null : path.volume.id();
            byVolume.computeIfAbsent(path.groupedAs == null ? path : path.groupedAs, id -> new ArrayList<>())
                    .add(path);
        }
        for (WatchedPath path : paths) {
            List<WatchedPath> group = byVolume.getOrDefault(path.groupedAs == null ? path : path.groupedAs, List.of());
            if (group.indexOf(path) == 0) {
                path.followers = List.copyOf(group.subList(1, group.size()));
                newLeaders.add(path);
            }
        }
        leaders = List.copyOf(newLeaders);
    }

    /** Returns the result for all volumes that have one. */
    HealthResult result() {
        List<String> problems = new ArrayList<>();
        List<Map<String, Object>> low = new ArrayList<>();
        for (WatchedPath leader : leaders) {
            CheckOutcome last = leader.schedule.last();
            VolumeSpace space = leader.schedule.reading();
            if (last != null && last.code().isPresent()) {
                problems.add("The volume of " + leader.withFollowers() + " " + RunningJvmChecks.failure(last));
            } else if (space != null && space.isLow()) {
                problems.add(space.describe(leader.withFollowers()));
                low.add(space.details(leader.name));
            }
        }
        if (problems.isEmpty()) {
            return HealthResult.healthy();
        }
        HealthResult result = HealthResult.degraded(Sentences.join(problems.toArray(String[]::new)));
        return low.isEmpty()
                ? result.withAction(WHEN_UNREADABLE)
                : result.withDetail("volumes", low).withAction(BuiltInProblem.DISK.action());
    }

    /** Any thread may call this. */
    List<MetricFamily> gauges(String prefix) {
        List<Sample> samples = new ArrayList<>();
        for (WatchedPath leader : leaders) {
            VolumeSpace space = leader.schedule.reading();
            if (space != null) {
                samples.add(new Sample(leader.labels, space));
            }
        }
        return List.of(
                MetricFamily.ofEach(
                                MetricType.GAUGE,
                                prefix + "_volume_free_bytes",
                                "Space that the process can still use on the volume of a path.",
                                () -> samples,
                                Sample::labels,
                                sample -> sample.space().freeBytes())
                        .withUnit("bytes"),
                MetricFamily.ofEach(
                                MetricType.GAUGE,
                                prefix + "_volume_size_bytes",
                                "Size of the volume of a path.",
                                () -> samples,
                                Sample::labels,
                                sample -> sample.space().sizeBytes())
                        .withUnit("bytes"));
    }
}
