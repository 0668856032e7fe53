package dev.outrigger.example.raft;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.raft.store.Directories;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of one process that wait for each other. */
@Tag("slow")
class LocalNodesTest {

    private static final List<String> ALL = List.of("n1", "n2", "n3");

    @TempDir
    Path directory;

    @Test
    void aFirstStartThatEndedWhenOnlyOneNodeKnewTheClusterGoesOn() throws Exception {
        writeIdentity("n1", "1 FOUNDING 1-2-3");
        writeIdentity("n2", "2 FOUNDING");
        writeIdentity("n3", "3 FOUNDING");
        Options options = options(layout(ALL));

        try (LocalNodes nodes = new LocalNodes(options)) {
            start(nodes).get();

            awaitReady(options);
        }
    }

    @Test
    void nodesWithoutTheirDataRefuseWhileTheFirstWaitsForThem() throws Exception {
        Options options = options(layout(ALL));
        run(options);
        Directories.delete(directory.resolve("n2"));
        Directories.delete(directory.resolve("n3"));

        try (LocalNodes nodes = new LocalNodes(options)) {
            assertThatThrownBy(start(nodes)::get)
                    .cause()
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("has no data, but n1 belongs to a cluster already");
        }
    }

    @Test
    void aFounderWithAnExtendedListOpensItsDataAndRefusesWithoutIt() throws Exception {
        String alone = layout(List.of("n1"));
        String both = alone + "," + layout(List.of("n2"));
        Options joiner = options(both, "--node=n2", "--join");
        try (LocalNodes first = new LocalNodes(options(alone));
                LocalNodes second = new LocalNodes(joiner)) {
            start(first).get();
            start(second).get();
            awaitReady(joiner);
        }

        run(options(both));
        Directories.delete(directory.resolve("n1"));

        try (LocalNodes nodes = new LocalNodes(options(both))) {
            assertThatThrownBy(start(nodes)::get).hasMessageContaining("Start it with --node n1 --join");
        }
    }

    @Test
    void anOperatorCanTurnTheDiagnosticRoutesOff() throws Exception {
        String layout = layout(List.of("n1"));
        Settings off = Settings.fromEnvironment(Map.of("OUTRIGGER_DIAGNOSTICS", "false"));

        assertThat(statusOfThreads(options(layout))).isEqualTo(200);
        assertThat(statusOfThreads(Options.parse(off, "--data=" + directory, "--cluster=" + layout)))
                .isEqualTo(404);
    }

    private static int statusOfThreads(Options options) throws Exception {
        try (LocalNodes nodes = new LocalNodes(options)) {
            start(nodes).get();
            return Http.status(options.localNodes().getFirst().opsPort(), "/admin/threads");
        }
    }

    private static void run(Options options) throws Exception {
        try (LocalNodes nodes = new LocalNodes(options)) {
            start(nodes).get();
            awaitReady(options);
        }
    }

    /** Returns when the start has ended. */
    private static Future<?> start(LocalNodes nodes) {
        FutureTask<?> start = new FutureTask<>(() -> {
            nodes.start();
            return nodes;
        });
        new Thread(start).start();
        await().until(start::isDone);
        return start;
    }

    private static void awaitReady(Options options) {
        options.localNodes().forEach(node -> await().until(() -> Http.status(node.opsPort(), "/ready") == 200));
    }

    private void writeIdentity(String node, String line) throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve(node)).resolve("identity"), line + "\n");
    }

    private Options options(String layout, String... more) throws Exception {
        return Options.parse(Stream.concat(Stream.of("--data=" + directory, "--cluster=" + layout), Stream.of(more))
                .toArray(String[]::new));
    }

    private static String layout(List<String> names) {
        return names.stream()
                .map(name -> name + "=127.0.0.1:"
                        + FreePorts.take(3).stream().map(String::valueOf).collect(joining(":")))
                .collect(joining(","));
    }
}
