package dev.outrigger.internal.admin;

import dev.outrigger.http.Handler;
import dev.outrigger.http.JsonBody;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.AcceptMatch;
import dev.outrigger.internal.http.QualityValue;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.OptionalRoute;
import java.io.IOException;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Executor;

/**
 * Serves {@code POST /admin/jfr} with {@code {"seconds":10}}, for authorised writers: records the process with Java's
 * Flight Recorder for 1 to 300 s, responds with the recording, and keeps no copy. The recording contains neither the
 * environment nor system properties, command lines or the messages of exceptions.
 *
 * <p>With {@code "gc_roots":true}, the old objects of the recording have their allocation stacks and their paths to GC roots.
 * A client that prefers {@code text/plain} then gets the {@link LeakReport} instead of the recording.
 *
 * <p>Only one recording exists at a time, until its response has been sent; further requests get 409. The response is
 * 501 if the module {@code jdk.jfr} is missing. A recording blocks no thread, and stops when the client disconnects.
 */
final class RecordingRoute implements Handler {

    static final long MAX_SECONDS = 300;

    private final Executor lane;
    private final EventLoopScheduler loop;

    /** Held from the start of a recording until its file is deleted. */
    private final ProfilingPermit permit;

    private record Options(long seconds, boolean gcRoots) {}

    private RecordingRoute(Executor lane, EventLoopScheduler loop, ProfilingPermit permit) {
        this.lane = lane;
        this.loop = loop;
        this.permit = permit;
    }

    /**
     * Returns the route.
     *
     * @param lane starts and stops recordings, which may take some time
     * @param loop runs the timer that ends a recording
     */
    static Route of(Executor lane, EventLoopScheduler loop, ProfilingPermit permit) {
        return OptionalRoute.ADMIN_JFR
                .draft()
                .describedBy(RecordingRoute::operation)
                .handledBy(new RecordingRoute(lane, loop, permit));
    }

    private static Operation operation() {
        String description = "The recording, sent when the requested time has passed. With gc_roots and the header"
                + " 'Accept: text/plain', a summary of its old objects instead.";
        return Operation.of("diagnostics")
                .details("The recording is limited to " + (FlightRecording.MAX_BYTES >> 20)
                        + " MiB. It omits environment variables, system properties, command lines and the messages of"
                        + " exceptions, because they often contain secrets. With gc_roots, its end pauses the process"
                        + " for a full garbage collection and a search of up to "
                        + FlightRecording.MAX_SEARCH_SECONDS + " seconds. Probes get no answer during the pause.")
                .requestBody(
                        JsonSchema.object()
                                .field("seconds", JsonSchema.integer(1, MAX_SECONDS), "How long to record.")
                                .optional(
                                        "gc_roots",
                                        JsonSchema.bool(),
                                        "Whether to record where the old objects were allocated, and what holds them. Only"
                                                + " objects that are allocated during the recording are sampled. Default: false."))
                .responses(200, description, RunningRecording.MEDIA_TYPE, JsonSchema.bytes())
                .responses(200, description, Response.TEXT, JsonSchema.string())
                .error(400, "The body is malformed, or seconds is missing or out of range.")
                .error(
                        409,
                        "Another recording or a class histogram is being made, or a recording of the host includes the environment, the command line or exceptions.")
                .error(
                        501,
                        "The JVM lacks the module jdk.jfr, has a security manager that forbids recordings, or uses Shenandoah and gc_roots is true.")
                .error(503, "The heap has less than " + (FlightRecording.MIN_FREE_HEAP_BYTES >> 20) + " MiB free.");
    }

    static ProblemException unavailable() {
        return Problem.of(501, "This Java has no Flight Recorder (module jdk.jfr). Run the node on a Java that has it.")
                .asException();
    }

    @Override
    public Response handle(Request request) throws Exception {
        Options options = JsonBody.read(
                request,
                body -> new Options(
                        seconds(body), body.optionalBoolean("gc_roots").orElse(false)));
        if (ModuleLayer.boot().findModule("jdk.jfr").isEmpty()) {
            throw unavailable();
        }
        boolean asText = options.gcRoots && prefersText(request);
        request.notes().operation("record " + options.seconds + " s" + (options.gcRoots ? " with GC roots" : ""));
        permit.acquire();
        try {
            RunningRecording running = new RunningRecording(start(options.gcRoots), asText, lane, permit::release);
            EventLoopScheduler.Timer end = loop.schedule(running::end, Duration.ofSeconds(options.seconds));
            return Response.async(running.response(), () -> {
                end.cancel();
                running.abort();
            });
        } catch (Exception | Error e) { // After an OutOfMemoryError, the operator needs the histogram most.
            permit.release();
            throw e;
        }
    }

    private static boolean prefersText(Request request) {
        List<QualityValue> ranges = QualityValue.parse(String.join(",", request.headers("Accept")));
        return AcceptMatch.of(ranges, "text/plain")
                .isPreferredOver(AcceptMatch.of(ranges, RunningRecording.MEDIA_TYPE));
    }

    private static FlightRecording start(boolean gcRoots) throws IOException, ParseException {
        try {
            return FlightRecording.start(gcRoots);
        } catch (SecurityException e) {
            throw Problem.of(
                            501,
                            "The security manager forbids recordings. Grant Outrigger's jars FlightRecorderPermission"
                                    + " \"accessFlightRecorder\", and access to the temporary directory.")
                    .asException();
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
