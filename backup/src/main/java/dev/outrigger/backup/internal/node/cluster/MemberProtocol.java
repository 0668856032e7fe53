package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.text.Excerpt;
import java.util.Optional;

/**
 * The version of all that members send each other for backups. Each request and each answer has it in a header, and members work together only
 * if it is the same. So no other code needs to know what another release sends. Stateless.
 */
public final class MemberProtocol {

    public static final String HEADER = "Outrigger-Member-Protocol";

    /** Raise it with each change of a request or an answer that a member with the present version would misread. */
    public static final String VERSION = "1";

    private static final int MAX_CHARS_SHOWN = 20;

    private MemberProtocol() {}

    /**
     * Returns a route that refuses another version, and tells its own to a member. Members also call some routes of operators, so a request
     * without a version is refused only at the {@link ShardBackupRoutes}.
     */
    static Route serve(Route route) {
        boolean required = ShardBackupRoutes.has(route);
        return new Route(
                route.method(),
                route.path(),
                route.access(),
                route.lane(),
                route.summary(),
                route.operation(),
                request -> handle(request, required, route.handler()));
    }

    private static Response handle(Request request, boolean required, Handler handler) throws Exception {
        Optional<String> version = request.header(HEADER);
        if (version.isEmpty() && !required) {
            return handler.handle(request);
        }
        try {
            Optional<String> refusal = refusal("The request", version);
            if (refusal.isPresent()) {
                throw Problem.of(409, refusal.get()).asException();
            }
            Response response = handler.handle(request);
            return response instanceof CompleteResponse complete ? complete.withHeader(HEADER, VERSION) : response;
        } catch (ProblemException e) {
            throw e.problem().withHeader(HEADER, VERSION).asException();
        }
    }

    /**
     * Returns the answer of another member, if it can be trusted. An error may lack the version, since it may be that of a proxy, or of a sidecar
     * that has not admitted the request. That does not hold for 400, since a member with this version would have understood the request.
     */
    static PeerClient.Response trusted(PeerClient.Response answer) throws PeerException.OtherVersion {
        boolean needsVersion = answer.status() / 100 == 2 || answer.status() == 400;
        if (needsVersion || answer.version().isPresent()) {
            Optional<String> refusal = refusal("Its answer", answer.version());
            if (refusal.isPresent()) {
                throw new PeerException.OtherVersion(refusal.get());
            }
        }
        return answer;
    }

    private static Optional<String> refusal(String subject, Optional<String> version) {
        if (version.equals(Optional.of(VERSION))) {
            return Optional.empty();
        }
        String found = version.map(other -> "version " + Excerpt.of(other, MAX_CHARS_SHOWN))
                .orElse("no version");
        return Optional.of(subject + " has " + found + " of the protocol between members, instead of version " + VERSION
                + ". Backups wait until all members run the same version of Outrigger, so complete the upgrade."
                + (version.isEmpty() ? " If it is complete, let proxies pass the header " + HEADER + "." : ""));
    }
}
