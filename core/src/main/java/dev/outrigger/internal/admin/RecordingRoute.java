package dev.outrigger.internal.admin;

import dev.outrigger.http.Handler;
import dev.outrigger.http.JsonBody;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.OptionalRoute;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Serves {@code POST /admin/jfr} with {@code {"seconds":10}}, for authorised writers: records the process with Java's
 * Flight Recorder for 1 to 300 s, responds with the recording, and keeps no copy. The recording contains neither the
 * environment nor system properties nor command lines.
 *
 * <p>Only one recording exists at a time, until its response has been sent; further requests get 409. The response is
 * 501 if the module {@code jdk.jfr} is missing. A recording blocks no thread, and stops when the client disconnects.
 */
public final class RecordingRoute implements Handler {

    static final long MAX_SECONDS = 300;

    private static final Operation OPERATION = Operation.of("diagnostics")
            .details("The recording is limited to " + (FlightRecording.MAX_BYTES >> 20)
                    + " MiB. It omits environment variables, system properties and command lines, because they"
                    + " often contain secrets.")
            .requestBody(
                    JsonSchema.object().field("seconds", JsonSchema.integer(1, MAX_SECONDS), "How long to record."))
            .responses(
                    200,
                    "The recording, sent when the requested time has passed.",
                    RunningRecording.MEDIA_TYPE,
                    JsonSchema.bytes())
            .error(400, "The body is malformed, or seconds is missing or out of range.")
            .error(
                    409,
                    "Another recording is running, or a recording of the host includes the environment or the command line.")
            .error(501, "The JVM does not have the module jdk.jfr.");

    private final Executor lane;
    private final EventLoopScheduler loop;

    /** True from the start of a recording until its file is deleted. */
    private final AtomicBoolean busy = new AtomicBoolean();

    private RecordingRoute(Executor lane, EventLoopScheduler loop) {
        this.lane = lane;
        this.loop = loop;
    }

    /**
     * Returns the route.
     *
     * @param lane starts and stops recordings, which may take some time
     * @param loop runs the timer that ends a recording
     */
    public static Route of(Executor lane, EventLoopScheduler loop) {
        return OptionalRoute.ADMIN_JFR.draft().describedBy(OPERATION).handledBy(new RecordingRoute(lane, loop));
    }

    static ProblemException unavailable() {
        return Problem.of(501, "This Java has no Flight Recorder (module jdk.jfr). Run the node on a Java that has it.")
                .asException();
    }

    @Override
    public Response handle(Request request) throws Exception {
        long seconds = JsonBody.read(request, RecordingRoute::seconds);
        if (ModuleLayer.boot().findModule("jdk.jfr").isEmpty()) {
            throw unavailable();
        }
        if (!busy.compareAndSet(false, true)) {
            throw Problem.of(409, "A recording is being made already. Try again when it has ended.")
                    .asException();
        }
        try {
            request.notes().operation("record " + seconds + " s");
            RunningRecording running = new RunningRecording(FlightRecording.start(), lane, () -> busy.set(false));
            EventLoopScheduler.Timer end = loop.schedule(running::end, Duration.ofSeconds(seconds));
            return Response.async(running.response(), () -> {
                end.cancel();
                running.abort();
            });
        } catch (Exception | LinkageError e) {
            busy.set(false);
            throw e;
        }
    }

    private static long seconds(JsonObject body) {
        long seconds = typedSeconds(body)
                .orElseThrow(() -> Problem.badRequest("seconds: missing (expected: 1 to 300)")
                        .asException());
        if (seconds < 1 || seconds > MAX_SECONDS) {
            throw Problem.badRequest("seconds: " + seconds + " (expected: 1 to 300)")
                    .asException();
        }
        return seconds;
    }

    private static OptionalLong typedSeconds(JsonObject body) {
        try {
            return body.optionalLong("seconds");
        } catch (JsonFormatException noNumber) {
            String text;
            try {
                text = body.string("seconds");
            } catch (JsonFormatException noText) {
                throw noNumber;
            }
            return OptionalLong.of(TypedValues.seconds(text, 0, Integer.MAX_VALUE)
                    .orElseThrow(() -> Problem.badRequest("seconds: no whole seconds (expected: 30, 30s or PT30S)")
                            .asException()));
        }
    }
}
