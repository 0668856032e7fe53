package dev.outrigger.example.hosts.scenario;

import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.HaproxyStats;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.ProjectFiles;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** HAProxy with {@code examples/deploy/haproxy.cfg}, in which only the addresses are replaced. */
public final class Haproxy implements AutoCloseable {

    private static final String PROXY = "kv";

    private final Running program;
    private final Path socket;
    private final int port;

    private Haproxy(Running program, Path socket, int port) {
        this.program = program;
        this.socket = socket;
        this.port = port;
    }

    static Haproxy start(Path directory, List<NodeProcess> nodes) throws IOException {
        int port = FreePorts.next();
        Path socket = directory.resolve("haproxy.sock");
        String shipped = Files.readString(ProjectFiles.file("examples/deploy/haproxy.cfg"));
        String configuration = "global\n    stats socket " + socket + " mode 600\n    maxconn 2000\n"
                + shipped.replace("127.0.0.1:6100", "127.0.0.1:" + port).replaceAll("(?m)^ +server .*\n", "")
                + nodes.stream().map(Haproxy::serverLine).collect(joining());
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), configuration);
        List<String> command = List.of(Programs.path("haproxy"), "-db", "-f", file.toString());
        return new Haproxy(Running.start(directory, "haproxy", command), socket, port);
    }

    private static String serverLine(NodeProcess node) {
        return "    server %s 127.0.0.1:%d port %d\n".formatted(node.name(), node.port(), node.opsPort());
    }

    /** Returns the port for clients. */
    public int port() {
        return port;
    }

    /** Tells whether HAProxy sends new connections to a node. */
    public boolean isUp(NodeProcess node) {
        return isUp(node.name());
    }

    /** Waits until HAProxy sends new connections to each of these nodes. */
    public void awaitUp(NodeProcess... nodes) {
        for (NodeProcess node : nodes) {
            await(node + " in HAProxy").atMost(Scenario.PATIENCE).until(() -> isUp(node));
        }
    }

    /** Waits until HAProxy sends no new connections to a node. */
    public void awaitDown(NodeProcess node) {
        await(node + " out of HAProxy").ignoreExceptions().until(() -> !isUp(node));
    }

    @Override
    public void close() {
        program.close();
    }

    boolean hasServer() {
        return isUp("BACKEND");
    }

    /** A server that has failed one check of two is "UP 1/2". */
    private boolean isUp(String server) {
        try {
            return HaproxyStats.server(socket, PROXY, server).get("status").startsWith("UP");
        } catch (IOException e) {
            throw new UncheckedIOException(program.output(), e);
        }
    }
}
