package dev.outrigger.internal.admin;

import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.JsonBody;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Principal;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.GateReport;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.AuditLog;
import dev.outrigger.ops.OptionalRoute;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Serves {@code /admin/maintenance}: POST with {@code {"reason":"new disk"}} marks the node as not ready, DELETE ends that, and GET
 * changes nothing. Each responds with what the probes show:
 *
 * <pre>
 *   {"maintenance":true,"reason":"new disk","ready":false,"not_ready_reasons":["gate:maintenance"]}
 * </pre>
 *
 * <p>The only state is a gate. Safe for use by any thread: changes hold the lock of this object until they have their response.
 */
public final class MaintenanceRoutes {

    static final int MAX_REASON_LENGTH = 200;
    private static final int RETRY_SECONDS = 5;

    private static final JsonSchema SCHEMA = JsonSchema.object()
            .field("maintenance", JsonSchema.bool())
            .field(
                    "reason",
                    JsonSchema.string().nullable(),
                    "The reason that the operator has given. Null outside maintenance, and for a caller without read"
                            + " permission.")
            .field("ready", JsonSchema.bool(), "Whether /ready returns 200.")
            .field(
                    "not_ready_reasons",
                    JsonSchema.listOf(JsonSchema.string()),
                    "The reasons that /ready gives, such as gate:maintenance.")
            .named("Maintenance");

    private static final Operation BEGIN = operation(
                    "The node is in maintenance, and the probes show it. Clients that connect directly are not affected.")
            .details("A second request only replaces the reason.")
            .requestBody(JsonSchema.object()
                    .field(
                            "reason",
                            JsonSchema.string().length(1, MAX_REASON_LENGTH),
                            "Why the node is taken out of traffic, in one line."))
            .error(400, "The body is malformed, or the reason is missing, blank, too long or not one line of text.")
            .error(503, "The node drains, or the probes do not show the change yet.");

    private static final Operation END = operation(
                    "The node is not in maintenance. It may be unready for other reasons.")
            .details("One request ends the maintenance, even if several operators have begun it.")
            .error(503, "The probes do not show the change yet.");

    private final ReadinessGate gate;
    private final Supplier<HealthReport> probes;
    private final AuditLog audit;

    private MaintenanceRoutes(ReadinessGate gate, Supplier<HealthReport> probes, AuditLog audit) {
        this.gate = gate;
        this.probes = probes;
        this.audit = audit;
    }

    private static Operation operation(String description) {
        return Operation.of("status").responses(200, description, Response.JSON, SCHEMA);
    }

    /** Returns the gate, to be registered as a gate of the library. It starts open, so that {@code /startup} never waits for it. */
    public static ReadinessGate newGate() {
        return ReadinessGate.opened(GateReport.MAINTENANCE);
    }

    /**
     * Returns the routes.
     *
     * @param gate from {@link #newGate()}
     * @param probes returns the report that the probes show; must not block
     */
    public static List<Route> of(ReadinessGate gate, Supplier<HealthReport> probes, AuditLog audit) {
        MaintenanceRoutes routes = new MaintenanceRoutes(gate, probes, audit);
        Route.Builder begin = OptionalRoute.ADMIN_MAINTENANCE.draft();
        String path = begin.path().toString();
        return List.of(
                Route.get(path)
                        .lane(Lane.LOOP)
                        .summary("Is this node in maintenance, and why?")
                        .describedBy(operation("Whether the node is in maintenance."))
                        .handledBy(request -> response(request, probes.get())),
                begin.describedBy(BEGIN).handledBy(routes::begin),
                Route.writing(Method.DELETE, path)
                        .summary("Ends the maintenance of this node")
                        .describedBy(END)
                        .handledBy(routes::end));
    }

    private synchronized Response begin(Request request) {
        String reason = reason(request);
        if (probes.get().isDraining()) { // The maintenance would be lost in the restart, but the caller relies on it.
            throw Problem.busy(
                            "The node is draining, and a maintenance would end with its process. Send the request again after the restart.",
                            RETRY_SECONDS)
                    .asException();
        }
        gate.close(reason);
        audit.log("maintenance", "begun", "by " + caller(request) + ": " + reason);
        return confirm(request, Optional.of(reason));
    }

    private static String reason(Request request) {
        String reason = JsonBody.read(request, body -> body.string("reason")).strip();
        int length = reason.codePointCount(0, reason.length());
        if (length == 0 || length > MAX_REASON_LENGTH) {
            throw Problem.badRequest("reason: " + (length == 0 ? "blank" : length + " characters") + " (expected: 1 to "
                            + MAX_REASON_LENGTH + " characters)")
                    .asException();
        }
        if (reason.chars().anyMatch(Character::isISOControl)) {
            throw Problem.badRequest("reason: has a control character (expected: one line of text)")
                    .asException();
        }
        return reason;
    }

    private synchronized Response end(Request request) {
        if (!gate.isOpen()) {
            gate.open();
            audit.log("maintenance", "done", "by " + caller(request));
        }
        return confirm(request, Optional.empty());
    }

    private static String caller(Request request) {
        return request.principal().map(Principal::name).orElse("an anonymous caller");
    }

    /** Checks that the probes show the change. A gate publishes it at once; if that fails, as for lack of memory, the monitor retries later. */
    private Response confirm(Request request, Optional<String> reason) {
        HealthReport report = probes.get();
        if (!report.maintenanceReason().equals(reason)) {
            throw Problem.busy("The probes do not show the change yet. Send the request again.", RETRY_SECONDS)
                    .asException();
        }
        return response(request, report);
    }

    private static Response response(Request request, HealthReport report) {
        Optional<String> reason = report.maintenanceReason();
        return Response.json(
                200,
                JsonWriter.object(json -> json.field("maintenance", reason.isPresent())
                        .field("reason", request.canSeeDetails() ? reason.orElse(null) : null)
                        .field("ready", report.isReady())
                        .strings("not_ready_reasons", report.reasons())));
    }
}
