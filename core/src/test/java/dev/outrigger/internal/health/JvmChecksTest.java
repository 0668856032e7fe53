package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.ManualClock;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JvmChecksTest {

    private static final String DISK = "outrigger-disk";
    private static final String DESCRIPTORS = "outrigger-descriptors";

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger.health", Level.INFO);

    @TempDir
    private Path directory;

    private final ManualClock clock = new ManualClock();
    private final ManualExecutor hostExecutor = new ManualExecutor();
    private final Deque<Runnable> calls = new ArrayDeque<>();
    private final Descriptors descriptors = new Descriptors();
    private final Map<Path, FakeStore> mounts = new HashMap<>();
    private HealthMonitor monitor;
    private long heapUsed = 10;
    private long collections;

    private static final class Descriptors implements DescriptorCheck.Source {

        private long open = 10;
        private int reads;
        private Runnable onRead = () -> {};

        @Override
        public boolean areExhausted() {
            return false;
        }

        @Override
        public long quickCount() {
            return open;
        }

        @Override
        public long countByListing() {
            return open;
        }

        @Override
        public long limit() {
            reads++;
            onRead.run();
            return 100;
        }

        @Override
        public Optional<String> describeTargets(long open) {
            return Optional.empty();
        }
    }

    @BeforeEach
    void startMonitor() {
        monitor = start(HealthMonitor.builder().jvmChecks(true));
    }

    @Test
    void theyBeginAfterFifteenSecondsAndJoinTheReportQuietlyWithTheirFirstResult() throws Exception {
        FakeStore data = watch("data");
        log.clear();
        run(14);
        assertThat(monitor.report().checks()).isEmpty();
        assertThat(gauges()).isEmpty();
        assertThat(descriptors.reads + data.reads).isZero();

        run(1);
        assertThat(monitor.report().checks())
                .allMatch(check -> check.status() == CheckStatus.HEALTHY)
                .extracting(CheckReport::name)
                .containsExactly("outrigger-deadlock", "outrigger-heap", DESCRIPTORS, DISK);
        assertThat(gauges())
                .containsExactly(
                        "x_deadlocked_threads",
                        "x_heap_after_gc_ratio",
                        "x_file_descriptors_ratio",
                        "x_volume_free_bytes",
                        "x_volume_size_bytes");
        assertThat(descriptors.reads + data.reads).as("a scrape reads nothing").isEqualTo(2);
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aMonitorWithoutThemNeverCallsThem() {
        HealthMonitor without = start(HealthMonitor.builder());
        without.jvmChecks().watchVolume(directory);
        clock.advance(Duration.ofMinutes(1));
        without.tick();

        assertThat(calls).isEmpty();
        assertThat(without.report().checks()).isEmpty();
    }

    @Test
    void resultsThatDoNotChangeCauseOneReportAMinute() throws IOException {
        watch("data");
        run(20);
        watch("late");
        run(11);
        long before = monitor.report().heartbeat();

        run(180);
        assertThat(monitor.report().heartbeat() - before).isEqualTo(3);
        assertThat(check("outrigger-deadlock").totals().results())
                .as("one in 45 s")
                .isEqualTo(5);
    }

    @Test
    void aMonitorThatNothingElseWakesFindsAFaultInTime() {
        run(15);
        descriptors.open = 95;
        long began = clock.getAsLong();
        for (long sleep = monitor.tick(); !check(DESCRIPTORS).degrades(); sleep = monitor.tick()) {
            while (!calls.isEmpty()) {
                calls.remove().run();
            }
            clock.advance(Duration.ofNanos(sleep));
            assertThat(Duration.ofNanos(clock.getAsLong() - began)).isLessThan(Duration.ofSeconds(40));
        }
    }

    @Test
    void aFaultOnlyDegradesTheNodeAndIsAWarningFromTheFirstResultOn() {
        descriptors.open = 95;
        run(15);

        assertOnlyDegradedBy(DESCRIPTORS, "The process uses 95 of its 100 file descriptors.");
        assertThat(result(DESCRIPTORS).details()).containsEntry("open_descriptors", 95L);
        assertThat(log.lines())
                .anyMatch(line -> line.startsWith("WARN")
                        && line.contains("subject=check:outrigger-descriptors from=unknown to=degraded"));

        descriptors.open = 10;
        run(30);
        assertThat(monitor.report().status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(check(DESCRIPTORS).totals().transitions()).isEqualTo(2);
    }

    @Test
    void aHeapThatFillsJustAfterACallShowsWithinFortyFiveSeconds() {
        run(15);
        heapUsed = 95;
        run(44);
        assertThat(check("outrigger-heap").status()).isEqualTo(CheckStatus.HEALTHY);

        run(1);
        assertOnlyDegradedBy("outrigger-heap", "95% full");
    }

    @Test
    void anExceptionOnlyDegradesTheNodeAndItsTextIsOnlyInTheLog() {
        descriptors.onRead = () -> {
            throw new IllegalStateException("a secret");
        };
        run(15);

        assertOnlyDegradedBy(DESCRIPTORS, "has answered with an error");
        assertThat(monitor.report().toString()).doesNotContain("a secret");
        assertThat(log.text()).contains("a secret");
    }

    @Test
    void aLackOfMemoryKeepsTheLastResult() {
        run(15);
        descriptors.onRead = () -> {
            throw new OutOfMemoryError();
        };
        run(60);

        assertThat(check(DESCRIPTORS).status()).isEqualTo(CheckStatus.HEALTHY);
        assertThat(descriptors.reads).isEqualTo(3);
    }

    @Test
    void aCheckThatIsForbiddenIsAbsentWithoutALine() throws Exception {
        descriptors.onRead = () -> {
            throw new SecurityException();
        };
        FakeStore data = watch("data");
        data.failure = new SecurityException();
        log.clear();
        run(60);

        assertThat(monitor.report().checks())
                .extracting(CheckReport::name)
                .containsExactly("outrigger-deadlock", "outrigger-heap");
        assertThat(gauges()).doesNotContain("x_file_descriptors_ratio");
        assertThat(descriptors.reads + data.reads).isEqualTo(2);
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void theyRunDuringAPause() {
        monitor.hostCalls().stop();
        descriptors.open = 95;
        run(15);

        assertThat(monitor.report().pause()).isPresent();
        assertThat(check(DESCRIPTORS).status()).isEqualTo(CheckStatus.DEGRADED);
    }

    @Test
    void aRoundOfChecksSkipsThem() {
        run(16);
        monitor.beginRound();
        run(1);

        assertThat(descriptors.reads).isOne();
    }

    @Test
    void theyTakeNoThreadOfTheHostsExecutor() {
        run(15);

        assertThat(descriptors.reads).isOne();
        assertThat(hostExecutor.queuedCount()).isZero();
    }

    @Test
    void aHostCanTakeTheirNamesOnlyIfTheyAreOff() {
        HealthMonitorBuilder builder =
                HealthMonitor.builder().check(DISK, CheckOptions.readiness(), HealthResult::healthy);

        assertThat(builder.build().report().check(DISK)).isPresent();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.jvmChecks(true).build())
                .withMessageContainingAll("'outrigger-disk'", "Give yours another name.");
    }

    @Test
    void withoutAPathThereIsNoCheckOfTheDisk() {
        step();
        clock.advance(JvmChecks.DELAY);
        monitor.tick();
        assertThat(calls).hasSize(3);

        run(30);
        assertThat(monitor.report().check(DISK)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"4, 100, DEGRADED", "5, 100, HEALTHY", "5119, 1000000, DEGRADED", "5120, 1000000, HEALTHY"})
    void aVolumeIsFullOnlyBelowBothLimits(long freeMebibytes, long sizeMebibytes, CheckStatus status)
            throws IOException {
        FakeStore data = watch("data");
        data.freeBytes = freeMebibytes << 20;
        data.sizeBytes = sizeMebibytes << 20;
        run(15);

        assertThat(check(DISK).status()).isEqualTo(status);
    }

    @Test
    void thePathsOfOneVolumeCountOnceAndAreAllNamedEvenIfTheyDoNotExistYet() throws IOException {
        FakeStore data = watch("data");
        data.freeBytes = 3 << 20;
        monitor.jvmChecks().watchVolume(directory.resolve("data/not/yet"));
        run(15);

        assertOnlyDegradedBy(
                DISK,
                "The volume of " + directory.resolve("data") + " and " + directory.resolve("data/not/yet")
                        + " has only 3.0 MiB of 100.0 MiB free (3.0%).");
        assertThat(result(DISK).action()).contains(BuiltInProblem.DISK.action());
        data.freeBytes = data.sizeBytes;
        run(5);
        assertThat(check(DISK).status()).isEqualTo(CheckStatus.HEALTHY);
        data.reads = 0;
        run(90);
        assertThat(data.reads).isEqualTo(3);
    }

    @Test
    void aVolumeThatIsMountedLaterIsFound() throws IOException {
        watch("data");
        monitor.jvmChecks().watchVolume(directory.resolve("data/backups"));
        run(30);

        mount("data/backups").freeBytes = 0;
        run(16);
        assertOnlyDegradedBy(DISK, "The volume of " + directory.resolve("data/backups") + " has only 0.0 MiB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nfs4", "cifs", "fuse.sshfs", "read-only"})
    void aVolumeOnTheNetworkOrOnlyForReadingIsSkipped(String type) throws IOException {
        FakeStore data = watch("data");
        data.type = type;
        data.readOnly = type.equals("read-only");
        data.freeBytes = 0;
        run(60);

        assertThat(monitor.report().check(DISK)).isEmpty();
        assertThat(data.reads).isZero();
    }

    @Test
    void aPathWhoseVolumeIsUnknownIsTriedAgainWithoutAnAlarm() throws IOException {
        monitor.jvmChecks().watchVolume(directory.resolve("data"));
        run(30);
        assertThat(monitor.report().check(DISK)).isEmpty();

        mount("data");
        run(15);
        assertThat(check(DISK).status()).isEqualTo(CheckStatus.HEALTHY);
    }

    @Test
    void aVolumeWithErrorsIsNamed() throws IOException {
        watch("data").failure = new IOException("Input/output error");
        run(15);

        assertOnlyDegradedBy(DISK, "The volume of " + directory.resolve("data") + " has answered with an error");
    }

    @Test
    void aHungVolumeIsNamedHasOneCallInFlightAndHidesNoOther() throws IOException {
        FakeStore other = watch("other");
        FakeStore hanging = watch("hanging");
        monitor.jvmChecks().watchVolume(directory.resolve("hanging/state"));
        run(44);
        clock.advance(Duration.ofSeconds(1));
        monitor.tick();
        Runnable hung = calls.removeLast();
        hanging.reads = 0;

        other.freeBytes = 0;
        run(600);
        assertOnlyDegradedBy(DISK, directory.resolve("hanging/state") + " has not answered within 10s.");
        assertOnlyDegradedBy(DISK, directory.resolve("other") + " has only 0.0 MiB");
        assertThat(hanging.reads).isZero();

        other.freeBytes = other.sizeBytes;
        hung.run();
        run(30);
        assertThat(check(DISK).status()).isEqualTo(CheckStatus.HEALTHY);
    }

    @Test
    @NeedsUnix("symbolic links")
    void aVolumeThatHangsFromTheStartGetsOneCallAndHidesNoOther() throws Exception {
        Files.writeString(
                directory.resolve("mountinfo"),
                "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n2 1 8:2 / " + directory + "/my\\040disk rw - xfs /dev/sda2 rw\n");
        Semaphore answer = new Semaphore(0);
        FakeStore hanging = watch("my disk");
        hanging.onRead = answer::acquireUninterruptibly;
        monitor.jvmChecks().watchVolume(directory.resolve("my disk/state"));
        watch("other").freeBytes = 0;

        Thread hung = beginFirstCallOfAVolume(answer);
        try {
            run(15);
            assertThat(hanging.reads).isOne();
            assertOnlyDegradedBy(DISK, directory.resolve("my disk") + " has not answered");
            assertOnlyDegradedBy(DISK, directory.resolve("other") + " has only 0.0 MiB");
        } finally {
            answer.release();
            hung.join();
        }
    }

    @Test
    @NeedsUnix("symbolic links")
    void aLinkToAVolumeThatHangsDoesNotHideTheVolumeOfTheLink() throws Exception {
        Files.writeString(directory.resolve("mountinfo"), "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n");
        Semaphore answer = new Semaphore(0);
        Files.createSymbolicLink(directory.resolve("link"), Files.createDirectory(directory.resolve("elsewhere")));
        watch("link").onRead = answer::acquireUninterruptibly;
        watch("other").freeBytes = 0;

        Thread hung = beginFirstCallOfAVolume(answer);
        try {
            run(1);
            assertOnlyDegradedBy(DISK, directory.resolve("other") + " has only 0.0 MiB");
        } finally {
            answer.release();
            hung.join();
        }
    }

    /** Returns the thread of the first path's first call, once that waits for the answer. */
    private Thread beginFirstCallOfAVolume(Semaphore answer) {
        run(14);
        clock.advance(Duration.ofSeconds(1));
        monitor.tick();
        for (int i = 0; i < 3; i++) {
            calls.remove().run();
        }
        Thread thread = new Thread(calls.remove());
        thread.start();
        await().until(answer::hasQueuedThreads);
        return thread;
    }

    @Test
    @NeedsUnix("the table of mounts")
    void aNetworkFileSystemInTheTableOfMountsIsNeverTouched() throws IOException {
        Files.writeString(
                directory.resolve("mountinfo"), "2 1 0:50 / " + directory + "/nfs rw shared:1 - nfs4 host:/a rw\n");
        FakeStore remote = watch("nfs/backups");
        FakeStore local = watch("nfs-cache");
        run(15);

        assertThat(remote.reads).isZero();
        assertThat(local.reads).isOne();
    }

    @Test
    @NeedsUnix("symbolic links")
    void aPathThatAnswersWithAnErrorIsNotMeasuredAsItsParent() throws IOException {
        mount("data");
        Path loop = directory.resolve("data/loop");
        Files.createSymbolicLink(loop, loop);
        monitor.jvmChecks().watchVolume(loop.resolve("state"));
        run(15);

        assertOnlyDegradedBy(DISK, loop.resolve("state") + " has answered with an error");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @NeedsUnix("symbolic links")
    void aPathWithErrorsHidesNoOtherOfItsVolume(boolean isFirst) throws IOException {
        FakeStore data = mount("data");
        Path sound = directory.resolve("data");
        Path loop = sound.resolve("loop");
        (isFirst ? List.of(loop, sound) : List.of(sound, loop)).forEach(monitor.jvmChecks()::watchVolume);
        run(15);

        Files.createSymbolicLink(loop, loop);
        data.freeBytes = 3 << 20;
        run(90);

        assertOnlyDegradedBy(DISK, loop + " has answered with an error");
        assertOnlyDegradedBy(DISK, "The volume of " + sound + " has only 3.0 MiB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "nfs4"})
    @NeedsUnix("the table of mounts")
    void anAutomountedVolumeCountsAsWhatIsMountedThere(String type) throws IOException {
        String line = "2 1 0:50 / " + directory + "/data rw - %s none rw\n";
        Path table = Files.writeString(directory.resolve("mountinfo"), line.formatted("autofs"));
        FakeStore data = watch("data");
        data.type = "autofs"; // The JDK takes the first of two mounts at one point.
        run(60);
        assertThat(data.reads).isZero();

        Files.writeString(table, line.formatted("autofs") + line.formatted(type));
        run(30);
        assertThat(monitor.report().check(DISK).isPresent()).isEqualTo(type.equals("ext4"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "nfs4"})
    @NeedsUnix("the table of mounts")
    void anAutomountedVolumeBehindALinkCountsAsWhatIsMountedThere(String type) throws IOException {
        Path target = Files.createDirectory(directory.resolve("mnt")).toRealPath();
        Files.createSymbolicLink(directory.resolve("data"), target);
        String line = "2 1 0:50 / " + target + " rw - %s none rw\n";
        Files.writeString(directory.resolve("mountinfo"), line.formatted("autofs") + line.formatted(type));
        watch("data").type = "autofs";

        run(15);

        assertThat(monitor.report().check(DISK).isPresent()).isEqualTo(type.equals("ext4"));
    }

    @Test
    void aPauseOfTheJvmDuringACallIsNoTimeout() throws IOException {
        watch("data");
        run(29);
        clock.advance(Duration.ofSeconds(1));
        monitor.tick();
        clock.advance(Duration.ofSeconds(20));
        monitor.tick();

        assertThat(monitor.report().status()).isEqualTo(HealthStatus.HEALTHY);
    }

    private HealthMonitor start(HealthMonitorBuilder builder) {
        builder.jvmSources = new RunningJvmChecks.Sources(
                new DeadlockCheck(clock),
                new HeapCheck(
                        0.9,
                        HeapCheck.DEFAULT_DURATION,
                        clock,
                        () -> Optional.of(new HeapUsage(++collections, heapUsed, 100, HeapUsage.Part.WHOLE_HEAP))),
                new DescriptorCheck(0.9, clock, descriptors),
                this::storeOf,
                directory.resolve("mountinfo"),
                calls::add);
        HealthMonitor started =
                builder.clocks(clock, clock).executor(hostExecutor).build();
        started.startWithoutThread();
        return started;
    }

    private FileStore storeOf(Path existing) throws IOException {
        for (Path path = existing; path != null; path = path.getParent()) {
            if (mounts.containsKey(path)) {
                return mounts.get(path);
            }
        }
        throw new IOException("Mount point not found");
    }

    private FakeStore mount(String name) throws IOException {
        FakeStore store = new FakeStore(name);
        mounts.put(Files.createDirectories(directory.resolve(name)), store);
        return store;
    }

    private FakeStore watch(String name) throws IOException {
        monitor.jvmChecks().watchVolume(directory.resolve(name));
        return mount(name);
    }

    private void run(int seconds) {
        for (int i = 0; i < 20 * seconds; i++) {
            clock.advance(Duration.ofMillis(50));
            step();
        }
    }

    private void step() {
        monitor.tick();
        while (!calls.isEmpty()) {
            calls.remove().run();
        }
        monitor.tick();
    }

    private CheckReport check(String name) {
        return monitor.report().check(name).orElseThrow();
    }

    private HealthResult result(String name) {
        return check(name).last().orElseThrow().result();
    }

    private List<String> gauges() throws Exception {
        List<String> names = new ArrayList<>();
        for (MetricFamily family : monitor.jvmChecks().metrics("x").get(0).collect()) {
            names.add(family.name());
        }
        return names;
    }

    private void assertOnlyDegradedBy(String name, String message) {
        HealthReport report = monitor.report();
        assertThat(report.checks())
                .filteredOn(CheckReport::degrades)
                .extracting(CheckReport::name)
                .containsExactly(name);
        assertThat(check(name).status()).isEqualTo(CheckStatus.DEGRADED);
        assertThat(result(name).status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(result(name).message().orElseThrow()).contains(message);
        assertThat(report.status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(report.failedChecks()).isEmpty();
        assertThat(report.isReady() && report.takesTraffic()).isTrue();
    }
}
