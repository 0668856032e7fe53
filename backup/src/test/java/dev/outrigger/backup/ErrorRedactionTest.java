package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.testing.NeedsUnix;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No response and no job contains a path of the machine, a class name, or an exception message of the host or the store. */
class ErrorRedactionTest {

    private static final byte[] KEY = "canary-canary-canary".getBytes(UTF_8);

    @TempDir
    Path directory;

    private TestNode node;
    private final List<String> seen = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private void see(String response) {
        seen.add(response);
    }

    /** Waits until each job has failed at least once or has ended. */
    private void awaitFailures() {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> json(node.get("/jobs?limit=1000")).objects("jobs").stream()
                        .allMatch(job -> job.optionalString("last_error").isPresent()
                                || job.optionalString("finished_at").isPresent()));
    }

    private void throwing(RuntimeException failure) {
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) {
                throw failure;
            }
        });
    }

    @Test
    void errorsNameNoPlaceOnTheMachine() throws Exception {
        node = new TestNode(directory, builder -> builder.signingKey(KEY)).start();
        see(node.backUp("b0"));
        for (Operation operation : Operation.values()) {
            for (String suffix : List.of("", "b1.tar.zst")) {
                node.store().setHook(StoreHooks.failing(operation, suffix));
                see(node.post("/backup?wait=0", backupRequest("b1")));
                see(node.post("/restore", backupRequest("b0", "\"restore_mode\":\"overwrite\"")));
                see(node.get("/backups?location=" + TestNode.TEST_LOCATION));
                see(node.get("/backups/b0?location=" + TestNode.TEST_LOCATION));
                see(node.delete("/backups/b9?location=" + TestNode.TEST_LOCATION));
                awaitFailures();
                see(node.get("/jobs?limit=1000"));
                node.jobs("backup").forEach(job -> see(node.post("/jobs/" + job.string("id") + "/cancel", "")));
                node.jobs("restore").forEach(job -> see(node.post("/jobs/" + job.string("id") + "/cancel", "")));
            }
        }
        node.store().setHook(StoreHooks.NONE);
        throwing(new IllegalArgumentException("canary: /var/secret"));
        for (String id : List.of("h1", "h2")) {
            String job = jobIdOf(node.post("/backup?wait=0", backupRequest(id)));
            awaitFailures();
            see(node.get("/jobs/" + job));
        }
        assertNothingIsSeen();
    }

    @Test
    @NeedsUnix("symbolic links")
    void aDirectoryIsOnlyNamedAsInTheRequest() throws Exception {
        Path real = Files.createDirectories(directory.resolve("canary-real"));
        Files.createSymbolicLink(directory.resolve("link"), real);
        String location = directory.resolve("link").toUri().toString();
        node = new TestNode(directory);
        Backups backups = Backups.builder("n", "kv-node", "1", node.tables, node.tables, directory.resolve("ops"))
                .root(location)
                .open();
        node.backups = backups;
        node.sidecar = new TestSidecar();
        backups.install(node.sidecar);
        node.sidecar.start();
        String body = "{\"backup_id\":\"b1\",\"location\":\"" + location + "\"}";
        see(node.post("/backup?wait=0", body));
        String job = jobIdOf(seen.get(0));
        node.await(job, "completed");
        Files.delete(real.resolve("shard-0-users-b1.tar.zst"));
        see(node.get("/backups?location=" + location));
        see(node.post("/restore", body));
        see(node.post("/restore", body.replace("}", ",\"restore_mode\":\"overwrite\"}")));
        String verify = jobIdOf(node.post("/backups/b1/verify", "{\"location\":\"" + location + "\"}"));
        node.await(verify, "completed");
        Files.delete(directory.resolve("link"));
        see(node.post("/backup", body));
        see(node.get("/backups?location=" + location));
        see(node.get("/jobs"));
        see(node.post("/backup", "{\"backup_id\":\"b1\",\"location\":\"file:///etc\"}"));
        Map<String, String> failures = Map.of("path", directory.resolve("data").toString(), "real", real.toString());

        failures.values().forEach(place -> assertThat(seen).noneMatch(response -> response.contains(place)));
        assertNothingIsSeen();
    }

    private void assertNothingIsSeen() {
        assertThat(seen)
                .isNotEmpty()
                .noneMatch(response -> response.contains("canary"))
                .noneMatch(response -> response.contains("Exception"))
                .noneMatch(response -> response.contains("dev.outrigger"))
                .noneMatch(response -> response.contains("java."));
    }
}
