package dev.outrigger.netty;

import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.CheckOptions.readiness;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Method;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

final class OpsSidecarBuilderTest {

    private final OpsSidecarBuilder builder = OpsSidecar.builder("node-1").listen("127.0.0.1", 0);

    @Test
    void anInvalidArgumentIsRejectedAtOnce() {
        assertRejected(() -> OpsSidecar.builder(""), "node id: '' (expected: 1 to 128 visible ASCII characters)");
        assertRejected(() -> OpsSidecar.builder("a b"), "node id: 'a b' (expected: 1 to 128 visible ASCII characters)");
        assertRejected(() -> builder.listen("127.0.0.1", 65_536), "port: 65536 (expected: 0 to 65535)");
        assertRejected(() -> builder.listen("127.0.0.1", -1), "port: -1 (expected: 0 to 65535)");
        assertRejected(() -> builder.drainDelay(Duration.ofSeconds(-1)), "drain delay: PT-1S (expected: >= 0)");
        assertRejected(
                () -> builder.anonymous("metrics"), "path: 'metrics' (expected: /literal or /{parameter} segments)");
        assertRejected(() -> builder.charts("a b"), "charts: 'a b' (expected: the name of a metric)");
        assertRejected(() -> builder.charts("a", "b", "c", "d", "e", "f", "g"), "charts: 7 (expected: <= 6)");
        assertRejected(() -> readiness().interval(Duration.ofSeconds(-5)), "interval: -5s (expected: > 0)");
    }

    @Test
    void aLivenessCheckThatLooksBeyondTheProcessIsRefused() {
        assertRejected(
                () -> liveness().scope(CheckScope.CLUSTER),
                "scope: cluster (expected: local, since a restart repairs only this process)");
    }

    @Test
    void aNameThatIsTakenIsRefused() {
        builder.check("disk", readiness(), HealthResult::healthy);
        assertThatThrownBy(() -> builder.check("disk", readiness(), HealthResult::healthy))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("disk");
        builder.gate(ReadinessGate.opened("recovery"));
        assertThatThrownBy(() -> builder.gate(ReadinessGate.opened("recovery")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("recovery");
    }

    @Test
    void aRouteThatIsThereAlreadyIsRefused() {
        builder.route(Route.get("/ready").handledBy(request -> Response.empty(204)));
        assertRejected(
                builder::start,
                "The node has two routes for GET /ready, of which one may be Outrigger's. Give yours another path.");
    }

    @Test
    void anAnonymousPathThatNoRouteHasIsRefused() {
        builder.anonymous("/cluster/members");
        assertRejected(builder::start, "anonymous: /cluster/members (expected: the path of a route)");
    }

    @Test
    void protectedProbesWithoutAuthenticationAreAWarning() {
        try (LogCapture log = LogCapture.of("outrigger.sidecar", Level.WARN)) {
            builder.protectProbes().drainDelay(Duration.ZERO).start().close();
            assertThat(log.lines()).anyMatch(line -> line.contains("protectProbes() has no effect without auth()"));
        }
    }

    @Test
    void writeRoutesNeedProtection() {
        Route write = Route.writing(Method.POST, "/compact").handledBy(request -> Response.empty(204));
        assertRejected(
                () -> builder.route(write).listen("0.0.0.0", 0).start(),
                "The sidecar does not listen on 0.0.0.0:0, since other machines could call its routes"
                        + " that write without authentication. Set token-file or auth(...), or use a loopback"
                        + " address. With insecureWrites(), everybody who reaches the port can call them.");
        builder.auth(BearerAuth.of("ops", "secret", Permission.WRITE)).start().close(Duration.ZERO);
        OpsSidecar.builder("node-1")
                .listen("0.0.0.0", 0)
                .route(write)
                .insecureWrites()
                .start()
                .close(Duration.ZERO);
    }

    @Test
    void aPortInUseIsATypedErrorThatNamesTheAddressAndLeavesNothingBehind() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThatThrownBy(() ->
                            builder.listen("127.0.0.1", taken.getLocalPort()).start())
                    .isInstanceOf(SidecarStartException.class)
                    .hasMessageContaining("The sidecar cannot listen on 127.0.0.1:" + taken.getLocalPort())
                    .hasMessageContainingAll("the port is in use", "OUTRIGGER_PORT");
        }
    }

    private static void assertRejected(ThrowingCallable call, String message) {
        assertThatThrownBy(call).isInstanceOf(IllegalArgumentException.class).hasMessage(message);
    }
}
