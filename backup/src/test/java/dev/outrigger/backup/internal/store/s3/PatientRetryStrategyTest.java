package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The rules of throttling, with a real client of the SDK, in simulated time. */
class PatientRetryStrategyTest {

    private static final int ATTEMPTS = 4;
    private static final Answer OK = new Answer(204, Map.of(), new byte[0]);
    private static final Answer SLOW_DOWN = Answer.error(503, "SlowDown");
    private static final Duration LIMIT = PatientRetryStrategy.MAX_THROTTLING;

    private long now;
    private int sleeps;
    private int sent;
    private BooleanSupplier mustStop = () -> false;
    private Duration ofWitness = Duration.ZERO;
    private Supplier<Answer> store = () -> OK;

    private final AdaptiveRateLimiter limiter = new AdaptiveRateLimiter(() -> now, nanos -> {
        now += nanos;
        sleeps++;
        return true;
    });

    private final S3Client client = S3Client.builder()
            .httpClient(new FakeHttpClient(() -> {
                sent++;
                return store.get();
            }))
            .endpointOverride(URI.create("http://127.0.0.1:1"))
            .region(Region.US_EAST_1)
            .credentialsProvider(AnonymousCredentialsProvider.create())
            .overrideConfiguration(override -> override.retryStrategy(PatientRetryStrategy.of(ATTEMPTS))
                    .addExecutionInterceptor(new RetryAfterHeader()))
            .build();

    @AfterEach
    void close() {
        client.close();
    }

    private static Answer retryAfter(int status, String code, String value) {
        Map<String, String> headers = value.endsWith("GMT")
                ? Map.of("Retry-After", value, "Date", "Mon, 01 Jan 2001 00:00:00 GMT")
                : Map.of("Retry-After", value);
        return new Answer(status, headers, Answer.error(status, code).body());
    }

    private void send(Supplier<Answer> answers) {
        store = answers;
        sent = 0;
        new PatientRetryStrategy.Caller(limiter, mustStop, () -> ofWitness)
                .send(() ->
                        client.deleteObject(delete -> delete.bucket("backups").key("a")));
    }

    /** Returns how long a request takes to fail if it always gets this error. */
    private Duration timeToFail(Answer error) {
        long start = now;
        assertThatThrownBy(() -> send(() -> error)).isInstanceOf(S3Exception.class);
        return Duration.ofNanos(now - start);
    }

    @Test
    void withoutThrottlingNoRequestWaits() {
        for (int i = 0; i < 100; i++) {
            send(() -> OK);
        }
        timeToFail(Answer.error(404, "NoSuchKey"));
        assertThat(sleeps).isZero();
    }

    @Test
    void theRateSettlesNearTheLimitAndIsLiftedWhenThrottlingEnds() {
        double[] tokens = {0};
        long[] filledAt = {0};
        int total = 0;
        for (int i = 0; i < 1_000; i++) {
            send(() -> {
                tokens[0] = Math.min(5, tokens[0] + (now - filledAt[0]) / 1e9 * 20);
                filledAt[0] = now;
                if (tokens[0] < 1) {
                    return SLOW_DOWN;
                }
                tokens[0]--;
                return OK;
            });
            total += sent;
        }
        assertThat(Duration.ofNanos(now)).isBetween(Duration.ofSeconds(49), Duration.ofSeconds(56));
        assertThat(total).isLessThan(1_200);

        for (int i = 0; i < 2_000; i++) {
            limiter.answered();
        }
        sleeps = 0;
        send(() -> OK);
        assertThat(sleeps).isZero();
    }

    @Test
    void aBucketThatRefusesEverythingIsGivenUpOnce() {
        Answer tooMany = Answer.error(429, "");
        assertThat(timeToFail(SLOW_DOWN)).isBetween(LIMIT, LIMIT.plusSeconds(3));
        assertThat(timeToFail(tooMany)).as("that is known").isLessThan(Duration.ofSeconds(1));

        send(() -> OK);
        assertThat(timeToFail(tooMany)).as("an answer has ended it").isGreaterThanOrEqualTo(LIMIT);

        now += Duration.ofMinutes(1).toNanos();
        assertThat(timeToFail(tooMany)).as("nobody has asked meanwhile").isGreaterThanOrEqualTo(LIMIT);
    }

    @Test
    void oneObjectThatIsAlwaysRefusedFailsInTheEndAndSlowsDownNoOther() {
        assertThatThrownBy(() -> send(() -> {
                    limiter.answered();
                    return SLOW_DOWN;
                }))
                .isInstanceOf(S3Exception.class);
        assertThat(Duration.ofNanos(now)).isBetween(LIMIT, LIMIT.plusSeconds(3));

        long start = now;
        for (int i = 0; i < 100; i++) {
            send(() -> OK);
        }
        assertThat(Duration.ofNanos(now - start)).isLessThan(Duration.ofMillis(200));
    }

    @ParameterizedTest
    @CsvSource({
        "503, SlowDown, 5, 5",
        "429, '', 300, 300",
        "503, '', 60, 60",
        "500, InternalError, 86400, 300",
        "503, SlowDown, 'Mon, 01 Jan 2001 00:01:30 GMT', 90",
        "503, SlowDown, -1, 0",
        "503, SlowDown, soon, 0"
    })
    void retryAfterIsObeyedUpToFiveMinutes(int status, String code, String header, int seconds) {
        send(() -> sent == 1 ? retryAfter(status, code, header) : OK);

        assertThat(sent).isEqualTo(2);
        assertThat(Duration.ofNanos(now).toSeconds()).isEqualTo(seconds);
    }

    @Test
    void retryAfterAlsoHoldsForTheNextRequest() {
        timeToFail(retryAfter(503, "SlowDown", "100"));
        assertThat(sent).isEqualTo(3);

        send(() -> OK);

        assertThat(Duration.ofNanos(now).toSeconds()).isEqualTo(300);
    }

    @Test
    void aDenialWithRetryAfterIsFinal() {
        assertThat(timeToFail(retryAfter(403, "AccessDenied", "60"))).isZero();
    }

    @Test
    void aCallerThatMustStopDoesNotWaitForRetryAfter() {
        mustStop = () -> now > Duration.ofSeconds(10).toNanos();

        assertThat(timeToFail(retryAfter(503, "SlowDown", "300")).toSeconds()).isEqualTo(10);
        assertThat(sent).isEqualTo(1);
    }

    @Test
    void aStoreThatIsDownGetsTheUsualAttempts() {
        for (String code : new String[] {"", "ServiceUnavailable", "SlowDownRead", "SlowDownWrite"}) {
            assertThat(timeToFail(Answer.error(503, code))).isLessThan(Duration.ofMillis(700));
            assertThat(sent).isEqualTo(ATTEMPTS);
        }
    }

    @Test
    void aBare503IsThrottlingWhileOtherRequestsAreServed() {
        send(() -> {
            limiter.answered();
            return sent < 3 * ATTEMPTS ? Answer.error(503, "") : OK;
        });
        ofWitness = PatientRetryStrategy.MAX_UNEXPLAINED;
        assertThat(timeToFail(Answer.error(503, ""))).isBetween(ofWitness, ofWitness.plusSeconds(3));
    }

    @Test
    void aCallerThatMustStopGetsTheUsualAttempts() {
        mustStop = () -> true;
        assertThat(timeToFail(SLOW_DOWN)).isLessThan(Duration.ofSeconds(1));
        assertThat(sent).isEqualTo(ATTEMPTS);
    }

    /** A proxy may send 503 for a write that it has passed on. */
    @Test
    void aWriteThatIsDeniedAfterA503MayHaveTakenEffect() {
        assertThatThrownBy(() -> send(() -> sent == 1 ? Answer.error(503, "") : Answer.error(403, "AccessDenied")))
                .matches(e -> !S3Errors.isRefused((SdkException) e));
    }
}
