package dev.outrigger.internal.admin;

import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.internal.runtime.LogLevel;
import dev.outrigger.json.JsonSchema;

/** Describes the {@link LoggerRoutes} for OpenAPI. */
final class LoggerOperations {

    private static final String LOGGER = "The name of the logger. The root logger is ROOT.";

    private LoggerOperations() {}

    static Operation list() {
        JsonSchema levels = JsonSchema.object()
                .field("logger", JsonSchema.string(), LOGGER)
                .field("configured", JsonSchema.string().nullable(), "Its own level. Null if it inherits one.")
                .field("effective", JsonSchema.string(), "The level that applies, such as info.")
                .named("LoggerLevels");
        JsonSchema body = JsonSchema.object()
                .field("backend", JsonSchema.enumOf("logback", "log4j2", "jul"), "What SLF4J is bound to.")
                .field(
                        "changes",
                        JsonSchema.listOf(change().named("LevelChange")),
                        "All running changes of the process, whatever the filter.")
                .field("total", JsonSchema.integer(), "How many loggers match the filter.")
                .field(
                        "loggers",
                        JsonSchema.listOf(levels),
                        "The first " + LoggerRoutes.MAX_LISTED
                                + " of them by name, those with a level of their own before the others.")
                .named("Loggers");
        return operation()
                .query("filter", JsonSchema.string(), "Lists only the loggers whose name has this text, in any case.")
                .responses(200, "The levels.", Response.JSON, body);
    }

    static Operation begin() {
        JsonSchema request = JsonSchema.object()
                .field("logger", JsonSchema.string().length(1, LevelRequest.MAX_NAME_LENGTH), LOGGER)
                .field("level", level(), "The new level, also for the loggers below that have none of their own.")
                .optional(
                        "duration",
                        JsonSchema.anyOf(
                                JsonSchema.string(), JsonSchema.integer(1, LevelRequest.MAX_DURATION.toSeconds())),
                        "When the change ends: seconds, or a text such as 5m. The default is "
                                + LevelRequest.DEFAULT_DURATION.toMinutes() + " minutes, and the maximum "
                                + LevelRequest.MAX_DURATION.toHours() + " hours.");
        JsonSchema response = change().field(
                        "warning", JsonSchema.string().nullable(), "Says so if no such logger is known yet.")
                .named("NewLevelChange");
        return operation()
                .details("A second request for a logger replaces the first. A change also ends when the sidecar closes,"
                        + " and when the host configures the logger anew. These loggers keep their levels, since they"
                        + " are the audit log or would write credentials: " + String.join(", ", LevelChanges.PROTECTED)
                        + ".")
                .requestBody(request)
                .responses(200, "The level is changed.", Response.JSON, response)
                .error(400, "The body is malformed, a value is wrong, or the logger must keep its level.")
                .error(409, LevelChanges.MAX_CHANGES + " other loggers are changed already.")
                .error(503, "The sidecar closes.");
    }

    static Operation end() {
        return operation()
                .requiredQuery("logger", JsonSchema.string().length(1, LevelRequest.MAX_NAME_LENGTH), LOGGER)
                .responses(204, "The logger has its earlier level.")
                .error(400, "The name of the logger is missing or wrong.")
                .error(404, "The logger has no running change.");
    }

    private static Operation operation() {
        return Operation.of("diagnostics")
                .error(
                        501,
                        "SLF4J is bound to none of Logback, Log4j 2 and java.util.logging, or that cannot be used.");
    }

    private static JsonSchema change() {
        return JsonSchema.object()
                .field("logger", JsonSchema.string(), LOGGER)
                .field("level", level(), "The level that it has during the change.")
                .field("until", JsonSchema.time(), "When the change ends by itself.");
    }

    private static JsonSchema level() {
        return JsonSchema.enumOf(LogLevel.values(), LogLevel::label);
    }
}
