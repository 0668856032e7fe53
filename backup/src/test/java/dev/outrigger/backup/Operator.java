package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/** Sends the requests of an operator for one location to a node, and waits for the jobs that follow. */
record Operator(TestNode node, String location) {

    /** Large enough for a piece of its own, which later backups share. */
    static final String LARGE = largeText();

    /** How long a restore keeps the backups from before it. */
    static final Duration AFTER_RESTORE = Duration.ofDays(7);

    private static String largeText() {
        byte[] bytes = new byte[30_000];
        new Random(1).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes).repeat(30);
    }

    /** Most jobs of these tests take a few milliseconds. */
    static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(5));
    }

    /** Makes a backup for the rule of the location. */
    void backUp(String... ids) {
        for (String id : ids) {
            JsonObject job = run("/backup?wait=0", request(id, "\"rule\":\"default\""));
            assertThat(job.optionalString("last_error")).isEmpty();
            assertThat(job.object("result").string("status")).isEqualTo("completed");
        }
    }

    String restoreRequest(String id) {
        return request(id, "\"restore_mode\":\"overwrite\"");
    }

    private String request(String id, String more) {
        return "{\"backup_id\":\"" + id + "\",\"location\":\"" + location + "\"," + more + "}";
    }

    /** Returns the job of a request, when it has ended or waits. */
    JsonObject run(String path) {
        return run(path, "{\"location\":\"" + location + "\"}");
    }

    JsonObject run(String path, String body) {
        return follow(node.post(path, body));
    }

    JsonObject verify(String id) {
        return run("/backups/" + id + "/verify");
    }

    JsonObject delete(String id, String options) {
        return follow(node.delete("/backups/" + id + "?location=" + location + options));
    }

    /** Accepts the findings of some reasons, waits for the cleanup, and returns their messages. */
    List<String> acknowledge(String... reasons) {
        String answer = node.post("/acknowledgements", "{\"reasons\":[\"" + String.join("\",\"", reasons) + "\"]}");
        assertThat(answer).startsWith("200 ");
        awaitIdle();
        return json(answer).objects("acknowledged").stream()
                .map(finding -> finding.string("message"))
                .toList();
    }

    private JsonObject follow(String answer) {
        assertThat(answer).startsWith("20");
        awaitIdle();
        return node.job(jobIdOf(answer));
    }

    /** Lets time pass, and waits for the jobs that are due then. */
    void advance(Duration time) {
        node.advance(time);
        awaitIdle();
    }

    /** Waits until no job runs or is due. */
    void awaitIdle() {
        // The list is no snapshot: a job may add another one and end while it is made.
        soon().until(() -> {
            List<Job> jobs = List.copyOf(node.backups.jobs());
            return jobs.stream().allMatch(this::isIdle) && jobs.equals(List.copyOf(node.backups.jobs()));
        });
    }

    private boolean isIdle(Job job) {
        return job.state().isFinal()
                || (job.state() == TaskState.PENDING && job.due().isAfter(node.clock.instant()));
    }

    /** Returns message and action of the check {@code backup-upkeep} when all that is due has run; nothing if it passes. */
    String upkeep() throws Exception {
        awaitIdle();
        node.sidecar.checks.get("backup-upkeep").check();
        soon().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("outrigger-backup-upkeep")));
        HealthResult result = node.sidecar.checks.get("backup-upkeep").check();
        return result.status() == HealthStatus.HEALTHY
                ? ""
                : result.message().orElseThrow() + " " + result.action().orElseThrow();
    }

    /** Returns a field of each backup in the list, by its id. */
    Map<String, String> listed(String field) {
        return json(node.get("/backups?location=" + location)).objects("backups").stream()
                .collect(Collectors.toMap(backup -> backup.string("backup_id"), backup -> backup.string(field)));
    }

    /** Returns the largest piece in the node's memory. */
    ObjectName sharedPiece() throws IOException {
        return Collections.max(
                        node.store(location).newClient().pieces().list("", "", 1_000),
                        Comparator.comparingLong(StoredObject::bytes))
                .name();
    }
}
