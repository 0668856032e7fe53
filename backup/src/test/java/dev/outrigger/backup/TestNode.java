package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Method;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Response;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;

/**
 * A node with two tables, backups in memory, and a manual clock. It can be closed and opened again with the same data.
 *
 * <p>Tasks run on the threads of the queue. Retries and scheduled jobs wait for {@link #advance}. An outage ends an attempt at once, as if it
 * had lasted too long, unless the settings have {@link BackupsBuilder#retryFor}.
 */
final class TestNode implements AutoCloseable {

    /** The location of the backups. */
    static final String TEST_LOCATION = "s3://bucket/backups";

    private static final int MAX_BYTES = 32 * 1024 * 1024;

    private final String id;
    private final Path directory;
    final ManualClock clock = new ManualClock();
    final TestTables tables;
    final MemoryPlanStore plans = new MemoryPlanStore();
    private final Map<String, MemoryStore> stores = new ConcurrentHashMap<>();
    private final UnaryOperator<BackupsBuilder> settings;
    Backups backups;
    TestSidecar sidecar;

    TestNode(Path directory) throws IOException {
        this(directory, builder -> builder);
    }

    TestNode(Path directory, UnaryOperator<BackupsBuilder> settings) throws IOException {
        this(directory, "node-1", settings);
    }

    /** @param id unlike that of other nodes at the same location: a node removes what it has left there */
    TestNode(Path directory, String id, UnaryOperator<BackupsBuilder> settings) throws IOException {
        this.id = id;
        this.directory = directory;
        this.settings = settings;
        this.tables = new TestTables(directory.resolve("data"));
        tables.put("orders", Map.of("0/data/a", "alpha", "1/data/b", "beta"));
        tables.put("users", Map.of("0/data/c", "gamma"));
    }

    /** Opens the node, and starts its jobs. */
    TestNode start() throws IOException {
        install(new TestSidecar());
        sidecar.start();
        return this;
    }

    /** Opens the node, and installs it in a sidecar that has not started. */
    TestNode install(TestSidecar target) throws IOException {
        return install(target, settings);
    }

    TestNode install(TestSidecar target, UnaryOperator<BackupsBuilder> others) throws IOException {
        AllowedLocations roots = AllowedLocations.of(List.of(Location.parse("s3://bucket")));
        BackupsBuilder builder = Backups.builder(id, "kv-node", "1.0", tables, tables, directory.resolve("ops"))
                .root("s3://bucket")
                .plans(plans)
                .clock(clock)
                .nanoTime(clock)
                .opener(location -> {
                    roots.check(location);
                    return store(location.toString());
                });
        backups = others.apply(builder).open();
        sidecar = target;
        backups.install(sidecar);
        return this;
    }

    /** Returns the store at a location. */
    MemoryStore store(String location) {
        return stores.computeIfAbsent(location, any -> new MemoryStore());
    }

    MemoryStore store() {
        return store(TEST_LOCATION);
    }

    StoredBackup stored(String id) {
        return new StoredBackup(store().newClient(), new BackupId(id));
    }

    /** Closes the node like its sidecar does, and opens it again. */
    TestNode restart() throws Exception {
        close();
        return start();
    }

    /** Advances the clock, and starts the due tasks. */
    void advance(Duration time) {
        clock.advance(time);
        wakeQueue();
    }

    /** Makes the queue check the clock. */
    void wakeQueue() {
        post("/gc?dry_run=true", "{\"location\":\"s3://bucket/nothing\"}");
    }

    String get(String path) {
        return responseText(send(Method.GET, path, ""));
    }

    String post(String path, String body) {
        return responseText(send(Method.POST, path, body));
    }

    String delete(String path) {
        return responseText(send(Method.DELETE, path, ""));
    }

    /** Sends a request to a path below the prefix of the admin API. */
    Response send(Method method, String path, String body) {
        return sidecar.send(TestRequest.of(method, "/api/v1" + path, body));
    }

    /** Makes a backup of all tables, and waits for its end. */
    String backUp(String id) {
        return awaitResponse(send(Method.POST, "/backup", backupRequest(id)));
    }

    static String backupRequest(String id) {
        return "{\"backup_id\":\"" + id + "\",\"location\":\"" + TEST_LOCATION + "\"}";
    }

    static String backupRequest(String id, String more) {
        return "{\"backup_id\":\"" + id + "\",\"location\":\"" + TEST_LOCATION + "\"," + more + "}";
    }

    /** Waits for the response, and returns it as text. */
    static String awaitResponse(Response response) {
        Awaitility.await().until(() -> !responseText(response).equals("not yet"));
        return responseText(response);
    }

    /** Returns status and body without the final line feed, followed by the headers that a client uses. */
    static String responseText(Response response) {
        if (response instanceof AsyncResponse later) {
            return later.stage()
                    .toCompletableFuture()
                    .handle((answer, failure) -> failure == null ? responseText(answer) : responseText(failure))
                    .getNow("not yet");
        }
        CompleteResponse complete = (CompleteResponse) response;
        StringBuilder text =
                new StringBuilder(complete.status() + " " + new String(complete.body(), UTF_8).stripTrailing());
        complete.headers().stream()
                .filter(field -> !field.name().equals("Content-Type"))
                .forEach(field ->
                        text.append(' ').append(field.name()).append(": ").append(field.value()));
        return text.toString();
    }

    private static String responseText(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return cause instanceof ProblemException problem
                ? responseText(problem.problem().toResponse("request-1"))
                : "unexpected: " + cause;
    }

    static String problem(int status, String error) {
        return status + " {\"error\":\"" + error + "\",\"status\":" + status + ",\"request_id\":\"request-1\"}";
    }

    /** Parses the body of a response. */
    static JsonObject json(String text) {
        String body = text.substring(4, text.lastIndexOf('}') + 1);
        return JsonReader.object(body.getBytes(UTF_8), MAX_BYTES);
    }

    static String jobIdOf(String text) {
        return json(text).string("job_id");
    }

    JsonObject job(String id) {
        return json(get("/jobs/" + id));
    }

    /** Returns all jobs of a type, the newest first. */
    List<JsonObject> jobs(String type) {
        return json(get("/jobs?limit=1000")).objects("jobs").stream()
                .filter(job -> job.string("type").equals(type))
                .toList();
    }

    /** Waits until a job is in a state, and returns the job. */
    JsonObject await(String job, String state) {
        Awaitility.await()
                .untilAsserted(() -> assertThat(job(job).string("state")).isEqualTo(state));
        return job(job);
    }

    @Override
    public void close() throws Exception {
        sidecar.close();
        backups.close();
    }
}
