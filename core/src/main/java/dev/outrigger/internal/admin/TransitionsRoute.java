package dev.outrigger.internal.admin;

import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.Transition;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.OptionalRoute;
import java.util.List;

/**
 * Serves {@code GET /admin/transitions}, for authorised readers: the last status changes, oldest first.
 *
 * <pre>
 *   {"transitions":[{"time":"…","subject":"check:disk","from":"healthy","to":"hung","reason":"…","stack":[…]}]}
 * </pre>
 */
public final class TransitionsRoute {

    private static final JsonSchema TRANSITION = JsonSchema.object()
            .field("time", JsonSchema.time())
            .field("subject", JsonSchema.string(), "What has changed: lifecycle, health, ready, traffic or check:NAME.")
            .field("from", JsonSchema.string(), "The state before the change.")
            .field("to", JsonSchema.string(), "The state after the change.")
            .field(
                    "reason",
                    JsonSchema.string().nullable(),
                    "The cause of the change. Null if there is none to report.")
            .field(
                    "stack",
                    JsonSchema.listOf(JsonSchema.string()),
                    "The stack trace of a hung check. It is empty for other changes.")
            .named("Transition");

    private static final Operation OPERATION = Operation.of("diagnostics")
            .responses(
                    200,
                    "The last " + HealthMonitor.MAX_TRANSITIONS + " changes of health, oldest first.",
                    Response.JSON,
                    JsonSchema.object()
                            .field("transitions", JsonSchema.listOf(TRANSITION))
                            .named("Transitions"));

    private TransitionsRoute() {}

    public static Route of(HealthMonitor monitor) {
        return OptionalRoute.ADMIN_TRANSITIONS.draft().describedBy(OPERATION).handledBy(request -> {
            request.notes().periodic(); // The status page asks.
            return respond(request.canSeeExceptions() ? monitor.transitions() : monitor.redactedTransitions());
        });
    }

    private static Response respond(List<Transition> transitions) {
        return Response.json(
                200, JsonWriter.object(json -> json.objects("transitions", transitions, TransitionsRoute::write)));
    }

    private static void write(JsonWriter fields, Transition transition) {
        fields.field("time", transition.time())
                .field("subject", transition.subject())
                .field("from", transition.from())
                .field("to", transition.to())
                .field("reason", transition.reason().isEmpty() ? null : transition.reason())
                .strings("stack", transition.stack());
    }
}
