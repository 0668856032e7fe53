package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.settings.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings that limit the cost of backups. */
class OperatorRateLimitTest {

    private static final String AT = "{\"location\":\"" + TEST_LOCATION + "\"}";
    private static final int DATA_BYTES = 2_000_000;

    /** What the host's throttle, which sees every transfer that the rate permits, has been asked for. */
    private final AtomicLong permitted = new AtomicLong();

    private final Throttle counting = bytes -> {
        permitted.addAndGet(bytes);
        return Duration.ZERO;
    };

    private Map<String, String> settings = Map.of();

    @ParameterizedTest
    @CsvSource({
        "50000000, 50000000",
        "50MB, 50000000",
        "50mb, 50000000",
        "50M, 50000000",
        "50 MB/s, 50000000",
        "50Mi, 52428800",
        "1.5GiB, 1610612736",
        "100kB, 100000",
        "999999999999999999G, 9223372036854775807"
    })
    void aRateIsReadAsPeopleTypeIt(String text, long bytes) {
        assertThat(OperatorRateLimit.parse(text)).hasValue(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"50", "50000", "0", "-1MB", "50Mb", "50Mbit", "50Mbps", "50,000,000", "fast"})
    void bitsAndNumbersInAnotherUnitAreRefused(String text, @TempDir Path directory) {
        settings = Map.of("backup-bytes-per-second", text);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> node(directory).start())
                .withMessageContainingAll("backup-bytes-per-second", text, "such as 50MB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "65", "two"})
    void aWrongNumberOfShardsIsRefused(String text, @TempDir Path directory) {
        settings = Map.of("backup-parallel-shards", text);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> node(directory).start())
                .withMessageContainingAll("backup-parallel-shards", text, "1 to 64");
    }

    @Test
    void withoutARateTheThrottleOfTheHostIsAlone() {
        assertThat(OperatorRateLimit.throttle(counting, OperatorRateLimit.parse("None")))
                .isSameAs(counting);
    }

    @Test
    void waitingForTheRateUsesNothingOfTheHostsBudget() {
        Throttle both = OperatorRateLimit.throttle(counting, OptionalLong.of(1));

        assertThat(both.delay(1 << 20)).isZero();
        assertThat(both.delay(1 << 20)).isPositive();

        assertThat(permitted).hasValue(1 << 20);
    }

    @Test
    void waitingForTheHostUsesNothingOfTheRate() {
        AtomicLong refusals = new AtomicLong(3);
        Throttle both =
                OperatorRateLimit.throttle(Throttle.unless(() -> refusals.getAndDecrement() > 0), OptionalLong.of(1));

        for (int i = 0; i < 3; i++) {
            assertThat(both.delay(1 << 20)).isPositive();
        }

        assertThat(both.delay(1 << 20)).isZero();
    }

    /** At this rate the job needs 20 seconds or more. So would the restore, which the test does not wait for that long. */
    @ParameterizedTest
    @ValueSource(strings = {"/backup?wait=0", "/backups/b1/verify", "/backups/b1/prove"})
    void theRateHoldsBackThisJobButNoRestore(String path, @TempDir Path directory) throws Exception {
        try (TestNode node = node(directory)) {
            byte[] random = new byte[DATA_BYTES];
            new SplittableRandom(1).nextBytes(random);
            node.tables.put("orders", Map.of("0/log", Base64.getEncoder().encodeToString(random)));
            node.tables.allowTestRestores();
            node.start().backUp("b1");
            settings = Map.of("backup-bytes-per-second", "100kB");
            long begin = System.nanoTime();
            node.restart();

            permitted.set(0);
            node.await(
                    jobIdOf(node.post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\""))), "completed");
            assertThat(permitted.getAndSet(0)).isGreaterThanOrEqualTo(DATA_BYTES);

            String job = jobIdOf(node.post(path, path.startsWith("/backup?") ? backupRequest("b2") : AT));
            await().until(() -> permitted.get() > 140_000);
            node.post("/jobs/" + job + "/cancel", "");
            node.await(job, "canceled");

            long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds();
            assertThat(permitted.get()).isLessThanOrEqualTo(100_000 * (seconds + 2) + (1 << 20));
        }
    }

    @ParameterizedTest
    @CsvSource({"verify, none, true", "prove, none, true", "verify, 1GB, false", "prove, 1GB, false"})
    void aJobUnderTheRateSaysNothingAboutTheTimeOfARestore(
            String job, String rate, boolean isEstimated, @TempDir Path directory) throws Exception {
        settings = Map.of("backup-bytes-per-second", rate);
        try (TestNode node = node(directory)) {
            node.tables.put("orders", Map.of("0/log", "x".repeat(10_000)));
            node.tables.allowTestRestores();
            node.start().backUp("b1");
            node.await(jobIdOf(node.post("/backups/b1/" + job, AT)), "completed");

            String dryRun = node.post("/restore?dry_run=files", backupRequest("b1", "\"restore_mode\":\"overwrite\""));

            assertThat(dryRun).containsPattern("\"estimated_seconds\":" + (isEstimated ? "\\d" : "null"));
        }
    }

    private TestNode node(Path directory) throws Exception {
        return new TestNode(directory, builder -> builder.throttle(counting).settings(Settings.of(settings)));
    }
}
