package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.file.DirectoryStore;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.ManualClock;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** The backups of a node in a sidecar without a transport, with a clock that the test advances. */
public final class RunningBackups {

    private final TestSidecar sidecar = new TestSidecar();
    private final Backups backups;

    /** @param stores wraps the store of each directory */
    public RunningBackups(
            BackupsBuilder builder, ManualClock clock, BiFunction<Location, ObjectStore, ObjectStore> stores)
            throws IOException {
        AllowedLocations roots = AllowedLocations.of(builder.roots);
        backups = builder.clock(clock)
                .nanoTime(clock)
                .opener(location -> stores.apply(location, DirectoryStore.open((FileLocation) location, roots)))
                .retryFor(OutageTracker.MAX_DURATION)
                .open();
        backups.install(sidecar);
        sidecar.start();
    }

    /** Sends a request to the admin API, and returns the id of the job that it has started, if any. */
    public Optional<String> send(Method method, String path, String body) {
        CompleteResponse response = exchange(method, path, body, 500);
        return response.body().length == 0
                ? Optional.empty()
                : JsonReader.object(response.body()).optionalString("job_id");
    }

    /** Sends a request that must succeed, and returns the answer. */
    public JsonObject ask(Method method, String path, String body) {
        return JsonReader.object(exchange(method, path, body, 300).body());
    }

    private CompleteResponse exchange(Method method, String path, String body, int statusLimit) {
        Response response = sidecar.send(TestRequest.of(method, "/api/v1" + path, body));
        while (response instanceof AsyncResponse later) {
            response = later.stage()
                    .toCompletableFuture()
                    .orTimeout(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
        CompleteResponse complete = (CompleteResponse) response;
        assertThat(complete.status()).as(new String(complete.body(), UTF_8)).isLessThan(statusLimit);
        return complete;
    }

    /** Runs all checks, and returns the messages of those that fail, by name. */
    public Map<String, String> failingChecks() throws Exception {
        Map<String, String> failing = new TreeMap<>();
        for (Map.Entry<String, HealthCheck> check : sidecar.checks.entrySet()) {
            HealthResult result = check.getValue().check();
            if (result.status() != HealthStatus.HEALTHY) {
                failing.put(
                        check.getKey(),
                        result.message().orElse("")
                                + Objects.toString(result.details().get("further_problems"), ""));
            }
        }
        return failing;
    }

    public boolean waitsForRestore() {
        return sidecar.gates.stream().anyMatch(gate -> gate.name().equals("backup-wait-for-restore") && !gate.isOpen());
    }

    public List<Job> jobs() {
        return List.copyOf(backups.jobs());
    }

    public boolean isStalled(Job job) {
        return backups.queue().isStalled(job);
    }

    public Backups backups() {
        return backups;
    }

    public void close() throws Exception {
        sidecar.close();
    }
}
