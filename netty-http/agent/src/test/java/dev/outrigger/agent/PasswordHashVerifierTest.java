package dev.outrigger.agent;

import static dev.outrigger.agent.ExporterServer.basic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks of passwords against a hash that takes until the test lets it end. */
final class PasswordHashVerifierTest {

    private static final String THREAD = "outrigger-agent-password";

    private final List<String> hashed = new CopyOnWriteArrayList<>();
    private final List<String> threads = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> release = new CompletableFuture<>();
    private final PasswordHashVerifier checks = new PasswordHashVerifier(this::isRight);

    private boolean isRight(String password) {
        threads.add(Thread.currentThread().getName());
        hashed.add(password);
        release.join();
        if (password.equals("broken")) {
            throw new IllegalStateException("no such algorithm");
        }
        return password.equals("right");
    }

    @AfterEach
    void theThreadEndsWithItsWork() {
        release.complete(true);
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals(THREAD)));
    }

    @Test
    void nothingIsHashedOnceTheRightPasswordIsKnown() {
        CompletableFuture<Boolean> first = checks.check("a", "right");
        CompletableFuture<Boolean> second = checks.check("b", "right");
        release.complete(true);
        assertThat(List.of(first.join(), second.join())).containsOnly(true);
        assertThat(checks.check("c", "right")).isCompletedWithValue(true);
        assertThat(checks.check("c", "wrong")).isCompletedWithValue(false);
        assertThat(hashed).containsExactly("right");
    }

    @Test
    void aWrongPasswordIsHashedOnce() {
        release.complete(true);
        assertThat(checks.check("a", "old").join()).isFalse();
        assertThat(checks.check("a", "old")).isCompletedWithValue(false);
        assertThat(checks.check("a", "right").join()).isTrue();
        assertThat(hashed).containsExactly("old", "right");
    }

    @Test
    void aClientWithManyWrongPasswordsDelaysAnotherByOneHash() {
        for (int i = 0; i < 200; i++) {
            checks.check("a", "wrong-" + i);
        }
        CompletableFuture<Boolean> right = checks.check("b", "right");
        CompletableFuture<Boolean> last = checks.check("a", "last");
        release.complete(true);
        assertThat(right.join()).isTrue();
        assertThat(last.join()).isFalse();
        assertThat(hashed).containsExactly("wrong-0", "right");
    }

    @Test
    void aCheckThatNobodyNeedsIsNotBegunButOneThatHasBegunIsRemembered() {
        CompletableFuture<Boolean> begun = checks.check("a", "old");
        await().until(() -> !hashed.isEmpty());
        checks.check("b", "gone").cancel(false);
        begun.cancel(false);
        release.complete(true);
        assertThat(checks.check("a", "old").join()).isFalse();
        assertThat(hashed).containsExactly("old");
    }

    @Test
    void aHashThatThrowsFailsOnlyItsCheck() {
        release.complete(true);
        assertThat(checks.check("a", "broken")).failsWithin(Timeouts.WAIT);
        assertThat(checks.check("a", "right").join()).isTrue();
    }

    @Test
    void probesAreAnsweredWhileManyPasswordsWaitAndTheFirstRightOneSucceeds() throws IOException {
        PasswordGuard.Account account = PasswordGuard.Account.of(new ExporterPassword("prom", this::isRight));
        PasswordGuard guard = new PasswordGuard(() -> account, false);
        try (OpsSidecar sidecar = OpsSidecar.builder("node")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .editRoutes(new ExporterRoutes(Set.of("/metrics"), Optional.of(guard)))
                .start()) {
            List<Socket> wrong = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                wrong.add(request(sidecar, "/metrics", "prom:wrong-" + i));
                for (String path : List.of("/-/healthy", "/livez")) {
                    assertThat(ExporterServer.read(request(sidecar, path, "prom:probe"))
                                    .status())
                            .isEqualTo(200);
                }
            }
            Socket right = request(sidecar, "/metrics", "prom:right");
            release.complete(true);
            assertThat(ExporterServer.read(right).status()).isEqualTo(200);
            for (Socket socket : wrong) {
                assertThat(ExporterServer.read(socket).status()).isEqualTo(401);
            }
            assertThat(threads).containsOnly(THREAD);
            assertThat(hashed).doesNotContain("probe");
        }
    }

    private static Socket request(OpsSidecar sidecar, String path, String credentials) throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), sidecar.address().getPort());
        ExporterServer.write(socket, "GET", path, basic(credentials));
        return socket;
    }
}
