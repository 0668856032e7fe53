package dev.outrigger.backup.internal.repository.pieces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.disk.CaughtFailures;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.internal.runtime.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One shard whose pieces are written by several threads. */
class PieceWriterTest {

    private static final int PIECES = 120;

    private final MemoryStore location = new MemoryStore();
    private GeneratedShard shard;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        shard = GeneratedShard.of(directory, location, 4, PIECES);
    }

    @AfterEach
    void noThreadIsLeft() {
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().matches("outrigger-(pieces|compress)-.*"));
    }

    @Test
    void theListHasTheOrderOfTheTarIfTheFirstPieceArrivesLast() throws Exception {
        before(Operation.COMMIT, "-0.zst", name -> await().until(() -> stored().size() == PIECES - 1));

        List<Long> numbers = new ArrayList<>();
        shard.store().findDamage(writeFirst(), piece -> {
            numbers.add(piece.name().number());
            return Optional.empty();
        });

        assertThat(numbers).hasSize(PIECES).isSorted();
    }

    @Test
    void aStoreThatHangsStopsTheReaderWhenTheMemoryIsUsed() throws Exception {
        Thread reader = Thread.currentThread();
        AtomicInteger readMeanwhile = new AtomicInteger();
        before(Operation.COMMIT, ".zst", name -> {
            if (readMeanwhile.get() == 0) {
                await().until(() -> readMeanwhile.get() > 0 || reader.getState() == Thread.State.WAITING);
                readMeanwhile.compareAndSet(0, shard.piecesRead().get());
            }
        });

        writeFirst();

        assertThat(readMeanwhile.get()).isBetween(1, 8);
    }

    static Stream<Throwable> failures() {
        return Stream.of(
                MemoryStore.refusal("denied"),
                new JobStoppedException(JobStoppedException.Reason.RESTORING),
                new OutOfMemoryError("test"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void theFailureOfOnePieceReachesTheShardAsItIs(Throwable failure) throws Exception {
        before(Operation.COMMIT, "-5.zst", name -> {
            throw CaughtFailures.rethrowIo(failure);
        });

        assertThatThrownBy(this::writeFirst).isSameAs(failure);
        assertThat(location.pieces().unfinished()).isEmpty();
    }

    @Test
    void aFullStoreKeepsNoPieceThatWasStillBeingSent() throws Exception {
        Thread reader = Thread.currentThread();
        AtomicBoolean isSending = new AtomicBoolean();
        before(Operation.COMMIT, ".zst", name -> {
            if (name.endsWith("-4.zst")) {
                isSending.set(true);
                // The reader waits for this piece, or it has gone on to close the writer.
                await().until(() -> Stream.of(reader.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Waits.class.getName())
                                || frame.getMethodName().equals("close")));
            } else if (name.endsWith("-5.zst")) {
                await().untilTrue(isSending);
                throw new StoreFullException("full", Location.parse(TestLocation.LOCATION), null);
            }
        });

        assertThatThrownBy(this::writeFirst).isInstanceOf(StoreFullException.class);
        assertThat(stored()).isEmpty();
    }

    @Test
    void onlyAnExactEntryOfTheListingSavesTheRequestForAPiece() throws Exception {
        ManifestShard base = writeFirst();
        List<StoredObject> changed = stored().subList(20, 23);
        location.pieces().delete(changed.get(0).name());
        location.pieces().putBack(changed.get(1).name(), changed.get(1).version(), new byte[1]);
        location.pieces()
                .replace(changed.get(2).name(), new byte[(int) changed.get(2).bytes()]);
        List<String> asked = new CopyOnWriteArrayList<>();
        before(Operation.STAT, ".zst", asked::add);

        ManifestShard second = shard.write("b2", Optional.of(base), JobControl.NONE);
        Path spool = shard.context().pieces().spoolDirectory();

        assertThat(shard.isUnchanged(second)).isTrue();
        assertThat(asked)
                .containsExactlyInAnyOrderElementsOf(
                        changed.stream().map(piece -> "pieces/" + piece.name()).toList());
        assertThat(second.pieces().orElseThrow().addedBytes())
                .isEqualTo(changed.stream().mapToLong(StoredObject::bytes).sum());
        assertThat(shard.isUnchanged(base)).isFalse();
    }

    private ManifestShard writeFirst() throws Exception {
        return shard.write("b1", Optional.empty(), JobControl.NONE);
    }

    private List<StoredObject> stored() throws IOException {
        return location.pieces().list("", "", 1_000);
    }

    @FunctionalInterface
    private interface Step {
        void run(String name) throws IOException;
    }

    private void before(Operation when, String suffix, Step step) {
        location.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == when && name.endsWith(suffix)) {
                    step.run(name);
                }
            }
        });
    }
}
