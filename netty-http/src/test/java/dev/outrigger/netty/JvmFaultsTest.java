package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Running;
import dev.outrigger.testing.Timings;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Real processes of {@link FaultyHost} with the checks that each node has. The processes of a test wait side by side. */
@EnabledOnOs(OS.LINUX) // It lowers the limit of descriptors with sh.
@Tag("slow")
class JvmFaultsTest {

    private static final Duration GOAL = Duration.ofSeconds(75);
    private static final Pattern PORT = Pattern.compile("(?m)^port (\\d+)\n");
    private static final List<String> CHECKS = List.of("outrigger-deadlock", "outrigger-heap", "outrigger-descriptors");

    private final List<Node> nodes = new ArrayList<>();

    @TempDir
    private Path directory;

    private String classPath;

    private record Node(String name, Running process) {

        /** Waits until the sidecar has started, which is when the fault begins. */
        int port() {
            Matcher port =
                    await(name).pollDelay(Duration.ZERO).until(() -> PORT.matcher(process.output()), Matcher::find);
            return Integer.parseInt(port.group(1));
        }

        String get(String path) {
            return Http.get(port(), path).body();
        }
    }

    @BeforeEach
    void packClasses() {
        classPath = FewDescriptorsTest.classPathOfJars(directory);
    }

    @AfterEach
    void stop() {
        nodes.forEach(node -> node.process().close());
    }

    @Test
    void aDeadlockAndUsedUpDescriptorsRaiseTheirChecks() {
        Node deadlock = start("deadlock", List.of());
        Node few = start("descriptors", List.of());
        Node none = start("no-descriptors", List.of());

        Map<Node, String> results = awaitDegraded(
                Map.of(deadlock, "outrigger-deadlock", few, "outrigger-descriptors", none, "outrigger-descriptors"));

        assertThat(results.get(deadlock))
                .contains(
                        "2 threads are deadlocked: 'flusher', 'compactor'.", "FaultyHost.flush", "FaultyHost.compact");
        assertThat(results.get(few)).contains(" of its 1000 file descriptors.");
        assertThat(results.get(none))
                .containsPattern("no file descriptor left| of its 1000 file descriptors")
                .contains("are files in /dev, such as /dev/null.");
        assertThat(Http.get(few.port(), "/health", "X-Forwarded-For", "192.0.2.1")
                        .body())
                .contains(" of its 1000 file descriptors.")
                .doesNotContain("/dev/null");
        assertThat(raisedChecks(deadlock)).containsExactly("outrigger-deadlock");
        assertThat(raisedChecks(few)).containsExactly("outrigger-descriptors");
        assertThat(raisedChecks(none)).containsExactly("outrigger-descriptors");
    }

    @Test
    void aLeakRaisesTheHeapCheckWithEachCollector() {
        Map<Node, String> expected = new LinkedHashMap<>();
        for (List<String> collector : collectors()) {
            expected.put(start("leak", collector), "outrigger-heap");
        }

        assertThat(awaitDegraded(expected))
                .allSatisfy((node, result) -> assertThat(result).contains("% full after garbage collections"));
    }

    @Test
    void aLeakOfLargeObjectsRaisesTheHeapCheckAlthoughG1CountsTheirGapsAsFree() {
        Node node = start("large-leak", List.of("-XX:+UseG1GC"));

        assertThat(awaitDegraded(node, "outrigger-heap")).contains("Gaps between large objects take the rest.");
    }

    @Test
    @Tag("soak")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void aBusyHeapRaisesNothingInTenMinutesWithEachCollector() {
        collectors().forEach(collector -> start("busy", collector));
        nodes.forEach(Node::port);
        long start = System.nanoTime();

        await().pollInterval(Duration.ofSeconds(2))
                .atMost(Duration.ofMinutes(12))
                .until(() -> {
                    nodes.forEach(node ->
                            assertThat(raisedChecks(node)).as(node.name()).isEmpty());
                    return since(start).toMinutes() >= 10;
                });

        for (Node node : nodes) {
            assertThat(node.get("/metrics")).as(node.name()).containsPattern("outrigger_heap_after_gc_ratio 0\\.[1-9]");
        }
    }

    /** Returns the options for each collector of this JDK. Some vendors leave Shenandoah out, and its modes depend on the version. */
    private static List<List<String>> collectors() {
        List<List<String>> all = new ArrayList<>();
        for (String name : List.of("G1", "Z", "Parallel", "Serial")) {
            all.add(List.of("-XX:+Use" + name + "GC"));
        }
        for (String mode : List.of("satb", "generational")) {
            String option = "-XX:ShenandoahGCMode=" + mode;
            if (Running.toEnd(ChildJvm.java("-XX:+UseShenandoahGC", option, "-version"), "")
                            .code()
                    == 0) {
                all.add(List.of("-XX:+UseShenandoahGC", option));
            }
        }
        return all;
    }

    private Node start(String fault, List<String> options) {
        String id = "node-" + nodes.size();
        List<String> command = new ArrayList<>(List.of("sh", "-c", "ulimit -n 1000 && exec \"$@\"", "sh"));
        command.addAll(ChildJvm.of(FaultyHost.class, fault, 0, directory.resolve(id))
                .options("-Xmx64m")
                .options(options)
                .classPath(classPath)
                .command());
        Node node = new Node(fault + " " + options, Running.start(directory, id, command));
        nodes.add(node);
        return node;
    }

    /** Waits until each node has raised its check, and returns these checks. Each has its own client, since a full heap makes a node slow. */
    private static Map<Node, String> awaitDegraded(Map<Node, String> checks) {
        Map<Node, CompletableFuture<String>> pending = new LinkedHashMap<>();
        checks.forEach((node, check) -> pending.put(
                node,
                CompletableFuture.supplyAsync(() -> awaitDegraded(node, check), task -> new Thread(task).start())));
        Map<Node, String> results = new LinkedHashMap<>();
        pending.forEach((node, result) -> results.put(node, result.join()));
        return results;
    }

    private static String awaitDegraded(Node node, String check) {
        node.port();
        long start = System.nanoTime();
        try {
            String result = await(node.name())
                    .pollInterval(Duration.ofSeconds(1))
                    .atMost(GOAL.multipliedBy(2))
                    .until(() -> degraded(node, check), Optional::isPresent)
                    .orElseThrow();
            Timings.report(node.name() + " raises " + check, GOAL, since(start));
            if (check.equals("outrigger-heap")) {
                node.process().kill(); // Its collector would keep a core from the others.
            }
            return result;
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    node.name() + " has not raised " + check + ". It answers " + answer(node, check) + "\n"
                            + node.process().output(),
                    e);
        }
    }

    private static Duration since(long nanoTime) {
        return Duration.ofNanos(System.nanoTime() - nanoTime);
    }

    private static List<String> raisedChecks(Node node) {
        return CHECKS.stream()
                .filter(check -> degraded(node, check).isPresent())
                .toList();
    }

    private static Optional<String> degraded(Node node, String check) {
        return Optional.of(answer(node, check)).filter(body -> body.contains("\"status\":\"degraded\""));
    }

    private static String answer(Node node, String check) {
        try {
            return node.get("/health/checks/" + check);
        } catch (UncheckedIOException e) {
            return e.toString(); // A node that is out of memory may drop a request.
        }
    }
}
