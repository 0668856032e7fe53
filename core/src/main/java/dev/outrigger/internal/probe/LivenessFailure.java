package dev.outrigger.internal.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.DeadlockCheck;
import dev.outrigger.internal.health.ExceptionText;
import dev.outrigger.internal.health.FailureCode;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.VerdictExplanation;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The record of a liveness failure in the {@link RunFile}. Immutable.
 *
 * <pre>
 *   {"version":2,"at":"…","report":{…},"redacted":{"check:db":"java.sql.SQLException (…)"}}
 * </pre>
 *
 * <p>{@code report} is the response of {@code /ready}. {@code redacted} has the message to show for each check or
 * reason whose own has the text of an exception. Version 1 has neither that nor a number, and any of its messages may have such a text.
 */
final class LivenessFailure {

    private static final int VERSION = 2;
    private static final String UNKNOWN_TEXT = "This may be an exception (" + ExceptionText.ELSEWHERE + ")";
    private static final String SHARDS = BuiltInProblem.SHARDS.label();

    private final JsonObject stored;

    /** @throws dev.outrigger.json.JsonFormatException if the line is no JSON object */
    LivenessFailure(String line) {
        byte[] bytes = line.getBytes(UTF_8);
        this.stored = JsonReader.object(bytes, bytes.length, Set.of("report"));
    }

    static byte[] encode(HealthReport report, HealthJson json, Instant now) {
        return JsonWriter.object(failure -> failure.field("version", VERSION)
                .field("at", now)
                .encodedField("report", json.ready(report, DetailLevel.FULL, List.of()))
                .object("redacted", messages -> writeRedactedMessages(messages, report)));
    }

    private static void writeRedactedMessages(JsonWriter json, HealthReport report) {
        HealthReport redacted = report.redacted();
        for (CheckReport check : report.checks()) {
            if (check.hasExceptionText()) {
                json.field(
                        check.reasonCode(),
                        check.redacted().last().orElseThrow().result().message().orElse(""));
            }
        }
        if (!redacted.shards().equals(report.shards())) {
            json.field(SHARDS, VerdictExplanation.of(redacted, SHARDS).message());
        }
    }

    /** Writes the time and the report. */
    void write(JsonWriter json, DetailLevel detailLevel) {
        byte[] report = stored.string("report").getBytes(UTF_8);
        json.field("at", stored.string("at"))
                .encodedField("report", detailLevel == DetailLevel.FULL ? report : redact(report));
    }

    private byte[] redact(byte[] report) {
        JsonObject parsed = JsonReader.object(report, report.length);
        byte[] checks = JsonReader.object(report, report.length, Set.of("checks"))
                .string("checks")
                .getBytes(UTF_8);
        JsonObject rawChecks = rawFields(checks);
        JsonWriter.Part redactedChecks = json -> rawChecks
                .names()
                .forEach(name -> json.encodedField(
                        name, redactCheck(name, rawChecks.string(name).getBytes(UTF_8))));
        List<JsonWriter.Part> problems = new ArrayList<>();
        parsed.objects("problems").forEach(problem -> problems.add(json -> writeProblem(json, problem)));
        return replace(report, Map.of("checks", redactedChecks, "problems", problems));
    }

    private byte[] redactCheck(String name, byte[] check) {
        JsonObject parsed = JsonReader.object(check, check.length);
        Optional<String> message = redactedMessage(CheckReport.REASON_PREFIX + name);
        String code = parsed.optionalString("code").orElse("");
        if (message.isEmpty() || !parsed.has("message") || code.equals(FailureCode.TIMEOUT.label())) {
            return check;
        }
        // The only detail of a call that has thrown is the stack, and that of a deadlock is its threads.
        boolean hasStacks = code.equals(FailureCode.ERROR.label())
                || (parsed.has("details") && parsed.object("details").has(DeadlockCheck.THREADS_DETAIL));
        return replace(
                check,
                hasStacks ? Map.of("message", message.get(), "details", Map.of()) : Map.of("message", message.get()));
    }

    private void writeProblem(JsonWriter json, JsonObject problem) {
        Optional<String> message = redactedMessage(problem.string("reason"));
        for (String name : problem.names()) {
            json.field(name, name.equals("message") && message.isPresent() ? message.get() : problem.string(name));
        }
    }

    private Optional<String> redactedMessage(String reason) {
        if (stored.optionalLong("version").orElse(1) == VERSION) {
            return stored.object("redacted").optionalString(reason);
        }
        return reason.startsWith(CheckReport.REASON_PREFIX) || reason.equals(SHARDS)
                ? Optional.of(UNKNOWN_TEXT)
                : Optional.empty();
    }

    /** Returns an object with other values for some of its fields. Adds no field. */
    private static byte[] replace(byte[] object, Map<String, Object> values) {
        JsonObject raw = rawFields(object);
        return JsonWriter.object(json -> {
            for (String name : raw.names()) {
                if (values.containsKey(name)) {
                    json.anyField(name, values.get(name));
                } else {
                    json.encodedField(name, raw.string(name).getBytes(UTF_8));
                }
            }
        });
    }

    /** Returns an object whose values are their texts in JSON. */
    private static JsonObject rawFields(byte[] object) {
        return JsonReader.object(
                object, object.length, JsonReader.object(object, object.length).names());
    }
}
