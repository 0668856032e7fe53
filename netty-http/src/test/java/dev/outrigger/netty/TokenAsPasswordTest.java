package dev.outrigger.netty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.Method;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Principal;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.testing.LogCapture;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A token may come as the password of Basic authentication, and then only reads. */
final class TokenAsPasswordTest {

    private static final BearerAuth TOKENS =
            BearerAuth.of("reader", "r3ad", Permission.READ).and("writer", "wr1te", Permission.WRITE);

    @Test
    void itReadsWithAnyUserName() {
        try (OpsSidecar sidecar = start(TOKENS)) {
            for (String user : List.of("prometheus", "", "writer", "team:ops", "Jürgen")) {
                assertThat(read(sidecar, basic(user + ":r3ad")).body()).isEqualTo("reader");
            }
            assertThat(read(sidecar, "bASIC  " + base64("x:wr1te")).body()).isEqualTo("writer");
        }
    }

    @Test
    void itNeverWrites() {
        try (OpsSidecar sidecar = start(TOKENS)) {
            HttpResponse<String> refusal = write(sidecar, basic("writer:wr1te"));

            assertThat(refusal.statusCode()).isEqualTo(403);
            assertThat(refusal.body()).contains("Basic authentication may only read", "Authorization: Bearer");
            assertThat(SidecarClient.get(sidecar, "/api/v1/status", "Authorization", basic("writer:wr1te"))
                            .body())
                    .contains("\"may_write\":false");
        }
    }

    @Test
    void aWrongOrMalformedOneGetsNoOfferOfBasic() {
        try (OpsSidecar sidecar = start(TOKENS)) {
            for (String wrong : List.of(
                    basic("x:wrong"),
                    basic("r3ad"),
                    basic("r3ad:"),
                    basic("x:r3ad\n"),
                    "Basic",
                    "Basic x:r3ad",
                    "Basic =")) {
                HttpResponse<String> refusal = read(sidecar, wrong);

                assertThat(refusal.statusCode()).as(wrong).isEqualTo(401);
                assertThat(refusal.headers().allValues("WWW-Authenticate"))
                        .containsExactly("Bearer realm=\"outrigger\"");
            }
        }
    }

    @Test
    void theUsersOfTheHostKeepTheirPermissionsEvenIfAPasswordIsAToken() {
        List<String> users = List.of(basic("ann:secret"), basic("bob:wr1te"));
        Authenticator ofHost = head -> head.header("Authorization")
                .filter(users::contains)
                .map(known -> new Principal("user", Permission.WRITE));
        for (Authenticator both : List.of(TOKENS.or(ofHost), ofHost.or(TOKENS))) {
            try (OpsSidecar sidecar = start(both)) {
                assertThat(users).allMatch(user -> write(sidecar, user).statusCode() == 204);
                assertThat(read(sidecar, basic("ann:r3ad")).body()).isEqualTo("reader");
                assertThat(write(sidecar, basic("ann:wr1te")).statusCode()).isEqualTo(403);
            }
        }
    }

    @Test
    void neitherPasswordNorUserNameIsLogged() {
        try (LogCapture log = LogCapture.of("outrigger", Level.TRACE);
                OpsSidecar sidecar = start(TOKENS)) {
            read(sidecar, basic("r3ad:wr1te"));
            read(sidecar, "Basic x:wr1te");
            write(sidecar, basic("r3ad:wr1te"));

            await().untilAsserted(() -> assertThat(String.join("\n", log.lines()))
                    .contains("writer", "refused POST /compact")
                    .doesNotContain("r3ad", "wr1te", base64("r3ad:wr1te")));
        }
    }

    private static OpsSidecar start(Authenticator authenticator) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .auth(authenticator)
                .route(Route.get("/who")
                        .handledBy(request -> Response.text(
                                200, request.principal().orElseThrow().name())))
                .route(Route.writing(Method.POST, "/compact").handledBy(request -> Response.empty(204)))
                .start();
    }

    private static HttpResponse<String> read(OpsSidecar sidecar, String credentials) {
        return SidecarClient.get(sidecar, "/who", "Authorization", credentials);
    }

    private static HttpResponse<String> write(OpsSidecar sidecar, String credentials) {
        return SidecarClient.send(sidecar, "POST", "/compact", "Authorization", credentials);
    }

    private static String basic(String userAndPassword) {
        return "Basic " + base64(userAndPassword);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
