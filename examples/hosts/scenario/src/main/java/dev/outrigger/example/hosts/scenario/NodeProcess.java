package dev.outrigger.example.hosts.scenario;

import static java.util.stream.Collectors.joining;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Running;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node that keeps its name, its ports and its directory across restarts. One thread starts and stops it, and any thread may read. */
public final class NodeProcess implements AutoCloseable {

    /** Several JVMs share few cores, and none runs long enough for the optimizing compiler. */
    private static final List<String> JVM_OPTIONS = List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private final String name;
    private final Path directory;
    private final int port = FreePorts.next();
    private final int opsPort = FreePorts.next();
    private final List<Running> runs = new CopyOnWriteArrayList<>();

    public NodeProcess(String name, Path directory) {
        this.name = name;
        this.directory = directory;
    }

    public String name() {
        return name;
    }

    /** Returns the port for clients, to which HAProxy forwards. */
    public int port() {
        return port;
    }

    /** Returns the port for the sidecar, which HAProxy checks and Prometheus scrapes. */
    public int opsPort() {
        return opsPort;
    }

    /** Returns a path for the node's data. The node must create it. */
    public Path data() {
        return directory.resolve(name);
    }

    /** Starts the JVM, and does not wait for it. */
    public void start(ChildJvm jvm) {
        if (isRunning()) {
            throw new IllegalStateException(name + " is running");
        }
        runs.add(Running.start(
                directory,
                name + "-" + (runs.size() + 1),
                jvm.options(JVM_OPTIONS).command()));
    }

    /** Sends SIGTERM, runs an action, waits until the process has ended, and returns its exit code. */
    int stop(Runnable meanwhile) {
        latest().terminate();
        meanwhile.run();
        return latest().awaitEnd();
    }

    /** Sends SIGKILL, and waits until the process has ended. */
    public void kill() {
        latest().kill();
    }

    public boolean isRunning() {
        return wasStarted() && latest().isAlive();
    }

    /** Returns the status with which the sidecar answers a GET request, or 0 if it does not answer. */
    public int status(String path) {
        return Http.status(opsPort, path);
    }

    /** Returns the body with which the sidecar answers a GET request. */
    public String get(String path) {
        return Http.get(opsPort, path).body();
    }

    /** Returns the output of all runs so far. */
    public String log() {
        return runs.stream().map(Running::output).collect(joining());
    }

    @Override
    public void close() {
        runs.forEach(Running::close);
    }

    @Override
    public String toString() {
        return name;
    }

    boolean wasStarted() {
        return !runs.isEmpty();
    }

    private Running latest() {
        return runs.get(runs.size() - 1);
    }
}
