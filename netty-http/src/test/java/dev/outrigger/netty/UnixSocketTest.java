package dev.outrigger.netty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests sidecars that listen on a Unix domain socket. */
@EnabledOnOs(OS.LINUX) // The temporary directory of macOS is too long for the path of a socket.
final class UnixSocketTest {

    @TempDir
    private Path directory;

    private Path socket;

    @BeforeEach
    void name() {
        socket = directory.resolve("ops.sock");
    }

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    private OpsSidecar start() {
        return builder().listener(Listener.onUnixSocket(socket)).start();
    }

    private String get(String path) throws IOException {
        try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            client.write(UTF_8.encode("GET " + path + " HTTP/1.0\r\n\r\n"));
            ByteBuffer response = ByteBuffer.allocate(64 * 1024);
            while (client.read(response) >= 0) {
                assertThat(response.hasRemaining()).isTrue();
            }
            return UTF_8.decode(response.flip()).toString();
        }
    }

    private void leaveStaleFile() throws IOException {
        try (ServerSocketChannel dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            dead.bind(UnixDomainSocketAddress.of(socket));
        }
        assertThat(socket).exists();
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private String mode() throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(socket));
    }

    @Test
    void onlyTheOwnerCanConnectUnlessAModeIsSet() throws IOException {
        try (OpsSidecar sidecar = start()) {
            assertThat(mode()).isEqualTo("rw-------");
            assertThat(get("/livez")).startsWith("HTTP/1.1 200 OK");
            assertThat(sidecar.addresses()).containsExactly(sidecar.address(), UnixDomainSocketAddress.of(socket));
            assertThat(files()).containsExactly("ops.sock");
        }
        Listener forGroup = Listener.onUnixSocket(socket, PosixFilePermissions.fromString("rw-rw----"));
        try (OpsSidecar sidecar = builder().listener(forGroup).start()) {
            assertThat(sidecar.isReady()).isTrue();
            assertThat(mode()).isEqualTo("rw-rw----");
        }
    }

    @Test
    void clientsHaveNoAddress() throws IOException {
        try (OpsSidecar sidecar = builder()
                .allow("192.0.2.1")
                .trustedProxies("192.0.2.2")
                .listener(Listener.onUnixSocket(socket))
                .start()) {
            assertThat(sidecar.isReady()).isTrue();
            get("/livez");
            assertThat(get("/admin/clients")).contains("\"address\":\"unix\"");
        }
    }

    @Tag("newest")
    @Test
    void theEventLoopOfTheHostMayUseNio() throws IOException {
        @SuppressWarnings("deprecation") // Netty 4.1 knows this group only.
        EventLoopGroup group = new NioEventLoopGroup(1);
        try (OpsSidecar sidecar = builder()
                .eventLoops(group)
                .listener(Listener.onUnixSocket(socket))
                .start()) {
            assertThat(sidecar.isReady()).isTrue();
            assertThat(mode()).isEqualTo("rw-------");
            assertThat(get("/livez")).startsWith("HTTP/1.1 200 OK");
            assertThat(get("/metrics")).endsWith("\n");
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
        assertThat(files()).isEmpty();
    }

    @Test
    void theFileOfADeadProcessIsReplaced() throws IOException {
        leaveStaleFile();
        try (OpsSidecar sidecar = start()) {
            assertThat(sidecar.isReady()).isTrue();
            assertThat(get("/livez")).startsWith("HTTP/1.1 200 OK");
        }
        assertThat(files()).isEmpty();
    }

    @Test
    void theSocketOfALivingProcessIsNotTaken() throws IOException {
        try (OpsSidecar first = start()) {
            assertThatThrownBy(this::start)
                    .isInstanceOf(SidecarStartException.class)
                    .hasMessage("The sidecar cannot listen on " + socket
                            + ": another process listens on it. Stop that process, or choose another path.");
            assertThat(first.isReady()).isTrue();
            assertThat(get("/livez")).startsWith("HTTP/1.1 200 OK");
            assertThat(files()).containsExactly("ops.sock");
        }
    }

    @Test
    void aFileThatIsNoSocketIsNotReplaced() throws IOException {
        Files.writeString(socket, "data");
        assertThatThrownBy(this::start)
                .isInstanceOf(SidecarStartException.class)
                .hasMessageContaining("a file that is no socket has this path");
        assertThat(socket).hasContent("data");
        assertThat(files()).containsExactly("ops.sock");
    }

    @Test
    void aMissingDirectoryIsNamedAsTheCause() {
        socket = directory.resolve("none").resolve("ops.sock");
        assertThatThrownBy(this::start)
                .isInstanceOf(SidecarStartException.class)
                .hasMessageContaining("the directory of the socket does not exist");
    }

    @Test
    void aFileThatSomebodyHasReplacedStays() throws IOException {
        try (OpsSidecar sidecar = start()) {
            assertThat(sidecar.isReady()).isTrue();
            Files.delete(socket);
            leaveStaleFile();
        }
        assertThat(files()).containsExactly("ops.sock");
    }

    @Test
    void whatAKilledProcessHasLeftDoesNotPreventAStart() throws IOException {
        Files.createFile(directory.resolve(".ops.sock.lock"));
        Files.createDirectory(directory.resolve(".ops.sock.d"));
        Files.createFile(directory.resolve(".ops.sock.d").resolve("s"));
        try (OpsSidecar sidecar = start()) {
            assertThat(sidecar.isReady()).isTrue();
            assertThat(files()).containsExactly("ops.sock");
        }
    }

    @Test
    void oneOfSeveralThatStartAtOnceGetsTheSocket() throws Exception {
        leaveStaleFile();
        ExecutorService threads = Executors.newFixedThreadPool(4);
        List<OpsSidecar> winners = new ArrayList<>();
        try {
            Callable<OpsSidecar> start = this::start;
            for (Future<OpsSidecar> started : threads.invokeAll(List.of(start, start, start, start))) {
                try {
                    winners.add(started.get());
                } catch (ExecutionException e) {
                    assertThat(e).hasCauseInstanceOf(SidecarStartException.class);
                }
            }
            assertThat(winners).hasSize(1);
            assertThat(get("/livez")).startsWith("HTTP/1.1 200 OK");
        } finally {
            threads.shutdown();
            winners.forEach(OpsSidecar::close);
        }
        assertThat(files()).isEmpty();
    }

    @Test
    void twentyStartsLeaveNothing() throws IOException {
        for (int i = 0; i < 20; i++) {
            try (OpsSidecar sidecar = start()) {
                assertThat(sidecar.isReady()).isTrue();
            }
            assertThat(files()).isEmpty();
        }
    }

    @Test
    @EnabledIf("dev.outrigger.netty.internal.server.EventClientsTest#hasCurl")
    void curlIsAnswered() throws Exception {
        try (OpsSidecar sidecar = start()) {
            assertThat(sidecar.isReady()).isTrue();
            Process curl = new ProcessBuilder(
                            "curl", "-sS", "--unix-socket", socket.toString(), "http://localhost/health/quick")
                    .redirectErrorStream(true)
                    .start();
            assertThat(new String(curl.getInputStream().readAllBytes(), UTF_8)).isEqualTo("OK");
            assertThat(curl.waitFor()).isZero();
        }
    }
}
