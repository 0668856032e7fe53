package dev.outrigger.internal.admin;

import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.internal.runtime.LogBackend;
import dev.outrigger.internal.runtime.LogLevel;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** The body of a request that changes the level of a logger. */
record LevelRequest(String logger, LogLevel level, Duration duration) {

    static final Duration DEFAULT_DURATION = Duration.ofMinutes(15);
    static final Duration MAX_DURATION = Duration.ofHours(24);
    static final int MAX_NAME_LENGTH = 256;

    /** No backend knows wildcards, so {@code com.acme.*} and {@code com.acme.} would change nothing. */
    private static final Pattern NAME = Pattern.compile("(?!\\.)[^*\\p{C}\\p{Zl}\\p{Zp}]+(?<!\\.)");

    /** Reads the body. Throws a problem with the status 400 if a value is wrong. */
    static LevelRequest of(JsonObject body) {
        String logger = loggerName(body.string("logger"));
        String level = body.string("level");
        return new LevelRequest(
                logger,
                LogLevel.parse(level)
                        .orElseThrow(() -> wrong("level", level, "trace, debug, info, warn, error or off")),
                typedDuration(body).map(LevelRequest::duration).orElse(DEFAULT_DURATION));
    }

    /** Reads the name of a logger. The root logger may be in any case, as it is for SLF4J. */
    static String loggerName(String text) {
        String name = text.strip();
        if (name.length() > MAX_NAME_LENGTH || !NAME.matcher(name).matches()) {
            throw wrong(
                    "logger",
                    name,
                    "ROOT, or a name such as com.acme, without * and of at most " + MAX_NAME_LENGTH + " characters");
        }
        return name.equalsIgnoreCase(LogBackend.ROOT) ? LogBackend.ROOT : name;
    }

    private static Optional<String> typedDuration(JsonObject body) {
        try {
            return body.optionalString("duration");
        } catch (JsonFormatException noText) {
            return Optional.of(Long.toString(body.longValue("duration")));
        }
    }

    private static Duration duration(String text) {
        return TypedValues.seconds(text, 1, (int) MAX_DURATION.toSeconds())
                .map(Duration::ofSeconds)
                .orElseThrow(() ->
                        wrong("duration", text, "1s to " + MAX_DURATION.toHours() + "h, such as 90s, 5m or PT1H30M"));
    }

    private static ProblemException wrong(String field, String value, String expected) {
        return Problem.badRequest(field + ": '" + Excerpt.of(value, 60) + "' (expected: " + expected + ")")
                .asException();
    }
}
