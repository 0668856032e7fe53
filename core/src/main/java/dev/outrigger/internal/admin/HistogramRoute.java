package dev.outrigger.internal.admin;

import static dev.outrigger.internal.runtime.LogText.onOneLine;

import dev.outrigger.http.Handler;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.AcceptMatch;
import dev.outrigger.internal.http.QualityValue;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.OptionalRoute;
import java.util.List;
import javax.management.JMException;

/**
 * Serves {@code POST /admin/histogram}, for authorised writers: the classes that fill the heap, the largest first. As a table, or
 * as JSON for a client that prefers it.
 *
 * <pre>
 *   61203448 bytes in 98113 live objects of 1450 classes. The largest 100:
 *
 *           bytes   instances  class
 *        56310112       24205  byte[]
 * </pre>
 */
final class HistogramRoute implements Handler {

    static final int DEFAULT_CLASSES = 100;
    static final int MAX_CLASSES = 10_000;

    private static final int BYTES_WIDTH = 13;
    private static final int INSTANCES_WIDTH = 12;

    private final ProfilingPermit permit;

    private HistogramRoute(ProfilingPermit permit) {
        this.permit = permit;
    }

    static Route of(ProfilingPermit permit) {
        return OptionalRoute.ADMIN_HISTOGRAM
                .draft()
                .describedBy(HistogramRoute::operation)
                .handledBy(new HistogramRoute(permit));
    }

    private static Operation operation() {
        String description = "The classes whose live objects have the most bytes, the largest first.";
        JsonSchema entry = JsonSchema.object()
                .field("name", JsonSchema.string(), "The class, such as java.lang.String or byte[].")
                .field("instances", JsonSchema.integer())
                .field("bytes", JsonSchema.integer(), "The size of the objects, without those that they refer to.");
        return Operation.of("diagnostics")
                .details("Pauses the process while it collects the garbage and counts the other objects, which can take"
                        + " seconds in a large heap. Probes get no answer during the pause. The response has no content"
                        + " of any object. It is a table, unless the header Accept asks for JSON.")
                .query(
                        "limit",
                        JsonSchema.integer(1, MAX_CLASSES),
                        "How many classes to list. Default: " + DEFAULT_CLASSES + ".")
                .responses(200, description, Response.TEXT, JsonSchema.string())
                .responses(
                        200,
                        description,
                        Response.JSON,
                        JsonSchema.object()
                                .field("total_bytes", JsonSchema.integer(), "Includes the classes that are not listed.")
                                .field("total_instances", JsonSchema.integer())
                                .field("total_classes", JsonSchema.integer())
                                .field("classes", JsonSchema.listOf(entry))
                                .named("ClassHistogram"))
                .error(400, "The limit is out of range.")
                .error(409, "A recording or another histogram is being made.")
                .error(501, "The JVM is not HotSpot, lacks a module, or has a security manager that forbids it.")
                .error(503, "The heap has no room for the result.");
    }

    @Override
    public Response handle(Request request) throws JMException {
        int limit = request.query().number("limit", 1, MAX_CLASSES).orElse(DEFAULT_CLASSES);
        permit.acquire();
        try {
            ClassHistogram histogram = ClassHistogram.take(limit);
            return prefersJson(request) ? Response.json(200, json(histogram)) : Response.text(200, text(histogram));
        } catch (OutOfMemoryError e) {
            throw Problem.of(
                            503,
                            "The heap is too full to list its classes. Try again, or restart the node and ask while the heap grows.")
                    .asException();
        } finally {
            permit.release();
        }
    }

    private static boolean prefersJson(Request request) {
        List<QualityValue> ranges = QualityValue.parse(String.join(",", request.headers("Accept")));
        return AcceptMatch.of(ranges, Response.JSON).isPreferredOver(AcceptMatch.of(ranges, "text/plain"));
    }

    private static byte[] json(ClassHistogram histogram) {
        return JsonWriter.object(json -> json.field("total_bytes", histogram.bytes())
                .field("total_instances", histogram.instances())
                .field("total_classes", histogram.classes())
                .objects("classes", histogram.largest(), HistogramRoute::write));
    }

    private static void write(JsonWriter fields, ClassHistogram.Entry entry) {
        fields.field("name", entry.name()).field("instances", entry.instances()).field("bytes", entry.bytes());
    }

    static String text(ClassHistogram histogram) {
        StringBuilder text = new StringBuilder(histogram.bytes() + " bytes in " + histogram.instances()
                + " live objects of " + histogram.classes() + " classes. The largest "
                + histogram.largest().size() + ":\n\n");
        text.append(row("bytes", "instances", "class"));
        histogram.largest().forEach(entry -> text.append(row(entry.bytes(), entry.instances(), entry.name())));
        return text.toString();
    }

    private static String row(Object bytes, Object instances, String name) {
        return alignRight(bytes.toString(), BYTES_WIDTH) + alignRight(instances.toString(), INSTANCES_WIDTH) + "  "
                + onOneLine(name) + "\n";
    }

    private static String alignRight(String cell, int width) {
        return " ".repeat(Math.max(1, width - cell.length())) + cell;
    }
}
