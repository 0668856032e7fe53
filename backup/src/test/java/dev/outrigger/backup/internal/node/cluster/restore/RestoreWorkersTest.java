package dev.outrigger.backup.internal.node.cluster.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.node.cluster.restore.RestoreWorkers.Kind;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.TableName;
import java.time.InstantSource;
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
}
