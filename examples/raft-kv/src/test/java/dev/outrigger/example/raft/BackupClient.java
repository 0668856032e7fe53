package dev.outrigger.example.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Timeouts;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import org.awaitility.core.ConditionTimeoutException;

/** Requests backups and restores at one location from a cluster. */
final class BackupClient {

    private static final Set<String> FINAL = Set.of("completed", "failed", "canceled");
    private static final int MAX_BYTES = 1 << 20;

    private final ClusterProcesses cluster;
    private final String location;

    BackupClient(ClusterProcesses cluster, String location) {
        this.cluster = cluster;
        this.location = location;
    }

    /** Requests a backup of all tables from a node, and returns the id of the job. */
    String startBackup(String node, String id) {
        return startBackup(node, id, "");
    }

    /** Requests a backup for the retention rule of the schedule, and returns the id of the job. */
    String startBackupOfRule(String node, String id) {
        return startBackup(node, id, ",\"rule\":\"default\"");
    }

    private String startBackup(String node, String id, String more) {
        return job(Http.post(
                cluster.ops(node),
                "/api/v1/backup?wait=0",
                "{\"backup_id\":\"%s\",\"location\":\"%s\"%s}".formatted(id, location, more)));
    }

    /** Requests a restore that replaces all tables, and returns the id of the job. */
    String startRestore(String node, String id) {
        return job(Http.post(
                cluster.ops(node),
                "/api/v1/restore",
                "{\"backup_id\":\"%s\",\"location\":\"%s\",\"restore_mode\":\"overwrite\"}".formatted(id, location)));
    }

    /** Requests a rehearsal of a restore, and returns the id of the job. */
    String startProof(String node, String id) {
        return job(Http.post(
                cluster.ops(node), "/api/v1/backups/" + id + "/prove", "{\"location\":\"%s\"}".formatted(location)));
    }

    private static String job(HttpResponse<String> answer) {
        if (answer.statusCode() != 202) {
            throw new IllegalStateException(answer.statusCode() + " " + answer.body());
        }
        return document(answer).string("job_id");
    }

    /** Waits until a job has ended, also while its node is offline, and returns the job. */
    JsonObject awaitEnd(String node, String job) {
        try {
            return await("the end of job " + job + " at " + node)
                    .atMost(Timeouts.WAIT.multipliedBy(2))
                    .ignoreException(UncheckedIOException.class)
                    .until(
                            () -> document(Http.get(cluster.ops(node), "/api/v1/jobs/" + job)),
                            record -> FINAL.contains(record.string("state")));
        } catch (ConditionTimeoutException e) {
            cluster.printState();
            throw new AssertionError(record(node, job), e);
        }
    }

    /** Returns the ids of the backups that a node lists. */
    List<String> backups(String node) {
        return document(Http.get(cluster.ops(node), "/api/v1/backups?location=" + location)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    /** Returns the manifest of a backup. */
    String manifest(String id) {
        return Http.get(cluster.ops("n1"), "/api/v1/backups/" + id + "?location=" + location)
                .body();
    }

    /** Returns a job as a node describes it. */
    String record(String node, String job) {
        return Http.get(cluster.ops(node), "/api/v1/jobs/" + job).body();
    }

    private static JsonObject document(HttpResponse<String> answer) {
        return JsonReader.object(answer.body().getBytes(UTF_8), MAX_BYTES);
    }
}
