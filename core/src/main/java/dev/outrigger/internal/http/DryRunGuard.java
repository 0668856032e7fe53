package dev.outrigger.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.http.Handler;
import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.text.EditDistance;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Refuses a request for a dry run at a route that would write all the same. Immutable. */
public final class DryRunGuard implements Handler {

    /** The name of the query parameter and of the field. */
    public static final String DRY_RUN = "dry_run";

    private final Handler handler;

    private DryRunGuard(Handler handler) {
        this.handler = handler;
    }

    /** Guards each route that writes and describes no dry run. Only for routes of the library: those of a host need no description. */
    public static List<Route> protect(List<Route> routes) {
        List<Route> guarded = new ArrayList<>();
        for (Route route : routes) {
            guarded.add(route.method().isSafe() || hasDryRun(route) ? route : protect(route));
        }
        return guarded;
    }

    private static boolean hasDryRun(Route route) {
        return route.operation().parameters().stream()
                .anyMatch(parameter -> parameter.name().equals(DRY_RUN));
    }

    private static Route protect(Route route) {
        noFields(); // Initialises the parser while there is memory. A sidecar that only reads does not need it.
        return new Route(
                route.method(),
                route.path(),
                route.access(),
                route.lane(),
                route.summary(),
                route.operation().error(400, "The request asks for a dry run, which this route does not have."),
                new DryRunGuard(route.handler()));
    }

    @Override
    public Response handle(Request request) throws Exception {
        JsonObject fields = fields(request);
        Set<String> names = new LinkedHashSet<>(request.query().names());
        names.addAll(fields.names());
        for (String name : names) {
            if (EditDistance.resembles(name, DRY_RUN)
                    && !values(request, fields, name).stream().allMatch(value -> TypedValues.is(value, "false"))) {
                throw Problem.badRequest("This route has no dry run, so nothing was done. Send the request without "
                                + name + " only if you want it carried out.")
                        .asException();
            }
        }
        return handler.handle(request);
    }

    /**
     * Returns the fields of a body, whatever its media type; none if it is no JSON object. A route without a body must not carry out what
     * {@code curl -d} asks it to try.
     *
     * @throws ProblemException with 400 if the body is no JSON object, but mentions a dry run
     */
    public static JsonObject fields(Request request) {
        byte[] body = request.body();
        try {
            return body.length == 0 ? noFields() : JsonReader.object(body);
        } catch (JsonFormatException e) {
            if (EditDistance.letters(new String(body, UTF_8)).contains("dryrun")) {
                throw Problem.badRequest("The body seems to ask for a dry run, so nothing was done."
                                + " Cannot read the body as " + e.getMessage() + ". Send one valid JSON object.")
                        .asException();
            }
            return noFields();
        }
    }

    private static JsonObject noFields() {
        return JsonReader.object("{}".getBytes(UTF_8));
    }

    /** Returns all values of a name in the query and in the body. A field that is neither a text nor a truth value is an empty text. */
    public static List<String> values(Request request, JsonObject fields, String name) {
        List<String> values = new ArrayList<>(request.query().all(name));
        if (fields.has(name)) {
            values.add(text(fields, name));
        }
        return values;
    }

    private static String text(JsonObject fields, String name) {
        try {
            return fields.optionalBoolean(name).orElseThrow().toString();
        } catch (JsonFormatException noTruthValue) {
            try {
                return fields.string(name);
            } catch (JsonFormatException noText) {
                return "";
            }
        }
    }
}
