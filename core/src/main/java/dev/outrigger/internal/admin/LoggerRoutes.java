package dev.outrigger.internal.admin;

import dev.outrigger.http.JsonBody;
import dev.outrigger.http.Method;
import dev.outrigger.http.Principal;
import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.admin.LevelChanges.Change;
import dev.outrigger.internal.http.DryRunGuard;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogBackend;
import dev.outrigger.internal.runtime.LogBackend.Levels;
import dev.outrigger.internal.runtime.RepeatingThread;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.ops.SidecarContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /admin/loggers}: POST with {@code {"logger":"com.acme","level":"debug","duration":"5m"}} changes a level for a time, DELETE
 * with {@code ?logger=com.acme} ends that early, and GET lists the levels:
 *
 * <pre>
 *   {"backend":"logback","changes":[{"logger":"com.acme","level":"debug","until":"…"}],"total":2,
 *    "loggers":[{"logger":"ROOT","configured":"info","effective":"info"},…]}
 * </pre>
 *
 * <p>Nothing touches the host's log before the first request. Safe for use by any thread.
 */
public final class LoggerRoutes implements AutoCloseable {

    static final int MAX_LISTED = 1_000;

    /** How often running changes are compared with the clock and with the host's configuration. */
    private static final Duration TICK = Duration.ofMillis(250);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final SidecarContext context;
    private final InstantSource clock;

    private volatile boolean closed;

    /** Ends the changes. It is no task of a lane, since those may all be blocked on a node that is in trouble. Guarded by this. */
    private @Nullable RepeatingThread timer;

    public LoggerRoutes(SidecarContext context, InstantSource clock) {
        this.context = context;
        this.clock = clock;
    }

    public List<Route> routes() {
        Route.Builder change = OptionalRoute.ADMIN_LOGGERS.draft();
        String path = change.path().toString();
        return List.of(
                Route.get(path)
                        .summary("The levels of the loggers, and their running changes")
                        .describedBy(LoggerOperations::list)
                        .handledBy(request -> withBackend(backend -> list(request, backend))),
                change.describedBy(LoggerOperations::begin)
                        .handledBy(request -> withBackend(backend -> begin(request, backend))),
                Route.writing(Method.DELETE, path)
                        .summary("Ends the change of a logger's level")
                        .describedBy(LoggerOperations::end)
                        .handledBy(request -> withBackend(backend -> end(request))));
    }

    /** Undoes the changes that this sidecar has made. If the host's log blocks for over 2 s, they are undone after this has returned. */
    @Override
    public void close() {
        RepeatingThread started;
        synchronized (this) {
            closed = true;
            started = timer;
        }
        if (started != null) {
            started.stopAfterLastRun(CLOSE_TIMEOUT);
        }
    }

    private static Response withBackend(Function<LogBackend, Response> handler) {
        try {
            return handler.apply(LogBackend.bound()
                    .orElseThrow(() -> unsupported("SLF4J is bound to none of Logback, Log4j 2 and java.util.logging."
                            + " Use one of them, or set the level in the configuration of your backend.")));
        } catch (LinkageError e) {
            throw unsupported("a part of the logging backend is missing, too old, or not readable by this module."
                    + " Use a current version, and put all its jars on the same path as Outrigger.");
        } catch (SecurityException e) {
            throw unsupported("the security manager forbids it. Grant Outrigger the control of the logging backend.");
        }
    }

    private static ProblemException unsupported(String cause) {
        return Problem.of(501, "Log levels cannot change at run time, since " + cause)
                .asException();
    }

    private static Response list(Request request, LogBackend backend) {
        request.notes().periodic(); // The status page asks.
        String filter = request.query().first("filter").orElse("").strip().toLowerCase(Locale.ROOT);
        List<Change> changes = LevelChanges.OF_PROCESS.endDue();
        List<Levels> matching = backend.loggers().stream()
                .filter(each -> each.logger().toLowerCase(Locale.ROOT).contains(filter))
                .sorted(Comparator.comparing((Levels each) -> each.configured() == null)
                        .thenComparing(each -> each.logger().equals(LogBackend.ROOT) ? "" : each.logger()))
                .toList();
        List<Levels> listed = matching.subList(0, Math.min(matching.size(), MAX_LISTED));
        return Response.json(
                200,
                JsonWriter.object(json -> json.field("backend", backend.name())
                        .objects("changes", changes, LoggerRoutes::writeChange)
                        .field("total", matching.size())
                        .objects("loggers", listed, LoggerRoutes::writeLevels)));
    }

    private Response begin(Request request, LogBackend backend) {
        LevelRequest wanted = JsonBody.read(request, LevelRequest::of);
        // A class that is not loaded yet has no logger, so an unknown name is no error.
        boolean isKnown =
                backend.loggers().stream().anyMatch(each -> LevelChanges.isWithin(each.logger(), wanted.logger()));
        wakeTimer(); // First, since a change must not begin if no thread can end it.
        LevelChanges.Owner owner = new LevelChanges.Owner(context.audit(), clock, () -> closed);
        Change change = LevelChanges.OF_PROCESS.begin(
                backend, wanted.logger(), wanted.level(), wanted.duration(), owner, caller(request));
        wakeTimer();
        return Response.json(200, JsonWriter.object(json -> {
            writeChange(json, change);
            json.field("warning", isKnown ? null : "No logger has this name or lies below it yet. Check the spelling.");
        }));
    }

    private static Response end(Request request) {
        List<String> names = DryRunGuard.values(request, DryRunGuard.fields(request), "logger");
        if (names.size() != 1) {
            throw Problem.badRequest("logger: " + (names.isEmpty() ? "missing" : "given more than once")
                            + " (expected: one name, as in ?logger=com.acme)")
                    .asException();
        }
        String logger = LevelRequest.loggerName(names.get(0));
        if (!LevelChanges.OF_PROCESS.end(logger, caller(request))) {
            throw Problem.notFound(logger + " has no running change. A GET of this path lists the changes.")
                    .asException();
        }
        return Response.empty(204);
    }

    /** Starts the thread, or wakes it, since it sleeps while there is no change. */
    private synchronized void wakeTimer() {
        if (timer != null) {
            timer.wake();
        } else if (!closed) {
            RepeatingThread thread = new RepeatingThread(
                    "outrigger-log-levels",
                    Log.of("outrigger.sidecar"),
                    Duration.ofSeconds(5),
                    () -> LevelChanges.OF_PROCESS.endDue().isEmpty() ? Long.MAX_VALUE : TICK.toNanos());
            thread.start();
            timer = thread;
        }
    }

    private static String caller(Request request) {
        return request.principal().map(Principal::name).orElse("an anonymous caller");
    }

    private static void writeChange(JsonWriter json, Change change) {
        json.field("logger", change.logger())
                .field("level", change.level().label())
                .field("until", change.until());
    }

    private static void writeLevels(JsonWriter json, Levels levels) {
        json.field("logger", levels.logger())
                .field("configured", levels.configured())
                .field("effective", levels.effective());
    }
}
