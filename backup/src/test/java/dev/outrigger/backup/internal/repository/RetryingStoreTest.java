package dev.outrigger.backup.internal.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.ChunkedBytes;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFaultException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests during outages, by a clock that a wait advances. */
class RetryingStoreTest {

    private static final Location LOCATION = Location.parse("s3://bucket/backups");
    private static final ObjectName MANIFEST = new BackupNames(new BackupId("b1")).manifest();
    private static final ObjectName FILE = new ObjectName("file");
    private static final byte[] CONTENT = "content".getBytes(UTF_8);
    private final StoreException silent = new StoreException(StoreException.Kind.WAIT, "no answer");
    private final StoreException fault =
            new StoreFaultException(new Diagnosis("500 InternalError", ""), LOCATION, null);
    private static final Duration FOR_EVER = Duration.ofDays(1_000);
    private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

    private final ManualTicker ticker = new ManualTicker(Duration.ZERO);
    private final OutageTracker outages = new OutageTracker(ticker, OutageTracker.MAX_DURATION);
    private final MemoryStore memory = new MemoryStore();
    private final List<String> reports = new ArrayList<>();

    private Duration canceledAt = FOR_EVER;
    private Retries retries;
    private ObjectStore store;

    @BeforeEach
    void readManifest() throws IOException {
        memory.putIfAbsent(MANIFEST, CONTENT);
        beginAttempt();
        store.read(MANIFEST, 100);
    }

    private void beginAttempt() {
        retries = outages.retries(new JobControl() {
            @Override
            public void waiting(String reason) {
                reports.add(reason);
            }

            @Override
            public void resumed() {
                reports.add("resumed");
            }

            @Override
            public void throwIfStopped() {
                if (now().compareTo(canceledAt) >= 0) {
                    throw new JobStoppedException(JobStoppedException.Reason.CANCELED);
                }
            }
        });
        store = RetryingStore.of(LOCATION, memory, retries);
    }

    private Duration now() {
        return Duration.ofNanos(ticker.nanoTime());
    }

    private void fail(Duration time, StoreException failure, BiPredicate<Operation, String> which) {
        Duration end = now().plus(time);
        memory.setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (now().compareTo(end) < 0 && which.test(operation, name)) {
                    throw failure;
                }
            }
        });
    }

    private void failAll(Duration time, StoreException failure) {
        fail(time, failure, (operation, name) -> true);
    }

    private void loseReply(Operation lost) {
        AtomicBoolean done = new AtomicBoolean();
        memory.setHook(new Hook() {
            @Override
            public void after(Operation operation, String name) throws IOException {
                if (operation == lost && !done.getAndSet(true)) {
                    throw silent;
                }
            }
        });
    }

    private StoredObject putPiece(String name) throws IOException {
        return store.pieces().putPiece(new ObjectName(name), new ChunkedBytes(List.of(CONTENT), CONTENT.length));
    }

    @Test
    void eachOutageGetsTenMinutesAndIsReportedOnce() throws IOException {
        for (int outage = 0; outage < 3; outage++) {
            failAll(TEN_MINUTES, silent);
            putPiece("piece-" + outage);
        }

        assertThat(now()).isEqualTo(TEN_MINUTES.multipliedBy(3));
        assertThat(reports).hasSize(6).startsWith(silent.describe(), "resumed", silent.describe());
    }

    @Test
    void aLongOutageCostsTenMinutesForAllFilesAndAttempts() {
        failAll(FOR_EVER, silent);
        for (int attempt = 0; attempt < 3; attempt++) {
            for (int file = 0; file < 100; file++) {
                ObjectName name = new ObjectName("file-" + attempt + "-" + file);
                assertThatThrownBy(() -> store.status(name)).isSameAs(silent);
            }
            beginAttempt();
        }

        assertThat(now()).isEqualTo(TEN_MINUTES);
        assertThat(reports).containsExactly(silent.describe(), "resumed");
    }

    @Test
    void writesThatFailWhileReadsWorkGetTheTimeOnceUntilOneSucceeds() throws IOException {
        fail(FOR_EVER, fault, (operation, name) -> operation == Operation.CREATE);
        for (int attempt = 0; attempt < 3; attempt++) {
            beginAttempt();
            store.read(MANIFEST, 100);
            assertThatThrownBy(() -> putPiece("piece")).isSameAs(fault);
        }
        assertThat(now()).isEqualTo(TEN_MINUTES);

        beginAttempt();
        failAll(Duration.ZERO, silent);
        putPiece("first");
        failAll(Duration.ofMinutes(9), silent);
        assertThat(putPiece("second").bytes()).isEqualTo(CONTENT.length);
    }

    @Test
    void aRequestThatFailsLaterHasOnlyTheRestOfTheTime() throws IOException {
        try (Retries.Tries otherThread = retries.begin(LOCATION, "other")) {
            while (now().toMinutes() < 6) {
                assertThat(otherThread.awaitStore(silent)).isTrue();
            }
            failAll(FOR_EVER, silent);

            assertThatThrownBy(() -> store.stat(FILE)).isSameAs(silent);
            assertThat(otherThread.awaitStore(silent)).isFalse();
        }
        assertThat(now()).isEqualTo(TEN_MINUTES);
        assertThat(reports).containsExactly(silent.describe(), "resumed");
    }

    @Test
    void whatCannotPassDoesNotWait() throws IOException {
        memory.putIfAbsent(FILE, CONTENT);
        assertThatThrownBy(() -> store.putIfAbsent(FILE, CONTENT)).isInstanceOf(ObjectExistsException.class);
        for (StoreException failure : List.of(
                MemoryStore.refusal("403"),
                new StoreFullException("507", LOCATION, new IOException()),
                new StoreException(StoreException.Kind.DAMAGED, "unsorted"),
                new StoreException(StoreException.Kind.ARCHIVED, "archived"))) {
            failAll(FOR_EVER, failure);
            assertThatThrownBy(() -> putPiece("piece")).isSameAs(failure);
            assertThatThrownBy(() -> store.read(FILE)).isSameAs(failure);
        }
        failAll(FOR_EVER, silent);
        assertThatThrownBy(() -> store.probe("node")).isSameAs(silent);

        assertThat(now()).isZero();
        assertThat(reports).isEmpty();
    }

    @Test
    void aThousandBadFilesCostTenMinutesInAll() {
        fail(FOR_EVER, fault, (operation, name) -> name.startsWith("bad-"));
        for (int attempt = 0; attempt < 2; attempt++) {
            for (int file = 0; file < 1_000; file++) {
                ObjectName name = new ObjectName("bad-" + file);
                assertThatThrownBy(() -> store.read(name)).isSameAs(fault);
            }
            beginAttempt();
        }

        assertThat(now()).isEqualTo(TEN_MINUTES);
    }

    @Test
    void aFileThatFailsForMinutesIsRead() throws IOException {
        memory.putIfAbsent(FILE, CONTENT);
        fail(Duration.ofMinutes(9), fault, (operation, name) -> name.equals(FILE.value()));

        assertThat(store.read(FILE, 100)).contains(CONTENT);
    }

    @Test
    void theToolGivesABadFileOnlyHalfAMinute() {
        fail(FOR_EVER, fault, (operation, name) -> name.equals(FILE.value()));
        ObjectStore ofTool =
                RetryingStore.of(LOCATION, memory, OutageTracker.ofTool(ticker).retries(JobControl.NONE));

        assertThatThrownBy(() -> ofTool.read(FILE)).isSameAs(fault);
        assertThat(now()).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(40));
    }

    @Test
    void aBackupThatMayNotWaitTakesNoTimeFromTheNextVerification() throws IOException {
        memory.putIfAbsent(FILE, CONTENT);
        fail(Duration.ofMinutes(1), fault, (operation, name) -> name.equals(FILE.value()));
        Retries.Condition limit = retries.onlyWithin(Duration.ZERO, () -> false);
        try (limit) {
            assertThatThrownBy(() -> store.read(FILE, 100)).isSameAs(fault);
        }
        beginAttempt();

        assertThat(store.read(FILE, 100)).contains(CONTENT);
    }

    @Test
    void aJobThatHasGivenWayBlamesNoFile() {
        fail(FOR_EVER, fault, (operation, name) -> name.startsWith("bad-"));
        Retries.Condition condition = retries.onlyWhile(Duration.ZERO, () -> false);
        try (condition) {
            for (int file = 0; file < 3; file++) {
                ObjectName name = new ObjectName("bad-" + file);
                StoreException failure = catchThrowableOfType(StoreException.class, () -> store.read(name));

                assertThat(failure.mayConcernOneObject()).isFalse();
            }
        }
    }

    @Test
    void faultsOfAllReadsAreAnOutageAndNeverThoseOfAFile() throws IOException {
        memory.putIfAbsent(FILE, CONTENT);
        fail(Duration.ofMinutes(9), fault, (operation, name) -> operation == Operation.READ);
        assertThat(store.read(FILE, 100)).contains(CONTENT);

        fail(FOR_EVER, fault, (operation, name) -> operation == Operation.READ);
        StoreException failure = catchThrowableOfType(StoreException.class, () -> store.read(FILE));

        assertThat(failure.isPermanent()).isFalse();
        assertThat(failure.mayConcernOneObject()).isFalse();
    }

    @Test
    void aWriteWhoseReplyWasLostIsFound() throws IOException {
        loseReply(Operation.COMMIT);
        assertThat(memory.newClient().pieces().stat(putPiece("piece").name())).isPresent();

        loseReply(Operation.PUT_IF_ABSENT);
        StoredObject written = store.putIfAbsent(FILE, CONTENT);
        assertThat(memory.stat(FILE)).contains(written);
    }

    @Test
    void whatAnotherWriterHasWrittenMeanwhileIsNotTakenForOnesOwn() throws IOException {
        memory.putIfAbsent(FILE, "another".getBytes(UTF_8));
        failAll(Duration.ofSeconds(8), silent);

        assertThatThrownBy(() -> store.putIfAbsent(FILE, CONTENT)).isInstanceOf(ObjectExistsException.class);
    }

    @Test
    void aListIsWrittenAgainWhereverItsWriteFails() throws IOException {
        for (Operation failing : List.of(Operation.CREATE, Operation.WRITE, Operation.COMMIT)) {
            fail(Duration.ofSeconds(8), silent, (operation, name) -> operation == failing);
            writeList("list-" + failing.ordinal());
        }
        loseReply(Operation.COMMIT);
        writeList("list-lost");

        assertThat(memory.unfinished()).isEmpty();
    }

    private void writeList(String name) throws IOException {
        try (ObjectSink sink = store.createWith(new ObjectName(name), 100, out -> out.write(CONTENT))) {
            assertThat(memory.newClient().read(sink.commit().name(), 100)).contains(CONTENT);
        }
    }

    @Test
    void aListingPassesOnEachNameOnce() throws IOException {
        List<String> names = IntStream.range(10, 45).mapToObj(i -> "z" + i).toList();
        for (String name : names) {
            memory.putIfAbsent(new ObjectName(name), CONTENT);
        }
        List<String> seen = new ArrayList<>();
        store.forEach(object -> {
            seen.add(object.name().value());
            if (seen.size() % 10 == 0) {
                failAll(Duration.ofMinutes(9), silent);
            }
        });

        assertThat(seen.subList(1, seen.size())).isEqualTo(names);
    }

    @Test
    void aNameThatABucketListsLateIsNotLost() throws IOException {
        AtomicInteger listings = new AtomicInteger();
        List<String> seen = new ArrayList<>();
        RetryingListing.run(
                new RetryingRequests(LOCATION, memory, retries, StoreWaitTracker.NONE),
                "",
                visitor -> {
                    int failing = listings.incrementAndGet();
                    List<String> order = List.of("a", "b.1", "b.2", "b", "c");
                    for (int i = 0; i < order.size(); i++) {
                        if (i == failing) {
                            throw silent;
                        }
                        visitor.visit(new StoredObject(new ObjectName(order.get(i)), 0, ""));
                    }
                },
                object -> seen.add(object.name().value()));

        assertThat(seen).containsExactly("a", "b.1", "b.2", "b", "c");
    }

    @Test
    void theFailureOfAVisitorIsNotRepeated() {
        assertThatThrownBy(() -> store.forEach(object -> {
                    throw silent;
                }))
                .isSameAs(silent);
        assertThat(now()).isZero();
    }

    @Test
    void aCancellationEndsTheWaitAndTakesNoTimeFromOtherJobs() throws IOException {
        canceledAt = Duration.ofSeconds(100);
        failAll(Duration.ofMinutes(5), silent);
        assertThatThrownBy(() -> store.stat(FILE)).isSameAs(silent);
        assertThat(now()).isEqualTo(canceledAt);

        canceledAt = FOR_EVER;
        beginAttempt();
        assertThat(store.stat(MANIFEST)).isPresent();
    }

    @Test
    void aConditionIsAskedThroughoutTheWait() {
        failAll(FOR_EVER, silent);
        Retries.Condition condition = retries.onlyWhile(Duration.ofSeconds(10), () -> now().toSeconds() < 95);
        try (condition) {
            assertThatThrownBy(() -> store.stat(FILE)).isSameAs(silent);
        }

        assertThat(now()).isEqualTo(Duration.ofSeconds(100));
    }
}
