package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Method;
import dev.outrigger.http.Principal;
import dev.outrigger.http.Problem;
import dev.outrigger.http.RequestNotes;
import dev.outrigger.internal.http.AccessEvent;
import dev.outrigger.internal.http.AuditEvent;
import dev.outrigger.internal.http.CallerInfo;
import dev.outrigger.internal.http.ClientStats;
import dev.outrigger.internal.http.ClientTable;
import dev.outrigger.internal.http.LogSubject;
import dev.outrigger.internal.http.Outcome;
import dev.outrigger.internal.http.PathRoutes;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.http.TraceParent;
import dev.outrigger.internal.metrics.RequestMetrics;
import dev.outrigger.netty.internal.http1.RemotePeer;
import dev.outrigger.netty.internal.http1.RequestHead;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Records requests in the metrics, the client statistics, the access log and the audit log. It never blocks, and allocates no
 * object for a probe that is not logged. Confined to the event loop, except for {@link #audit}.
 */
public final class RequestRecorder {

    private static final byte[] NO_USER_AGENT = new byte[0];

    private final @Nullable ClientTable clients;
    private final PathMetrics unmatched;
    private final CachedClock clock;
    private final InstantSource wallClock;

    /**
     * @param clients the statistics of clients, with routes in the order of {@link #templates}; empty if they are disabled
     * @param metrics counts the requests that match no route
     * @param clock the clock of the event loop
     * @param wallClock the clock for audit events, which need milliseconds
     */
    public RequestRecorder(
            Optional<ClientTable> clients, RequestMetrics metrics, CachedClock clock, InstantSource wallClock) {
        this.clients = clients.orElse(null);
        this.unmatched = new PathMetrics(PathMetrics.UNMATCHED, 0, metrics.meter(PathMetrics.UNMATCHED));
        this.clock = clock;
        this.wallClock = wallClock;
    }

    /** Returns the templates of a table's paths, by their {@linkplain PathMetrics#index() index}. */
    public static List<String> templates(RouteTable table) {
        List<String> templates = new ArrayList<>();
        templates.add(PathMetrics.UNMATCHED);
        for (PathRoutes path : table.paths()) {
            templates.add(path.path().toString());
        }
        return templates;
    }

    /** Returns the metrics of requests that match no path. */
    PathMetrics unmatched() {
        return unmatched;
    }

    /**
     * Records a request that has ended.
     *
     * @param last the client of the previous request on the same connection, if known
     * @return the client of this request; null if client statistics are disabled
     */
    @Nullable
    ClientStats recordRequest(HttpExchange exchange, RequestHead head, Outcome outcome, @Nullable ClientStats last) {
        PathMetrics route = exchange.meteredRoute();
        long nanos = clock.exactNanos() - exchange.startNanos();
        int status = exchange.status();
        if (status > 0 && outcome == Outcome.of(status)) {
            route.meter().record(exchange.method().ordinal(), status, nanos);
        }
        RequestNotes notes = head.notesOrNull();
        boolean probe = exchange.isRoutine(outcome) || (notes != null && notes.isPeriodic());
        if (AccessEvent.isEnabled(probe, outcome, status)) {
            new AccessEvent(
                            probe,
                            caller(head),
                            exchange.method().label(),
                            route.template(),
                            subject(notes),
                            status > 0 ? OptionalInt.of(status) : OptionalInt.empty(),
                            outcome,
                            nanos,
                            exchange.responseBytes(),
                            exchange.refusal())
                    .log();
        }
        ClientTable table = clients;
        if (table == null) {
            return null;
        }
        ClientStats client = findClient(table, head, last);
        client.record(route.index(), outcome != Outcome.OK, exchange.responseBytes(), nanos, clock.millis());
        return client;
    }

    private static ClientStats findClient(ClientTable table, RequestHead head, @Nullable ClientStats last) {
        Optional<Principal> principal = head.principal();
        int agent = head.indexOf("User-Agent");
        return table.find(
                last,
                head.clientName(),
                head.bytes(),
                agent < 0 ? 0 : head.valueStart(agent),
                agent < 0 ? 0 : head.valueEnd(agent),
                principal.isPresent() ? principal.get().name() : null);
    }

    /** Records a connection that was refused because of its address. */
    void recordRejectedConnection(RemotePeer peer, String requestId, Problem problem, long startNanos, long bytes) {
        int status = problem.status();
        long nanos = clock.exactNanos() - startNanos;
        Outcome outcome = Outcome.of(status);
        unmatched.meter().record(Method.UNKNOWN.ordinal(), status, nanos);
        if (AccessEvent.isEnabled(false, outcome, status)) {
            new AccessEvent(
                            false,
                            new CallerInfo(requestId, Optional.empty(), peer.toString(), Optional.empty()),
                            Method.UNKNOWN.label(),
                            PathMetrics.UNMATCHED,
                            LogSubject.UNKNOWN,
                            OptionalInt.of(status),
                            outcome,
                            nanos,
                            bytes,
                            Optional.of(problem.error()))
                    .log();
        }
        ClientTable table = clients;
        if (table != null) {
            table.find(null, peer.toString(), NO_USER_AGENT, 0, 0, null)
                    .record(unmatched.index(), true, bytes, nanos, clock.millis());
        }
    }

    /**
     * Logs an event of a request that writes. Safe for any thread that owns the head.
     *
     * @return completes when the audit log has accepted the event
     */
    CompletionStage<@Nullable Void> audit(
            AuditEvent.Phase phase, RequestHead head, String template, OptionalInt status) {
        return new AuditEvent(
                        phase,
                        wallClock.instant(),
                        caller(head),
                        head.method().name(),
                        template,
                        head.path(),
                        subject(head.notesOrNull()),
                        status)
                .log();
    }

    private static CallerInfo caller(RequestHead head) {
        List<String> traceParents = head.headers("traceparent");
        return new CallerInfo(
                head.requestId(),
                traceParents.size() == 1 ? TraceParent.parse(traceParents.get(0)) : Optional.empty(),
                head.clientName(),
                head.principal().map(Principal::name));
    }

    private static LogSubject subject(@Nullable RequestNotes notes) {
        return notes == null
                ? LogSubject.UNKNOWN
                : new LogSubject(notes.table(), notes.operation(), notes.backend(), notes.cache(), notes.rows());
    }
}
