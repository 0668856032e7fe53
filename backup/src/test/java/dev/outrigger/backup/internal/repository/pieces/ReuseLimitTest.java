package dev.outrigger.backup.internal.repository.pieces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.store.MemoryStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The running shards of a job share the limit on the pieces of their bases. */
class ReuseLimitTest {

    private static final int LIMIT = 100;

    private final BasePieceMemoryLimit limit = new BasePieceMemoryLimit(LIMIT);
    private final List<String> log = new CopyOnWriteArrayList<>();
    private Runnable whileWaiting = () -> {};
    private Path directory;

    private final JobControl control = new JobControl() {
        @Override
        public void log(String line) {
            log.add(line);
        }

        @Override
        public void throwIfStopped() {
            if (log.stream().anyMatch(line -> line.contains("waits"))) {
                whileWaiting.run();
            }
        }
    };

    @BeforeEach
    void open(@TempDir Path temporary) {
        directory = temporary;
    }

    @Test
    void oneShardHasTheWholeLimitWhateverTheNumberOfParallelShards() throws Exception {
        assertThat(addedPiecesOfSecondBackup(LIMIT)).isZero();
        assertThat(log).isEmpty();
        assertAllIsFree();
    }

    @Test
    void aShardTakesOnlyWhatItsBaseNeeds() throws Exception {
        limit.take(LIMIT - 30, "other", JobControl.NONE);

        assertThat(addedPiecesOfSecondBackup(30)).isZero();
        assertThat(log).isEmpty();
    }

    @Test
    void aShardWaitsForItsShareAndThenReusesEverything() throws Exception {
        limit.take(LIMIT - 30, "other", JobControl.NONE);
        whileWaiting = () -> {
            whileWaiting = () -> {};
            limit.release(LIMIT - 30);
        };

        assertThat(addedPiecesOfSecondBackup(31)).isZero();
        assertThat(log).singleElement().asString().contains("waits for other shards", "31 earlier pieces");
        assertAllIsFree();
    }

    @Test
    void aWaitingShardCanBeCanceledAndKeepsNothing() throws Exception {
        limit.take(LIMIT, "other", JobControl.NONE);
        whileWaiting = () -> {
            throw new JobStoppedException(JobStoppedException.Reason.CANCELED);
        };

        assertThatThrownBy(() -> addedPiecesOfSecondBackup(10)).isInstanceOf(JobStoppedException.class);

        limit.release(LIMIT);
        assertAllIsFree();
    }

    @Test
    void onlyABaseAboveTheWholeLimitIsCutAndTheJobWarns() throws Exception {
        assertThat(addedPiecesOfSecondBackup(LIMIT + 20)).isEqualTo(20);
        assertThat(log).singleElement().asString().contains("had 120 pieces", "only the first 100", "Split");
        assertAllIsFree();
    }

    private long addedPiecesOfSecondBackup(int pieces) throws Exception {
        GeneratedShard shard = GeneratedShard.of(directory, new MemoryStore(), 64, pieces, limit);
        ManifestShard first = shard.write("b1", Optional.empty(), control);
        ManifestShard second = shard.write("b2", Optional.of(first), control);
        // Random pieces all have the same length.
        return second.pieces().orElseThrow().addedBytes()
                * pieces
                / first.pieces().orElseThrow().bytes();
    }

    private void assertAllIsFree() throws InterruptedException {
        JobControl neverWaits = new JobControl() {
            @Override
            public void log(String line) {
                throw new AssertionError(line);
            }
        };
        limit.take(LIMIT, "next", neverWaits);
    }
}
