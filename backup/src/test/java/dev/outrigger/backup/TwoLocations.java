package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.jobIdOf;

import dev.outrigger.backup.internal.context.OutageTracker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A node with the backup b1 at two locations, of which tests let one fail. */
abstract class TwoLocations {

    static final String DOWN = TestNode.TEST_LOCATION;
    static final String UP = "s3://bucket/other";

    @TempDir
    Path directory;

    private final List<Hang> hangs = new ArrayList<>();
    TestNode node;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode(
                        directory,
                        builder -> builder.retryFor(OutageTracker.MAX_DURATION).parallelShards(1))
                .start();
        node.tables.allowTestRestores();
        for (String location : List.of(DOWN, UP)) {
            node.await(jobIdOf(node.post("/backup?wait=0", body("b1", location, ""))), "completed");
        }
    }

    @AfterEach
    void close() throws Exception {
        hangs.forEach(Hang::close);
        node.close();
    }

    Hang hang(String location, Hang hang) {
        hangs.add(hang);
        node.store(location).setHook(hang);
        return hang;
    }

    static String body(String id, String location, String more) {
        return "{\"backup_id\":\"" + id + "\",\"location\":\"" + location + "\"" + more + "}";
    }

    String request(String type, String location) {
        String only = "{\"location\":\"" + location + "\"}";
        String table = location.equals(DOWN) ? "orders" : "users";
        return switch (type) {
            case "backup" -> node.post("/backup?wait=0", body("b2", location, ""));
            case "restore" ->
                node.post(
                        "/restore",
                        body("b1", location, ",\"restore_mode\":\"overwrite\",\"table_names\":[\"" + table + "\"]"));
            case "gc" -> node.post("/gc", only);
            case "delete" -> node.delete("/backups/b1?last=true&location=" + location);
            default -> node.post("/backups/b1/" + type, only);
        };
    }
}
