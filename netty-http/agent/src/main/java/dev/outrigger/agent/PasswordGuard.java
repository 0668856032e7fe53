package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.http.Handler;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Asks for the password of jmx_exporter's file by Basic authentication (RFC 7617). Safe for any thread.
 *
 * <p>It is not an authenticator of the sidecar. That would run on the event loop, also for probes, and would open every route that reads.
 */
final class PasswordGuard {

    private static final String BASIC = "Basic ";

    private final Supplier<Account> current;
    private final Problem refusal;

    /** A user and the verifier of the password, which remembers its results. */
    record Account(String userPrefix, PasswordHashVerifier verifier) {

        static Account of(ExporterPassword password) {
            return new Account(password.username() + ":", new PasswordHashVerifier(password.isRight()));
        }
    }

    /** @param tokens whether the sidecar has tokens, which are accepted too */
    PasswordGuard(Supplier<Account> current, boolean tokens) {
        this.current = current;
        Problem basic = Problem.of(
                        401,
                        "Send the user name and password of the exporter's file with Basic authentication"
                                + (tokens ? ", or a valid token." : "."))
                .withHeader("WWW-Authenticate", "Basic realm=\"outrigger\", charset=\"UTF-8\"");
        this.refusal = tokens ? basic.withHeader("WWW-Authenticate", "Bearer realm=\"outrigger\"") : basic;
    }

    /** Returns a route that needs the password or a token. The route must not be one of the event loop. */
    Route protect(Route route) {
        return new Route(
                route.method(),
                route.path(),
                route.access(),
                route.lane(),
                route.summary(),
                route.operation().error(401, "The password of Basic authentication is missing or wrong."),
                request -> handle(request, route.handler()));
    }

    private Response handle(Request request, Handler handler) throws Exception {
        if (request.principal().isPresent()) {
            return handler.handle(request);
        }
        Account account = current.get();
        String password = password(request, account.userPrefix).orElseThrow(refusal::asException);
        CompletableFuture<Boolean> check = account.verifier.check(request.clientAddress(), password);
        return Response.async(check.thenApply(right -> answer(right, request, handler)), () -> check.cancel(false));
    }

    /** Returns the password if the request has one for the right user. */
    private static Optional<String> password(Request request, String userPrefix) {
        List<String> headers = request.headers("Authorization");
        if (headers.size() != 1 || !headers.get(0).regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return Optional.empty();
        }
        try {
            String base64 = headers.get(0).substring(BASIC.length()).strip();
            return Optional.of(new String(Base64.getDecoder().decode(base64), UTF_8))
                    .filter(credentials -> credentials.startsWith(userPrefix))
                    .map(credentials -> credentials.substring(userPrefix.length()));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private Response answer(boolean right, Request request, Handler handler) {
        try {
            return right ? handler.handle(request) : refusal.toResponse(request.requestId());
        } catch (Exception e) { // The server unwraps it, and answers as if the handler had thrown.
            throw new CompletionException(e);
        }
    }
}
