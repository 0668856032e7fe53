package dev.outrigger.example.guards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.Http;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Calls a sidecar in this process, with the token {@link #TOKEN}. */
record AdminClient(int port) {

    static final String TOKEN = "write-me";

    private static final int MAX_BYTES = 1 << 20;

    HttpResponse<String> send(String method, String path, String body) {
        return Http.sendVerbatim(port, method, path, body, Http.jsonHeaders("Authorization", "Bearer " + TOKEN));
    }

    HttpResponse<String> get(String path) {
        return send("GET", path, "");
    }

    JsonObject json(String path) {
        return successful(get(path));
    }

    /** Returns the status of each backup at a location, by id. */
    Map<String, String> backups(String location) {
        return json("/api/v1/backups?location=" + location).objects("backups").stream()
                .collect(Collectors.toMap(backup -> backup.string("backup_id"), backup -> backup.string("status")));
    }

    List<JsonObject> jobs() {
        return json("/api/v1/jobs").objects("jobs");
    }

    /** Starts a job, and returns its result when it has completed. */
    JsonObject complete(String method, String path, String body) {
        JsonObject job = awaitEnd(successful(send(method, path, body)).string("job_id"));
        assertThat(job.string("state"))
                .as("%s %s: %s", method, path, job.optionalString("last_error"))
                .isEqualTo("completed");
        return job.object("result");
    }

    /** Returns a job when it has ended. */
    JsonObject awaitEnd(String id) {
        return await("the end of job " + id)
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () -> json("/api/v1/jobs/" + id),
                        job -> !List.of("pending", "running").contains(job.string("state")));
    }

    /** Parses an answer that must report success. */
    static JsonObject successful(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 202);
        return JsonReader.object(answer.body().getBytes(UTF_8), MAX_BYTES);
    }
}
