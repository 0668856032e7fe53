package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.json;

import dev.outrigger.json.JsonObject;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node that an operator starts with settings. Its clock begins on Saturday, 2026-11-21, at 12:00 UTC. */
final class ConfiguredNode implements AutoCloseable {

    final TestNode node;
    final Operator operator;

    ConfiguredNode(Path directory) throws IOException {
        node = new TestNode(directory);
        operator = new Operator(node, TEST_LOCATION);
    }

    /** Returns settings from lines such as {@code at=02:00}, whose names lack the prefix {@code backup-}. */
    static Settings settings(String... lines) {
        return Settings.of(Stream.of(lines)
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> "backup-" + pair[0], pair -> pair[1])));
    }

    /** Stops the node if it runs, and starts it without a policy of the host. */
    void start(String... lines) throws Exception {
        start(builder -> builder.settings(settings("location=" + TEST_LOCATION)).settings(settings(lines)));
    }

    void start(UnaryOperator<BackupsBuilder> host) throws Exception {
        close();
        node.install(new TestSidecar(), host).sidecar.start();
        operator.awaitIdle();
    }

    void stopFor(Duration time) throws Exception {
        close();
        node.clock.advance(time);
    }

    void advance(Duration time) {
        operator.advance(time);
    }

    /** Sets the wall clock, and runs the check that notices it. */
    void setClock(Duration step) throws Exception {
        node.clock.jump(step);
        node.sidecar.checks.get("backup-state").check();
        advance(Duration.ZERO);
    }

    JsonObject list() {
        return json(node.get("/backups"));
    }

    Instant next() {
        return Instant.parse(list().string("next_backup_at"));
    }

    Set<String> backups() {
        return operator.listed("status").keySet();
    }

    @Override
    public void close() throws Exception {
        if (node.backups != null) {
            node.close();
        }
    }
}
