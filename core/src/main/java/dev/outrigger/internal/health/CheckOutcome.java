package dev.outrigger.internal.health;

import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one call of a check. Immutable.
 *
 * @param result what the check returned; unhealthy if it returned nothing. All but its status is shown to authorised readers only
 * @param code why the check returned nothing; else empty
 * @param time when the call ended or timed out
 * @param duration from the start of the call to its end, even after a timeout; while the call still runs, to that time
 * @param redactedMessage what stands for the message if that has the {@linkplain ExceptionText text of an exception}
 */
public record CheckOutcome(
        HealthResult result,
        Optional<FailureCode> code,
        Instant time,
        Duration duration,
        Optional<String> redactedMessage) {

    /** Creates an outcome without the text of an exception. */
    public CheckOutcome(HealthResult result, Optional<FailureCode> code, Instant time, Duration duration) {
        this(result, code, time, duration, Optional.empty());
    }

    /** Returns the outcome of a call that has ended in time. */
    static CheckOutcome of(TimedCall.Result<HealthResult> call, Duration duration) {
        if (call.value().isEmpty()) {
            return new CheckOutcome(
                    HealthResult.unhealthy(call.failure()),
                    Optional.of(FailureCode.ERROR),
                    call.endedAt(),
                    duration,
                    call.redactedFailure());
        }
        return of(call.value().get(), call.endedAt(), duration);
    }

    /** Returns the outcome of a call that has returned a result. */
    static CheckOutcome of(HealthResult result, Instant time, Duration duration) {
        return new CheckOutcome(
                ExceptionText.withoutRedactedMessage(result),
                Optional.empty(),
                time,
                duration,
                ExceptionText.redactedMessageOf(result));
    }

    CheckOutcome withDuration(Duration newDuration) {
        return new CheckOutcome(result, code, time, newDuration, redactedMessage);
    }

    /** Tells whether {@link #redacted()} differs from this outcome. The stacks of a deadlock tell as much as those of an exception. */
    boolean needsRedaction() {
        return redactedMessage.isPresent() || result.details().containsKey(DeadlockCheck.THREADS_DETAIL);
    }

    CheckOutcome redacted() {
        if (!needsRedaction()) {
            return this;
        }
        Map<String, @Nullable Object> details = new LinkedHashMap<>(result.details());
        details.remove(DeadlockCheck.THREADS_DETAIL);
        Optional<String> message = redactedMessage.isPresent() ? redactedMessage : result.message();
        return new CheckOutcome(
                new HealthResult(result.status(), message, details, result.action(), result.link()),
                code,
                time,
                duration);
    }

    boolean isPassing() {
        return result.status() != HealthStatus.UNHEALTHY;
    }
}
