package dev.outrigger.example.raft;

import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Running;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A cluster whose nodes are separate processes, which can be killed. */
final class ClusterProcesses implements AutoCloseable {

    private static final int PORTS_EACH = 3;

    private final Path directory;
    private final List<String> options;
    private final Map<String, List<Integer>> ports = new HashMap<>(); // Raft, RESP, sidecar
    private final Map<String, Running> nodes = new HashMap<>();
    private final Optional<Links> links;
    private List<String> environment = List.of();
    private List<String> machine = List.of();
    private int starts;

    /** Creates a cluster without starting its nodes. */
    ClusterProcesses(Path directory, List<String> names, List<String> options) {
        this(directory, names, options, false);
    }

    private ClusterProcesses(Path directory, List<String> names, List<String> options, boolean linked) {
        this.directory = directory;
        this.options = List.copyOf(options);
        List<Integer> free = FreePorts.take(names.size() * PORTS_EACH);
        for (int i = 0; i < names.size(); i++) {
            ports.put(names.get(i), free.subList(i * PORTS_EACH, (i + 1) * PORTS_EACH));
        }
        this.links = linked ? Optional.of(new Links(directory, ports)) : Optional.empty();
    }

    /** Starts n1, n2 and n3, and waits until all of them are ready. */
    static ClusterProcesses ofThree(Path directory, String... options) {
        return new ClusterProcesses(directory, List.of("n1", "n2", "n3"), List.of(options)).startAll();
    }

    /** Starts n1, n2 and n3 with links between them that can be cut, and waits until all of them are ready. */
    static ClusterProcesses ofThreeLinked(Path directory) {
        return new ClusterProcesses(directory, List.of("n1", "n2", "n3"), List.of(), true).startAll();
    }

    /** Starts all nodes with variables such as {@code A=b} in their environment, and with further options of the JVM. Waits until they are ready. */
    ClusterProcesses startAll(List<String> variables, List<String> machineOptions) {
        environment = List.copyOf(variables);
        machine = List.copyOf(machineOptions);
        return startAll();
    }

    private ClusterProcesses startAll() {
        try {
            names().forEach(this::start);
            awaitReady();
            return this;
        } catch (RuntimeException e) {
            printState();
            IllegalStateException told = new IllegalStateException(readiness(), e);
            close();
            throw told;
        }
    }

    /** Returns the readiness of all nodes, for the message of a failure. */
    private String readiness() {
        return names().stream()
                .map(name -> name + (nodes.get(name).isAlive() ? " " + ask(name, "/ready") : " has ended"))
                .collect(Collectors.joining("; "));
    }

    /** Prints the logs and the state of all nodes, to analyse a failure. */
    void printState() {
        names().forEach(this::printState);
    }

    private void printState(String name) {
        System.out.println(name + " said:\n" + log(name));
        for (String path : List.of("/ready", "/health", "/cluster/members", "/cluster/shards?type=kv")) {
            System.out.println(path + ": " + ask(name, path));
        }
    }

    private String ask(String name, String path) {
        try {
            return Http.get(ops(name), path).body();
        } catch (UncheckedIOException e) {
            return e.toString();
        }
    }

    /** Returns the links between the nodes. */
    Links links() {
        return links.orElseThrow();
    }

    List<Long> pids() {
        return nodes.values().stream().map(Running::pid).toList();
    }

    List<String> names() {
        return ports.keySet().stream().sorted().toList();
    }

    /** Returns the option {@code --cluster} for this cluster. */
    String layout() {
        return "--cluster="
                + names().stream()
                        .map(name -> name + "=" + host(name) + ":"
                                + ports.get(name).stream().map(String::valueOf).collect(Collectors.joining(":")))
                        .collect(Collectors.joining(","));
    }

    private String host(String name) {
        return links.isPresent() ? Links.host(name) : "127.0.0.1";
    }

    /** Starts a node without waiting for it. */
    void start(String name, String... more) {
        List<String> command = command(directory);
        command.addAll(1, machine);
        links.ifPresent(between -> command.add(1, "-Djdk.net.hosts.file=" + between.hostsOf(name)));
        command.addAll(List.of(layout(), "--node=" + name, "--data=" + directory.resolve("data")));
        command.addAll(options);
        command.addAll(List.of(more));
        command.addAll(0, environment);
        command.add(0, "env");
        starts++;
        nodes.put(name, Running.start(directory, name + "-" + starts, command));
    }

    /** Starts a new node that joins the cluster. */
    void join(String name) {
        ports.put(name, FreePorts.take(PORTS_EACH));
        start(name, "--join");
    }

    /** Returns the command that runs raft-kv, without its options. */
    static List<String> command(Path directory) {

        return ChildJvm.of(RaftKv.class)
                .options(
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + directory,
                        "-Dlogback.configurationFile=logback.xml")
                .command();
    }

    /** Waits until all running nodes are ready. */
    void awaitReady() {
        nodes.keySet().forEach(this::awaitReady);
    }

    void awaitReady(String name) {
        await(name)
                .conditionEvaluationListener(condition -> {
                    if (!nodes.get(name).isAlive()) {
                        throw new IllegalStateException(log(name));
                    }
                })
                .until(() -> Http.status(ops(name), "/ready") == 200);
    }

    /** Cuts the links over which a node replicates its shards. Its sidecar can still be reached. */
    void blockData(String name) {
        links().isolate(name, ports.values().stream().map(each -> each.get(0)).toList());
    }

    int resp(String name) {
        return ports.get(name).get(1);
    }

    int ops(String name) {
        return ports.get(name).get(2);
    }

    Path data(String name) {
        return directory.resolve("data").resolve(name);
    }

    String log(String name) {
        return nodes.get(name).output();
    }

    /** Kills a node with SIGKILL. */
    void kill(String name) {
        nodes.get(name).kill();
    }

    /** Stops a node with SIGTERM, and returns its exit code. */
    int stop(String name) {
        nodes.get(name).terminate();
        return nodes.get(name).awaitEnd();
    }

    /** Returns the leader of the metadata group, as a node sees it; an empty string if it knows of none. */
    String leader(String askedNode) {
        String body = Http.get(ops(askedNode), "/cluster/leader").body();
        return body.contains("\"leader\":null") ? "" : body.replaceAll(".*\"leader\":\"([^\"]+)\".*", "$1");
    }

    /** Waits until the first node knows the leader of a shard, and returns the leader. */
    String leaderOf(int shard) {
        Pattern leads = Pattern.compile("\"address\":\"([^\"]+)\",\"shards\":\\[(?:\\d+,)*" + shard + "[,\\]]");
        return await("a leader of shard " + shard)
                .until(
                        () -> leads.matcher(Http.get(ops(names().get(0)), "/cluster/shards?type=kv")
                                        .body())
                                .results()
                                .map(found -> found.group(1))
                                .findFirst()
                                .orElse(""),
                        leader -> !leader.isEmpty());
    }

    @Override
    public void close() {
        nodes.values().forEach(Running::close);
        links.ifPresent(Links::close);
    }
}
