package dev.outrigger.backup.internal.operation.deletion;

import static dev.outrigger.backup.TestLocation.manifestName;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A live writer on another node whose backup an operator aborts. Either the commit or the tombstone comes first and wins. */
@Tag("integration")
class CleanupCommitRaceTest {

    private static final BackupId ID = new BackupId("b1");

    @TempDir
    Path directory;

    @Test
    void aCollectionDuringAWriteLeavesACompleteBackupOrNone() throws Exception {
        Counter counter = new Counter();
        for (int step = 1; ; step++) {
            TestLocation place = new TestLocation(directory);
            Interruption interruption = new Interruption(step, () -> place.giveUp(ID));
            MemoryStore writing = place.store.newClient();
            writing.setHook(interruption);
            counter.settle(place, ends(writer(place, writing)));
            if (!interruption.happened) {
                break;
            }
        }
        assertThat(counter.committed).isGreaterThan(3);
        assertThat(counter.givenUp).isGreaterThan(20);
    }

    @Test
    void aWriterThatContinuesDuringACollectionCommitsOrLeavesNothing() throws Exception {
        Counter counter = new Counter();
        List<String> deaths = List.of(
                "PUT_IF_ABSENT b1-cluster-inprogress.json",
                "REPLACE b1-cluster-inprogress.json",
                "CREATE shard-0-empty-b1.tar.zst",
                "COMMIT shard-0-empty-b1.tar.zst",
                "COMMIT shard-1-users-b1.tar.zst",
                "PUT_IF_ABSENT users-b1-metadata.json",
                "PUT_IF_ABSENT b1-cluster-metadata.json");
        for (String death : deaths) {
            for (int step = 1; ; step++) {
                TestLocation place = new TestLocation(directory);
                place.crashAfter(death, "node-2", "b1");
                boolean[] committed = new boolean[1];
                Interruption interruption =
                        new Interruption(step, () -> committed[0] = ends(writer(place, place.store.newClient())));
                MemoryStore collecting = place.store.newClient();
                collecting.setHook(interruption);
                place.locationCleanup(collecting).run(Optional.of(ID), List.of(), SweepReadPolicy.ALWAYS);
                if (!interruption.happened) {
                    break;
                }
                place.giveUp(ID);
                counter.settle(place, committed[0]);
            }
        }
        assertThat(counter.committed).isGreaterThan(3);
        assertThat(counter.givenUp).isGreaterThan(20);
    }

    @Test
    void aWriterThatContinuesLongAfterwardsFails() throws Exception {
        TestLocation place = new TestLocation(directory);
        place.crashAfter("COMMIT shard-1-users-b1.tar.zst", "node-2", "b1");
        place.giveUp(ID);
        List<String> left = place.names();
        assertThat(ends(writer(place, place.store.newClient()))).isFalse();
        assertThat(place.names()).isEqualTo(left).containsExactly(manifestName("b1"));
    }

    private static BackupAttempt writer(TestLocation place, MemoryStore store) {
        return place.attempt(store, "node-2", "b1");
    }

    /** Returns whether the attempt committed. Otherwise it failed with a conflict. */
    private static boolean ends(BackupAttempt attempt) throws IOException {
        try {
            attempt.run();
            return true;
        } catch (BackupConflictException e) {
            return false;
        }
    }

    /** Counts the results of both. */
    private static final class Counter {

        private int committed;
        private int givenUp;

        void settle(TestLocation place, boolean commit) throws Exception {
            assertThat(place.unfinished()).isZero();
            if (commit) {
                committed++;
                assertThat(place.verify("b1").isFine()).isTrue();
                assertThat(place.names()).hasSize(6);
            } else {
                givenUp++;
                assertThat(place.names()).isEqualTo(List.of(manifestName("b1")));
                assertThat(place.manifest("b1")).contains("\"aborted\"");
            }
        }
    }

    /** Runs an action before one operation of a process. */
    private static final class Interruption implements MemoryStore.Hook {

        private final int step;
        private final Work work;
        private final List<String> begun = new ArrayList<>();
        private volatile boolean happened;

        Interruption(int step, Work work) {
            this.step = step;
            this.work = work;
        }

        @Override
        public synchronized void before(MemoryStore.Operation operation, String name) throws IOException {
            begun.add(operation + " " + name);
            if (begun.size() == step) {
                happened = true;
                work.run();
            }
        }
    }

    @FunctionalInterface
    private interface Work {

        void run() throws IOException;
    }
}
