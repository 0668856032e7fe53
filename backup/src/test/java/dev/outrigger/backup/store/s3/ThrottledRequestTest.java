package dev.outrigger.backup.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The rules of throttling, in simulated time. */
class ThrottledRequestTest {

    private static final int ATTEMPTS = 4;

    private long now;
    private int sleeps;
    private int sent;
    private boolean mustStop;
    private boolean isStoreUp;

    private final AdaptiveRateLimiter limiter = new AdaptiveRateLimiter(() -> now, nanos -> {
        now += nanos;
        sleeps++;
        return true;
    });

    private static SdkException error(int status, String code) {
        return S3Exception.builder()
                .statusCode(status)
                .awsErrorDetails(AwsErrorDetails.builder().errorCode(code).build())
                .numAttempts(1)
                .build();
    }

    private <T> T send(Supplier<T> request) {
        return new ThrottledRequest(limiter, ATTEMPTS, () -> mustStop, () -> isStoreUp).send(() -> {
            sent++;
            return request.get();
        });
    }

    /** Returns how long a request takes to fail if it always gets this error. */
    private Duration timeToFail(int status, String code) {
        long start = now;
        sent = 0;
        assertThatThrownBy(() -> send(() -> {
                    throw error(status, code);
                }))
                .isInstanceOf(S3Exception.class);
        return Duration.ofNanos(now - start);
    }

    @Test
    void withoutThrottlingNoRequestWaits() {
        for (int i = 0; i < 10_000; i++) {
            send(() -> true);
        }
        timeToFail(404, "NoSuchKey");
        timeToFail(500, "InternalError");
        assertThat(sleeps).isZero();
    }

    @Test
    void theRateSettlesNearTheLimitAndIsLiftedWhenThrottlingEnds() {
        double[] tokens = {0};
        long[] filledAt = {0};
        for (int i = 0; i < 1_000; i++) {
            send(() -> {
                tokens[0] = Math.min(5, tokens[0] + (now - filledAt[0]) / 1e9 * 20);
                filledAt[0] = now;
                if (tokens[0] < 1) {
                    throw error(503, "SlowDown");
                }
                return tokens[0]--;
            });
        }
        assertThat(Duration.ofNanos(now)).isBetween(Duration.ofSeconds(49), Duration.ofSeconds(56));
        assertThat(sent).isLessThan(1_200);

        for (int i = 0; i < 2_000; i++) {
            send(() -> true);
        }
        sleeps = 0;
        send(() -> true);
        assertThat(sleeps).isZero();
    }

    @Test
    void thirtySecondsWithoutAnAnswerAreSilence() {
        Duration first = timeToFail(503, "SlowDown");
        assertThat(first).isBetween(Duration.ofSeconds(29), Duration.ofSeconds(30));
        assertThat(timeToFail(429, "")).as("the silence is known").isLessThan(Duration.ofSeconds(1));

        send(() -> true);
        assertThat(timeToFail(429, "")).as("an answer has ended it").isGreaterThan(Duration.ofSeconds(28));

        now += Duration.ofHours(1).toNanos();
        assertThat(timeToFail(429, "")).as("nobody has asked meanwhile").isGreaterThan(Duration.ofSeconds(28));
    }

    @Test
    void oneObjectThatIsAlwaysRefusedFailsInTheEndAndSlowsDownNoOther() {
        assertThatThrownBy(() -> send(() -> {
                    limiter.answered();
                    throw error(503, "SlowDown");
                }))
                .isInstanceOf(S3Exception.class);
        assertThat(sent).isEqualTo(ThrottledRequest.MAX_REFUSALS);
        assertThat(Duration.ofNanos(now)).isGreaterThan(AdaptiveRateLimiter.MAX_SILENCE);

        long start = now;
        for (int i = 0; i < 100; i++) {
            send(() -> true);
        }
        assertThat(Duration.ofNanos(now - start)).isLessThan(Duration.ofMillis(200));
    }

    @Test
    void aStoreThatIsDownGetsTheUsualAttempts() {
        for (String code : new String[] {"", "ServiceUnavailable", "SlowDownRead", "SlowDownWrite"}) {
            assertThat(timeToFail(503, code)).isLessThan(Duration.ofMillis(700));
            assertThat(sent).isEqualTo(ATTEMPTS);
        }
    }

    @Test
    void aBare503IsThrottlingWhileOtherRequestsAreServed() {
        send(() -> {
            limiter.answered();
            if (sent < 3 * ATTEMPTS) {
                throw error(503, "");
            }
            return true;
        });
        isStoreUp = true;
        assertThat(timeToFail(503, "")).isGreaterThan(Duration.ofSeconds(28));
    }

    @Test
    void aCallerThatMustStopGetsTheUsualAttempts() {
        mustStop = true;
        assertThat(timeToFail(503, "SlowDown")).isLessThan(Duration.ofSeconds(1));
        assertThat(sent).isEqualTo(ATTEMPTS);
    }

    /** A proxy may send 503 for a write that it has passed on. */
    @Test
    void aWriteThatIsDeniedAfterA503MayHaveTakenEffect() {
        assertThatThrownBy(() -> send(() -> {
                    throw sent == 1 ? error(503, "") : error(403, "AccessDenied");
                }))
                .matches(e -> !S3Errors.isRefused((SdkException) e));
    }
}
