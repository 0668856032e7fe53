package dev.outrigger.example.hosts.scenario;

import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Nodes, the HAProxy in front of them and the Prometheus that watches them. Not thread-safe. */
public final class Scenario implements AutoCloseable {

    /** The limit of a wait for a cluster whose JVMs share two busy cores. */
    public static final Duration PATIENCE = Duration.ofMinutes(3);

    private final List<NodeProcess> nodes;
    private final Haproxy haproxy;
    private final Prometheus prometheus;
    private final OutageRecorder outages;
    private final Predicate<NodeProcess> canServe;

    private Scenario(
            List<NodeProcess> nodes,
            Haproxy haproxy,
            Prometheus prometheus,
            OutageRecorder outages,
            Predicate<NodeProcess> canServe) {
        this.canServe = canServe;
        this.nodes = nodes;
        this.haproxy = haproxy;
        this.prometheus = prometheus;
        this.outages = outages;
    }

    /**
     * Starts HAProxy and Prometheus for the nodes n1, n2 and so on, but no node. Skips the test if one of the programs is missing.
     *
     * @param canServe tells whether a running node can serve a client now. It must ask the node's own port, not the sidecar
     */
    public static Scenario start(Path directory, int size, Predicate<NodeProcess> canServe) throws IOException {
        List.of("haproxy", "prometheus").forEach(Programs::path);
        List<NodeProcess> nodes = IntStream.rangeClosed(1, size)
                .mapToObj(number -> new NodeProcess("n" + number, directory))
                .toList();
        Haproxy haproxy = Haproxy.start(directory, nodes);
        Prometheus prometheus = Prometheus.start(directory);
        try {
            nodes.forEach(haproxy::awaitDown); // HAProxy takes a server for up until its first check.
            prometheus.awaitReady();
        } catch (RuntimeException e) {
            haproxy.close();
            prometheus.close();
            throw e;
        }
        OutageRecorder outages = OutageRecorder.start(
                haproxy::hasServer,
                () -> nodes.stream().filter(NodeProcess::isRunning).anyMatch(canServe));
        return new Scenario(nodes, haproxy, prometheus, outages, canServe);
    }

    /** Returns all nodes, whether they run or not. */
    public List<NodeProcess> nodes() {
        return nodes;
    }

    /** Returns a node by its number, from 1. */
    public NodeProcess node(int number) {
        return nodes.get(number - 1);
    }

    /** Starts a node, and does not wait for it. It is a target of Prometheus from its first start on. */
    public void start(NodeProcess node, ChildJvm jvm) {
        node.start(jvm);
        prometheus.scrape(nodes.stream().filter(NodeProcess::wasStarted).toList());
    }

    /** Stops a node with SIGTERM, and returns its exit code. Fails unless the node still serves when HAProxy has dropped it. */
    public int stop(NodeProcess node) {
        return node.stop(() -> {
            haproxy.awaitDown(node);
            await(node + " serves while it drains").until(() -> canServe.test(node));
        });
    }

    public Haproxy haproxy() {
        return haproxy;
    }

    public Prometheus prometheus() {
        return prometheus;
    }

    public OutageRecorder outages() {
        return outages;
    }

    @Override
    public void close() {
        outages.close();
        nodes.forEach(NodeProcess::close);
        haproxy.close();
        prometheus.close();
    }
}
