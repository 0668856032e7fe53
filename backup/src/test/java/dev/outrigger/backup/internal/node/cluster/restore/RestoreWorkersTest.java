package dev.outrigger.backup.internal.node.cluster.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.node.cluster.restore.RestoreWorkers.Kind;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.ManualClock;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class RestoreWorkersTest {

    @Test
    void workForWhichThereWasNoThreadCanStartAgain() {
        AtomicBoolean noThread = new AtomicBoolean(true);
        Executor executor = task -> {
            if (noThread.getAndSet(false)) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            task.run();
        };
        RestoreWorkers workers = new RestoreWorkers(
                executor, executor, InstantSource.system(), System::nanoTime, bytes -> {}, JobControl::retries);
        Staging key = new Staging(new RestoreId("r1"), new TableName("orders"));

        workers.start(key, Kind.STAGE, control -> {});
        assertThat(workers.hasFinished(key, Kind.STAGE)).isFalse();
        workers.start(key, Kind.STAGE, control -> {});
        assertThat(workers.hasFinished(key, Kind.STAGE)).isTrue();
    }

    @Test
    void aSuccessorNeitherStagesNorSwapsWhileTheCommitOfItsPredecessorRuns() {
        List<Runnable> started = new ArrayList<>();
        ManualClock clock = new ManualClock();
        RestoreWorkers workers =
                new RestoreWorkers(started::add, started::add, clock, clock, bytes -> {}, JobControl::retries);
        Staging successor = new Staging(new RestoreId("r2"), new TableName("orders"));
        workers.start(new Staging(new RestoreId("r1"), successor.table()), Kind.SWAP, control -> {});

        workers.start(successor, Kind.SWAP, control -> {});
        workers.start(successor, Kind.STAGE, control -> {});

        assertThat(workers.busy()).doesNotContain(successor);
        assertThat(workers.obstacle(successor.restore()).orElseThrow()).contains("restart this member");
        started.removeFirst().run();
        workers.start(successor, Kind.STAGE, control -> {});
        assertThat(workers.busy()).contains(successor);
        assertThat(workers.obstacle(successor.restore())).isEmpty();
    }

    @Test
    void aDownloadThatBeginsAgainGivesAHeartbeatOnlyWhenItGetsFurther() {
        ManualClock clock = new ManualClock();
        RestoreWorkers workers =
                new RestoreWorkers(Runnable::run, Runnable::run, clock, clock, bytes -> {}, JobControl::retries);
        Staging key = new Staging(new RestoreId("r1"), new TableName("orders"));
        List<Boolean> heartbeats = new ArrayList<>();

        for (long bytes : List.of(5L, 5L, 6L)) {
            workers.start(key, Kind.STAGE, control -> {
                control.remaining(10, 1);
                control.transferred(bytes);
            });
            heartbeats.add(workers.takeHeartbeat(key.restore()));
            clock.advance(RestoreWorkers.HEARTBEAT_INTERVAL);
        }

        assertThat(heartbeats).containsExactly(false, false, true);
    }
}
