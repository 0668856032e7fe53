package dev.outrigger.backup.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.StressRun;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random histories of several nodes, with faults. {@code -Dstress.simulator=1 -Dstress.seed=SEED} repeats one of them.
 *
 * <p>A history with an even seed also interleaves the parallel requests of a job. So if a method asks the store with a
 * lock or a permit and is not {@code synchronized}, name it in {@link HeldLocks}.
 */
class SimulatorTest {

    private static final int HISTORIES = 1_000;

    /** As many as {@code .ci/run} plays. */
    private static final int HISTORIES_FOR_COVERAGE = 500;

    private static final ExecutorService THREADS = threads();

    /** Returns virtual threads. If one core runs all of them, a switch between two processes takes little time. */
    private static ExecutorService threads() {
        System.setProperty("jdk.virtualThreadScheduler.parallelism", "1");
        return Executors.newVirtualThreadPerTaskExecutor();
    }

    @AfterAll
    static void endThreads() {
        THREADS.shutdownNow();
    }

    @Test
    @Tag("stress")
    @Tag("slow")
    void noHistoryLosesAGoodBackup() throws Exception {
        StressRun run = StressRun.start(StressRun.Kind.SIMULATOR, HISTORIES);
        Fault.Counts faults = new Fault.Counts();
        Coverage coverage = new Coverage();
        long start = System.nanoTime();
        int histories = 0;
        try {
            for (; run.continuesAfter(histories); histories++) {
                long seed = run.seed() + histories;
                Future<Simulation> played = THREADS.submit(() -> play(seed));
                try {
                    faults.add(played.get().faults());
                    coverage.add(played.get().coverage());
                } catch (ExecutionException e) {
                    throw new AssertionError(e.getCause().getMessage(), e.getCause());
                }
            }
        } finally {
            double seconds = (System.nanoTime() - start) / 1e9;
            StressRun.print(String.format(
                    Locale.ROOT, "%d histories, %.0f/s: %s; %s", histories, histories / seconds, coverage, faults));
        }
        assertThat(faults.total()).isGreaterThan(histories);
        if (histories >= HISTORIES_FOR_COVERAGE) {
            assertThat(Coverage.Event.values()).allMatch(event -> coverage.of(event) > 0);
        }
    }

    private static Simulation play(long seed) throws IOException {
        Choices choices = Choices.of(seed);
        boolean reorders = seed % 2 == 0;
        Simulation simulation = new Simulation(choices, THREADS, reorders);
        try {
            simulation.run();
        } catch (Violation violation) {
            throw new AssertionError(
                    "-Dstress.simulator=1 -Dstress.seed=" + seed + "\n" + reduce(choices.steps(), reorders, violation),
                    violation);
        }
        return simulation;
    }

    /** Returns a short history with the same kind of violation. */
    private static String reduce(List<List<Integer>> steps, boolean reorders, Violation violation) throws IOException {
        Simulation shortest = new Simulation(
                Choices.repeat(HistoryReduction.reduce(steps, shorter -> fails(shorter, reorders, violation))),
                THREADS,
                reorders);
        try {
            shortest.run();
            return "";
        } catch (Violation last) {
            return String.join("\n", shortest.history()) + "\n" + last.getMessage();
        }
    }

    private static boolean fails(List<List<Integer>> steps, boolean reorders, Violation violation) {
        try {
            new Simulation(Choices.repeat(steps), THREADS, reorders).run();
            return false;
        } catch (Violation other) {
            return other.kind().equals(violation.kind());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    @Tag("integration")
    void aSeedRepeatsItsHistory() throws IOException {
        for (long seed = 0; seed < 20; seed++) {
            assertThat(play(seed).history()).isEqualTo(play(seed).history()).hasSizeGreaterThan(30);
        }
    }

    /** A change of the simulator changes the history of a seed. The event tells when another seed is needed. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "115 | is canceled after a crash, with a table in place",
                " 93 | is not on the disk",
                "  1 | was found damaged meanwhile",
                " 29 | continues with other recipients",
                " 89 | The members encrypt to different keys",
                "  3 | cannot be read: bad sector",
                "305 | although member n2 has some",
                "  3 | although the newest backup of this node or cluster",
                "137 | although this node may replace the one that made",
                " 42 | This node cannot restore or test the backup",
                " 15 | it has the earlier content"
            })
    @Tag("integration")
    void aHistoryWithARareEventLosesNothing(long seed, String event) throws IOException {
        assertThat(history(seed)).anyMatch(line -> line.contains(event));
    }

    @Test
    @Tag("integration")
    void aManifestWhoseTemporaryNameIsRemovedEarlyLosesNothing() throws IOException {
        assertThat(play(50).history()).anyMatch(line -> line.contains("has lost its temporary name"));
    }

    /** Plays a history without reordering. */
    private static List<String> history(long seed) throws IOException {
        Simulation simulation = new Simulation(Choices.of(seed), THREADS, false);
        simulation.run();
        return simulation.history();
    }
}
