package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.backup.internal.store.s3.FakeS3.Call;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a store does with the answers of a bucket that throttles. */
class ThrottledStoreTest {

    private static final ObjectName NAME = new ObjectName("a");
    private static final Answer SLOW_DOWN = Answer.error(503, "SlowDown");

    @TempDir
    Path directory;

    private FakeS3 s3;
    private S3Connection connection;
    private S3Store store;

    @BeforeEach
    void start() throws IOException {
        s3 = new FakeS3();
        connect(1, System::nanoTime);
    }

    private void connect(int attempts, LongSupplier nanoTime) throws IOException {
        connection = S3Connection.open(
                s3.settings().attempts(attempts).build(),
                new PartBuffers(directory, PartBuffers.MAX_PARTS),
                new S3Environment(name -> null, name -> null),
                nanoTime);
        store = new S3Store(connection, new S3Location(FakeS3.BUCKET, "kv"));
    }

    @AfterEach
    void stop() {
        connection.close();
        s3.close();
    }

    @ParameterizedTest
    @CsvSource({
        "503, SlowDown",
        "429, TooManyRequests",
        "429, Unknown",
        "403, RequestRateLimitExceeded",
        "400, KMS.ThrottlingException"
    })
    void throttlingUsesUpNoAttemptAndIsNoFaultOfAnObject(int status, String code) throws IOException {
        s3.fault = call -> Optional.of(Answer.error(status, code)).filter(any -> s3.calls.size() <= 2);
        store.putIfAbsent(NAME, new byte[1]);
        assertThat(s3.calls).extracting(Call::operation).containsExactly("PutObject", "PutObject", "PutObject");

        s3.answer("GetObject", Answer.error(status, code));
        assertThatThrownBy(() -> store.forCaller(() -> {}, () -> true).read(NAME, 1))
                .isInstanceOfSatisfying(StoreException.class, e -> {
                    assertThat(e.isWorthRepeating()).isTrue();
                    assertThat(e.mayConcernOneObject()).isFalse();
                });
    }

    @Test
    void everyKindOfRequestIsRepeated() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        // A refused HEAD is followed by a GET, which would take the turn of its repetition.
        s3.fault = call -> Optional.of(SLOW_DOWN)
                .filter(any -> !call.header("Range").isPresent() && requests.incrementAndGet() % 2 == 1);
        byte[] content = new byte[9 << 20];

        assertThat(store.probe("node").conditionalPut()).isTrue();
        try (ObjectSink sink = store.create(NAME, content.length)) {
            sink.write(content);
            sink.commit();
        }
        try (ObjectSink abandoned = store.create(new ObjectName("b"), content.length)) {
            abandoned.write(content);
        }

        assertThat(store.read(NAME, content.length).orElseThrow()).hasSameSizeAs(content);
        assertThat(s3.keys("")).containsExactly("kv/a");
        assertThat(s3.openUploads()).isZero();
    }

    @Test
    void retryAfterHoldsBackEvenAHeadUntilTheClockHasPassedIt() throws IOException {
        AtomicLong seconds = new AtomicLong();
        List<Long> sentAt = new CopyOnWriteArrayList<>();
        connection.close();
        connect(1, () -> Duration.ofSeconds(seconds.addAndGet(20)).toNanos());
        s3.fault = call -> {
            sentAt.add(seconds.get());
            return Optional.of(new Answer(503, Map.of("Retry-After", "86400"), new byte[0]))
                    .filter(any -> sentAt.size() == 1);
        };

        assertThat(store.stat(NAME)).isEmpty();

        assertThat(sentAt).hasSize(2);
        assertThat(sentAt.getLast() - sentAt.getFirst()).isBetween(300L, 600L);
    }

    @Test
    void aHeadOutlastsTwoMinutesOnlyIfAReadShowsThatTheStoreThrottles() throws IOException {
        AtomicLong seconds = new AtomicLong();
        connection.close();
        connect(1, () -> Duration.ofSeconds(seconds.get()).toNanos());
        s3.fault = call -> Optional.of(SLOW_DOWN).filter(any -> seconds.addAndGet(12) <= 125);
        assertThat(store.stat(NAME)).isEmpty();

        seconds.addAndGet(1_000);
        s3.calls.clear();
        s3.fault = call -> Optional.of(SLOW_DOWN)
                .filter(any -> call.operation().equals("HeadObject") && seconds.addAndGet(20) > 0);
        assertThatThrownBy(() -> store.stat(NAME)).isInstanceOf(StoreException.class);
        assertThat(s3.calls).hasSize(6);
    }

    @Test
    void aReadTellsWhyAHeadWasRefused() throws IOException {
        s3.fault = call -> Optional.of(SLOW_DOWN).filter(any -> s3.calls.size() <= 2);
        assertThat(store.stat(NAME)).isEmpty();
        assertThat(s3.calls).extracting(Call::operation).containsExactly("HeadObject", "GetObject", "HeadObject");
    }

    @Test
    void aThrottledHeadOfAnEmptyObjectIsRepeated() throws IOException {
        store.replace(NAME, new byte[0]);
        s3.calls.clear();
        s3.fault = call -> Optional.of(SLOW_DOWN).filter(any -> s3.calls.size() == 1);

        assertThat(store.stat(NAME)).isPresent();
        assertThat(s3.calls).extracting(Call::operation).containsExactly("HeadObject", "GetObject", "HeadObject");
    }

    @Test
    void aThrottledHeadOfAnArchivedObjectIsRepeated() throws IOException {
        store.replace(NAME, new byte[1]);
        s3.calls.clear();
        s3.fault = call -> call.operation().equals("GetObject")
                ? Optional.of(Answer.error(403, "InvalidObjectState"))
                : Optional.of(SLOW_DOWN).filter(any -> s3.calls.size() == 1);

        assertThat(store.stat(NAME)).isPresent();
    }

    @Test
    void aStoreThatIsDownCostsAHeadOneMoreRequestAndOthersNone() throws IOException {
        connection.close();
        connect(3, System::nanoTime);
        s3.answer(".*", Answer.error(503, "ServiceUnavailable"));

        assertThatThrownBy(() -> store.stat(NAME)).isInstanceOf(StoreException.class);
        assertThat(s3.calls).hasSize(3 + 1);

        s3.calls.clear();
        assertThatThrownBy(() -> store.list("", "", 1)).isInstanceOf(StoreException.class);
        assertThat(s3.calls).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void closingOrAnInterruptEndsTheWait(boolean closes) throws InterruptedException {
        s3.answer(".*", SLOW_DOWN);
        FutureTask<?> listing = new FutureTask<>(() -> store.list("", "", 1));
        Thread thread = new Thread(listing);
        thread.start();
        await().until(() -> s3.calls.size() > 1);

        if (closes) {
            connection.close();
        } else {
            thread.interrupt();
        }
        thread.join();

        assertThat(s3.calls).hasSizeLessThan(20);
        assertThatThrownBy(listing::get)
                .hasCauseInstanceOf(closes ? StoreException.class : InterruptedIOException.class);
    }
}
