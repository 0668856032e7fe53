package dev.outrigger.example.guards;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.job.metrics.TaskMetrics;
import dev.outrigger.backup.internal.job.queue.FileTaskStore;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.queue.TaskStore;
import dev.outrigger.backup.internal.node.http.JobRoutes;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Timeouts;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the jobs API of a complete sidecar over HTTP. */
final class JobsTest {

    private static final String WRITER = "Bearer wr1te";
    private static final String READER = "Bearer r3ad";

    @TempDir
    private static Path directory;

    private final HttpClient client = HttpClient.newHttpClient();
    private final CountDownLatch proceed = new CountDownLatch(1);
    private final TaskStore store =
            FileTaskStore.open(directory.resolve(UUID.randomUUID().toString()));
    private final TaskQueue queue = TaskQueue.builder(store)
            .type("copy", TaskOptions.defaults(), this::copy)
            .closeTimeout(Duration.ofSeconds(20))
            .build();
    private final OpsSidecar sidecar = OpsSidecar.builder("node-1")
            .listen("127.0.0.1", 0)
            .drainDelay(Duration.ZERO)
            .install(registrar -> registrar
                    .routes(context -> JobRoutes.of(queue, context.adminPrefix(), context::isDraining))
                    .prefixedMetrics(context -> TaskMetrics.of(context.metricsPrefix(), queue))
                    .whenStarted(context -> queue.start())
                    .whenDrained(queue::close))
            .auth(BearerAuth.of("reader", "r3ad", Permission.READ).and("writer", "wr1te", Permission.WRITE))
            .metrics(MetricsSource.of("own", List.of(MetricFamily.gauge("depth", "Depth.", () -> 1))))
            .start();

    private TaskResult copy(JobContext context) throws InterruptedException {
        context.log("copying " + context.task().payload());
        while (!proceed.await(10, TimeUnit.MILLISECONDS)) {
            context.throwIfStopping();
        }
        context.progress(TaskProgress.ofPhase("copy").bytes(5, 5));
        return TaskResult.of(json -> json.field("files", 3L));
    }

    @AfterEach
    void close() {
        sidecar.close();
        store.close();
    }

    private String path(Job task) {
        return "/api/v1/jobs/" + task.id();
    }

    private HttpResponse<String> call(String method, String path, String token) {
        return Http.sendVerbatim(sidecar.address().getPort(), method, path, "", "Authorization", token);
    }

    @Test
    void aClientFollowsAJobToItsEnd() throws Exception {
        Job task = queue.enqueue(TaskRequest.of("copy", "kv"));
        URI uri = URI.create("http://127.0.0.1:" + sidecar.address().getPort() + path(task) + "/events");
        HttpRequest request =
                HttpRequest.newBuilder(uri).header("Authorization", READER).build();
        HttpResponse<Stream<String>> events = client.send(request, BodyHandlers.ofLines());
        assertThat(events.headers().firstValue("Content-Type")).hasValue("text/event-stream");
        List<String> kinds = new ArrayList<>();
        try (Stream<String> lines = events.body()) {
            for (Iterator<String> each = lines.iterator(); each.hasNext(); ) {
                String line = each.next();
                if (line.startsWith("event: ")) {
                    kinds.add(line.substring("event: ".length()));
                    proceed.countDown();
                }
                if (line.startsWith("data: ") && kinds.get(kinds.size() - 1).equals("end")) {
                    assertThat(line).contains("\"state\":\"completed\"").endsWith("\"result\":{\"files\":3}}");
                }
            }
        }
        assertThat(kinds).startsWith("state").endsWith("progress", "state", "end");
        assertThat(call("GET", path(task), READER).body()).endsWith("\"result\":{\"files\":3}}\n");
        assertThat(call("GET", "/api/v1/jobs", READER).body()).startsWith("{\"jobs\":[{\"id\":\"" + task.id());
    }

    @Test
    void onlyAWriterCancelsAndRetries() {
        Job task = queue.enqueue(TaskRequest.of("copy", "kv"));
        await().until(() -> state(task) == TaskState.RUNNING);
        assertThat(call("POST", path(task) + "/cancel", READER).statusCode()).isEqualTo(403);
        assertThat(call("POST", path(task) + "/cancel", WRITER).statusCode()).isEqualTo(200);
        await().until(() -> state(task) == TaskState.CANCELED);
        assertThat(call("POST", path(task) + "/retry", WRITER).statusCode()).isEqualTo(200);
        assertThat(call("POST", path(task) + "/retry", WRITER).statusCode()).isEqualTo(409);
        sidecar.drain();
        assertThat(call("POST", path(task) + "/retry", WRITER).headers().firstValue("Retry-After"))
                .hasValue("5");
        assertThat(call("POST", path(task) + "/cancel", WRITER).statusCode()).isEqualTo(200);
    }

    private TaskState state(Job task) {
        return queue.find(task.id()).orElseThrow().state();
    }

    @Test
    void metricsCountTasksByState() {
        proceed.countDown();
        Job done = queue.enqueue(TaskRequest.of("copy", "kv"));
        Job strange = queue.enqueue(TaskRequest.of("strange", ""));
        await().until(() -> state(done).isFinal() && state(strange).isFinal());
        await().untilAsserted(
                        () -> assertThat(call("GET", "/metrics", READER).body()).contains("""
                # HELP outrigger_tasks Jobs, by state.
                # TYPE outrigger_tasks gauge
                outrigger_tasks{state="pending"} 0
                outrigger_tasks{state="running"} 0
                outrigger_tasks{state="completed"} 1
                outrigger_tasks{state="failed"} 1
                outrigger_tasks{state="canceled"} 0
                # HELP outrigger_tasks_waiting Pending jobs that wait for an external system, such as a store that does not answer.
                # TYPE outrigger_tasks_waiting gauge
                outrigger_tasks_waiting 0
                # HELP outrigger_tasks_completed_total Jobs completed by this process.
                # TYPE outrigger_tasks_completed_total counter
                outrigger_tasks_completed_total{type="copy"} 1
                # HELP outrigger_tasks_failed_total Jobs that failed permanently in this process.
                # TYPE outrigger_tasks_failed_total counter
                outrigger_tasks_failed_total{type="copy"} 0
                outrigger_tasks_failed_total{type="unknown"} 1
                # HELP outrigger_tasks_unreadable_total Job records that could not be read.
                # TYPE outrigger_tasks_unreadable_total counter
                outrigger_tasks_unreadable_total 0
                """));
    }

    @Test
    void closingTheSidecarClosesTheQueueAndItsEventStreams() throws Exception {
        Job task = queue.enqueue(TaskRequest.of("copy", "kv"));
        await().until(() -> state(task) == TaskState.RUNNING);
        try (Socket socket = new Socket("127.0.0.1", sidecar.address().getPort())) {
            socket.setSoTimeout((int) Timeouts.WAIT.toMillis());
            String request = "GET " + path(task) + "/events HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: " + READER
                    + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            BufferedReader stream = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            assertThat(stream.lines().anyMatch("event: state"::equals)).isTrue();
            sidecar.close();
            StringWriter rest = new StringWriter();
            stream.transferTo(rest);
            assertThat(rest.toString()).doesNotContain("event: end").endsWith("0\r\n\r\n");
        }
        assertThat(state(task)).isEqualTo(TaskState.PENDING);
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().startsWith("outrigger-task"));
    }
}
