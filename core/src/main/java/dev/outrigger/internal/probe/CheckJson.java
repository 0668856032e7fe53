package dev.outrigger.internal.probe;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.health.CheckKind;
import dev.outrigger.health.CheckScope;
import dev.outrigger.internal.health.CheckOutcome;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.CheckStatus;
import dev.outrigger.internal.health.FailureCode;
import dev.outrigger.internal.health.VerdictExplanation;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes one check:
 *
 * <pre>
 *   {"ok":true,"status":"healthy","kind":"liveness","scope":"local","critical":true,
 *    "message":null,"time":"…","duration_ms":0.4,"age_ms":120,"details":{},"code":null}
 * </pre>
 *
 * <p>{@code status} is {@code healthy}, {@code degraded}, {@code unhealthy}, {@code hung}, {@code stale} or
 * {@code unknown}. {@code code} is {@code timeout} or {@code error} if the last call gave no result. If there is something to do,
 * {@code action} says what, and {@code link} may lead to a page about it. For a reader who may not see details, these are absent, and
 * {@code message} and {@code details} are {@code null}. For other readers, {@code details.stack} of a hung check is the stack of its
 * thread, and that of a check whose last call threw an exception is the stack of the exception.
 *
 * <p>While a pause excuses a liveness check, {@code paused_by} names the job to all readers.
 */
final class CheckJson {

    /** For a document whose ages are never renewed. */
    static final IntConsumer IGNORE_AGES = offset -> {};

    private static final String AGE = "age_ms";
    private static final byte[] AGE_START = (",\"" + AGE + "\":").getBytes(US_ASCII);

    private CheckJson() {}

    private static JsonSchema fields(JsonSchema object) {
        return withLastCall(withStatus(object))
                .optional(
                        "paused_by",
                        JsonSchema.string(),
                        "The job that has blocked or closed the engine. While it does so, this check does not fail the"
                                + " liveness probe.")
                .optional("action", JsonSchema.string(), "What to do about a check that fails or is degraded.")
                .optional("link", JsonSchema.string(), "The URL of a page that the host offers for this problem.");
    }

    private static JsonSchema withStatus(JsonSchema object) {
        return object.field(
                        "ok",
                        JsonSchema.bool(),
                        "Whether the check passes. For a single check, it tells whether the response is 200.")
                .field(
                        "status",
                        JsonSchema.enumOf(CheckStatus.values()),
                        "A healthy or degraded check passes, and an unknown one has no result yet. The others fail:"
                                + " hung means that the call has timed out and is still running, and stale that the"
                                + " last result is older than three intervals, or than one interval plus the timeout"
                                + " if that is longer.")
                .field(
                        "kind",
                        JsonSchema.enumOf(CheckKind.values()),
                        "A failed liveness check means that the process needs a restart. A failed readiness check"
                                + " means that the node should get no traffic for now.")
                .field(
                        "scope",
                        JsonSchema.enumOf(CheckScope.values()),
                        "What the check depends on: this process and its machine (local), other members (cluster), or"
                                + " other systems (external).")
                .field(
                        "critical",
                        JsonSchema.bool(),
                        "Whether a failure of the check fails a probe. Otherwise it only degrades the node.");
    }

    private static JsonSchema withLastCall(JsonSchema object) {
        return object.field(
                        "message",
                        JsonSchema.string().nullable(),
                        "What the last call has reported. Null if there is nothing, or the caller lacks read"
                                + " permission.")
                .field("time", JsonSchema.time().nullable(), "The time of the last result. Null before the first.")
                .field(
                        "duration_ms",
                        JsonSchema.number().nullable(),
                        "How long the last call took. After a late call has returned, this is its whole duration.")
                .field(AGE, JsonSchema.integer().nullable(), "The age of the last result. Null before the first.")
                .field(
                        "details",
                        JsonSchema.object().nullable(),
                        "The values that the check has reported, and in stack the stack trace of an exception or a"
                                + " hung call. Null if the caller lacks read permission.")
                .field(
                        "code",
                        JsonSchema.enumOf(FailureCode.values()).nullable(),
                        "Why the last call gave no result: error if it threw an exception, or timeout if it took too"
                                + " long. Otherwise null.");
    }

    /** @param ageOffsets is told where the field of the age begins in the document, and then where it ends */
    static void write(JsonWriter json, CheckReport check, boolean ok, DetailLevel detailLevel, IntConsumer ageOffsets) {
        json.field("ok", ok)
                .field("status", check.status().label())
                .field("kind", check.options().kind().label())
                .field("scope", check.options().scope().label())
                .field("critical", check.options().critical());
        boolean full = detailLevel.showsDetails();
        CheckOutcome last = check.last().orElse(null);
        FailureCode code = last == null ? null : last.code().orElse(null);
        json.field("message", full && last != null ? last.result().message().orElse(null) : null)
                .field("time", last == null ? null : last.time())
                .anyField("duration_ms", last == null ? null : millis(last.duration()));
        ageOffsets.accept(json.size());
        json.anyField(AGE, last == null ? null : check.age().toMillis());
        ageOffsets.accept(json.size());
        json.anyField("details", full ? details(check) : null).field("code", code == null ? null : code.label());
        if (check.excusedBy().isPresent()) {
            json.field("paused_by", check.excusedBy().get().label());
        }
        if (full && check.degrades()) {
            writeAction(json, VerdictExplanation.of(check));
        }
    }

    /**
     * Returns an encoded document with the present ages of its checks. That is much cheaper than encoding it again, since probes are too rare
     * for the JIT to compile the encoder.
     *
     * @param ageOffsets the two offsets that {@link #write} has told for each of the checks
     */
    static byte[] withAges(byte[] document, int[] ageOffsets, List<CheckReport> checks) {
        ByteArrayOutputStream result = new ByteArrayOutputStream(document.length + 8 * checks.size());
        int copied = 0;
        for (int i = 0; i < checks.size(); i++) {
            CheckReport check = checks.get(i);
            if (check.last().isPresent()) {
                result.write(document, copied, ageOffsets[2 * i] - copied);
                result.writeBytes(AGE_START);
                result.writeBytes(Long.toString(check.age().toMillis()).getBytes(US_ASCII));
                copied = ageOffsets[2 * i + 1];
            }
        }
        result.write(document, copied, document.length - copied);
        return result.toByteArray();
    }

    static void writeAction(JsonWriter json, VerdictExplanation explanation) {
        explanation.action().ifPresent(action -> json.field("action", action));
        explanation.link().ifPresent(link -> json.field("link", link.toString()));
    }

    private static Map<String, @Nullable Object> details(CheckReport check) {
        Map<String, @Nullable Object> details =
                check.last().map(last -> last.result().details()).orElse(Map.of());
        if (check.stack().isEmpty()) {
            return details;
        }
        Map<String, @Nullable Object> withStack = new LinkedHashMap<>(details);
        withStack.put("stack", check.stack());
        return withStack;
    }

    /** Returns milliseconds, rounded to three decimals. */
    private static double millis(Duration duration) {
        return Math.round(duration.toNanos() / 1_000.0) / 1_000.0;
    }

    /** The schema of a check in a report. */
    static JsonSchema schema() {
        return fields(JsonSchema.object()).named("Check");
    }

    /** The schema of the response for a single check. */
    static JsonSchema namedSchema() {
        return fields(JsonSchema.object().field("name", JsonSchema.string())).named("NamedCheck");
    }
}
