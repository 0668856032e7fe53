package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.backup.internal.store.s3.PartBuffers;
import dev.outrigger.backup.internal.store.s3.S3Connection;
import dev.outrigger.backup.internal.store.s3.S3Environment;
import dev.outrigger.backup.internal.store.s3.S3Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The conditions of a job also count while one of its requests waits for a bucket that throttles. */
class ThrottlingSkippedConditionsTest {

    private static final S3Location LOCATION = new S3Location(FakeS3.BUCKET, "kv");
    private static final int REFUSALS = 3;

    private final AtomicLong nanos = new AtomicLong();
    private final StoreWaitTracker waits = new StoreWaitTracker(nanos::get);
    private final JobControl control = new JobControl() {
        @Override
        public StoreWaitTracker storeWaits() {
            return waits;
        }
    };

    @TempDir
    Path directory;

    private FakeS3 s3;
    private S3Connection connection;

    @BeforeEach
    void start() throws IOException {
        s3 = new FakeS3();
        connection = S3Connection.open(
                s3.settings().attempts(1).build(),
                new PartBuffers(directory, 1),
                new S3Environment(name -> null, name -> null),
                System::nanoTime);
    }

    @AfterEach
    void stop() {
        connection.close();
        s3.close();
    }

    private Retries retries(int minutes) {
        return new OutageTracker(new ManualTicker(Duration.ZERO), Duration.ofMinutes(minutes)).retries(control);
    }

    private void write(Retries retries, Duration eachRefusal) throws IOException {
        s3.fault = call -> {
            nanos.addAndGet(eachRefusal.toNanos());
            return Optional.of(Answer.error(503, "SlowDown")).filter(any -> s3.calls.size() <= REFUSALS);
        };
        ObjectStore store = RetryingStore.of(LOCATION, new S3Store(connection, LOCATION), retries);
        waits.call(() -> store.replace(new ObjectName("a"), new byte[1]));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aConditionIsAskedAfterEachRefusal(int minutesOfRetries) throws IOException {
        Retries retries = retries(minutesOfRetries);
        AtomicInteger renewals = new AtomicInteger();
        Retries.Condition renewal = retries.onlyWhile(Duration.ZERO, () -> renewals.incrementAndGet() > 0);
        try (renewal) {
            write(retries, Duration.ZERO);
        }

        assertThat(renewals).hasValueGreaterThanOrEqualTo(REFUSALS);
    }

    @Test
    void aConditionThatFailsEndsTheWait() {
        Retries retries = retries(10);
        Retries.Condition givesWay = retries.onlyWhile(Duration.ZERO, () -> false);
        try (givesWay) {
            assertThatThrownBy(() -> write(retries, Duration.ZERO)).isInstanceOf(StoreException.class);
        }

        assertThat(s3.calls).extracting(FakeS3.Call::operation).containsOnlyOnce("PutObject");
    }

    @Test
    void aLimitEndsTheWaitOnlyWhenTheJobIsStalled() throws IOException {
        Retries retries = retries(10);
        Retries.Condition limit = retries.onlyWithin(Duration.ZERO, () -> false);
        try (limit) {
            write(retries, Duration.ZERO);
            s3.calls.clear();

            assertThatThrownBy(() -> write(retries, StoreWaitTracker.MAX_SILENCE))
                    .isInstanceOf(StoreException.class);
        }

        assertThat(s3.calls).extracting(FakeS3.Call::operation).containsOnlyOnce("PutObject");
    }
}
