package dev.outrigger.backup.internal.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestRequest;
import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.CleanupTask;
import dev.outrigger.backup.internal.job.DroppedTableService;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.job.queue.ManualTaskQueue;
import dev.outrigger.backup.internal.node.cluster.ShardTask;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.EventSink;
import dev.outrigger.http.EventsResponse;
import dev.outrigger.http.Method;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Response;
import dev.outrigger.http.ServerSentEvent;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.http.RouteTable.RouteMatch;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskResult;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobRoutesTest {

    private static final String NO_PROGRESS =
            "{\"phase\":null,\"done_bytes\":0,\"total_bytes\":null,\"done_shards\":0,\"total_shards\":null,\"remaining_seconds\":null}";

    private boolean draining;
    private final ManualTaskQueue taskQueue = ManualTaskQueue.of(builder -> builder.maxPending(3)
            .type("backup", TaskOptions.defaults(), JobRoutesTest::backUp)
            .type("restore", TaskOptions.defaults(), context -> {
                throw TaskFailure.terminal("no such backup: b-1");
            }));
    private final RouteTable table = RouteTable.of("", JobRoutes.of(taskQueue.queue(), "/api/v1", () -> draining));

    private static TaskResult backUp(JobContext context) {
        context.log("table kv");
        context.progress(TaskProgress.ofPhase("shards").bytes(10, 20).shards(1, 2));
        return TaskResult.of(json -> json.field("status", "completed"));
    }

    private static String document(Job task, String state, int attempts, String rest) {
        return "{\"id\":\"" + task.id() + "\",\"type\":\"" + task.type() + "\",\"state\":\"" + state
                + "\",\"priority\":0,\"attempts\":" + attempts + ",\"max_attempts\":5,\"waits\":0,\"progress\":" + rest;
    }

    private static String pending(Job task) {
        return document(
                task,
                "pending",
                0,
                NO_PROGRESS + ",\"last_error\":null,\"created_at\":\"2026-11-21T12:00:00.000Z\","
                        + "\"updated_at\":\"2026-11-21T12:00:00.000Z\",\"finished_at\":null,\"result\":null}");
    }

    private static String ended(Job task, String state, int attempts, String progress, String error, String result) {
        return document(
                task,
                state,
                attempts,
                progress + ",\"last_error\":" + error + ",\"created_at\":\"2026-11-21T12:00:00.000Z\","
                        + "\"updated_at\":\"2026-11-21T12:00:00.000Z\",\"finished_at\":\"2026-11-21T12:00:00.000Z\","
                        + "\"result\":" + result + "}");
    }

    private static String completed(Job task) {
        return ended(
                task,
                "completed",
                1,
                "{\"phase\":\"shards\",\"done_bytes\":10,\"total_bytes\":20,\"done_shards\":1,\"total_shards\":2,\"remaining_seconds\":null}",
                "null",
                "{\"status\":\"completed\"}");
    }

    @Test
    void aJobIsShownInItsCurrentState() {
        Job task = taskQueue.enqueue("backup", "{\"secret\":\"location\"}");
        assertThat(get("/api/v1/jobs/" + task.id())).isEqualTo("200 " + pending(task));
        taskQueue.tick();
        assertThat(get("/api/v1/jobs/" + task.id())).isEqualTo("200 " + completed(task));
    }

    @Test
    void jobsAreListedPageByPageNewestFirst() {
        assertThat(get("/api/v1/jobs")).isEqualTo("200 {\"jobs\":[],\"next\":null}");
        Job first = taskQueue.enqueue("backup", "");
        taskQueue.tick();
        Job second = taskQueue.enqueue("backup", "");
        Job third = taskQueue.enqueue("backup", "");

        assertThat(get("/api/v1/jobs?limit=2"))
                .isEqualTo("200 {\"jobs\":[" + pending(third) + "," + pending(second) + "],\"next\":\"" + second.id()
                        + "\"}");
        assertThat(get("/api/v1/jobs?limit=2&cursor=" + second.id()))
                .isEqualTo("200 {\"jobs\":[" + completed(first) + "],\"next\":null}");
        assertThat(get("/api/v1/jobs?state=completed"))
                .isEqualTo("200 {\"jobs\":[" + completed(first) + "],\"next\":null}");
        assertThat(get("/api/v1/jobs?state=running")).isEqualTo("200 {\"jobs\":[],\"next\":null}");
    }

    @Test
    void aThousandPartsAndTheRoutineDoNotHideTheMainJobs() {
        ManualTaskQueue busy = ManualTaskQueue.of(builder -> {
            builder.declare(List.of(BackupTask.JOB, ShardTask.JOB, CleanupTask.JOB, DroppedTableService.JOB));
            for (String type : List.of("backup", "backup-shards", "gc", "compact")) {
                builder.type(type, TaskOptions.defaults(), context -> TaskResult.none());
            }
            return builder.type("dropped-table", TaskOptions.defaults(), context -> {
                throw TaskFailure.terminal("refused");
            });
        });
        Job failed = busy.enqueue("dropped-table", "{\"table\":\"kv\",\"location\":\"s3://bucket\"}");
        busy.tick();
        String request = """
                {"backup_id":"b1~2","location":"s3://bucket","token":"t1","ordered_at":"2026-11-21T12:00:00Z","scheduled":false}""";
        String part = """
                {"order_id":"o","backup_id":"b1~2","location":"s3://bucket","token":"t1","run":"r",\
                "created_at":"2026-11-21T12:00:00Z","table":"kv","shards":[0]}""";
        Job backup = busy.enqueue("backup", request);
        for (int i = 0; i < 1_000; i++) {
            busy.enqueue("backup-shards", part);
        }
        Job foreign = busy.enqueue("backup-shards", part.replace("t1", "t2"));
        Job routine = busy.enqueue("gc", "{\"location\":\"s3://bucket\",\"after_backup\":true}");
        Job hosts = busy.enqueue("compact", "{\"backup_id\":\"private\"}");
        RouteTable routes = RouteTable.of("", JobRoutes.of(busy.queue(), "", () -> false));

        List<JsonObject> main = jobs(routes, "role=main&limit=3");
        assertThat(main)
                .extracting(job -> job.string("id"))
                .containsExactly(
                        hosts.id().value(), backup.id().value(), failed.id().value());
        assertThat(main.get(0).has("backup_id")).isFalse();
        assertThat(main.get(1).string("backup_id")).isEqualTo("b1");
        assertThat(main.get(1).longValue("part_count")).isEqualTo(1_000);
        assertThat(main.get(1).objects("parts")).hasSize(20);
        assertThat(jobs(routes, "role=part&limit=1").get(0).string("parent_id"))
                .isEqualTo(backup.id().value());
        assertThat(jobs(routes, "role=background"))
                .extracting(job -> job.string("id"))
                .containsExactly(routine.id().value(), foreign.id().value());
    }

    private static List<JsonObject> jobs(RouteTable routes, String query) {
        return JsonReader.object(((CompleteResponse) response(routes, getRequest("/jobs?" + query))).body())
                .objects("jobs");
    }

    @Test
    void invalidParametersAre400() {
        assertThat(get("/api/v1/jobs?role=all"))
                .isEqualTo(problem(400, "Query parameter role: expected main, part or background"));
        assertThat(get("/api/v1/jobs?limit=0"))
                .isEqualTo(problem(400, "The query parameter limit must be a whole number from 1 to 1000."));
        assertThat(get("/api/v1/jobs?limit=1001")).startsWith("400 ");
        assertThat(get("/api/v1/jobs?limit=x")).startsWith("400 ");
        assertThat(get("/api/v1/jobs?cursor=../x"))
                .isEqualTo(problem(400, "Query parameter cursor: expected what an answer gave as next"));
        assertThat(get("/api/v1/jobs?cursor=")).startsWith("400 ");
        assertThat(get("/api/v1/jobs?state=done"))
                .isEqualTo(problem(
                        400, "Query parameter state: expected pending, running, completed, failed or canceled"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "%2e%2e", "a%20b", "a%0a", "%c3%a4"})
    void anUnknownJobIs404(String id) {
        String unknown = problem(
                404,
                "This node has no job with this id. Check the id, and ask the node that has accepted the job."
                        + " The records of old jobs are removed.");
        assertThat(get("/api/v1/jobs/" + id)).isEqualTo(unknown);
        assertThat(get("/api/v1/jobs/" + id + "/events")).isEqualTo(unknown);
        assertThat(post("/api/v1/jobs/" + id + "/cancel")).isEqualTo(unknown);
        assertThat(post("/api/v1/jobs/" + id + "/retry")).isEqualTo(unknown);
    }

    @Test
    void aPendingJobCanBeCanceledAndRetried() {
        Job task = taskQueue.enqueue("backup", "");
        String path = "/api/v1/jobs/" + task.id();
        assertThat(post(path + "/retry"))
                .isEqualTo(problem(
                        409,
                        "The state of the job is pending. Only a job that has failed or was canceled can be retried."));
        assertThat(post(path + "/cancel")).isEqualTo("200 " + ended(task, "canceled", 0, NO_PROGRESS, "null", "null"));
        assertThat(post(path + "/retry")).isEqualTo("200 " + pending(task));
        taskQueue.tick();
        assertThat(post(path + "/cancel"))
                .isEqualTo(problem(
                        409, "The state of the job is completed. It has ended, so there is nothing to cancel."));
        assertThat(post(path + "/retry"))
                .isEqualTo(
                        problem(
                                409,
                                "The state of the job is completed. Only a job that has failed or was canceled can be retried."));
    }

    @Test
    void aFailedJobHasItsError() {
        Job task = taskQueue.enqueue("restore", "");
        taskQueue.tick();
        assertThat(get("/api/v1/jobs/" + task.id()))
                .isEqualTo("200 " + ended(task, "failed", 1, NO_PROGRESS, "\"no such backup: b-1\"", "null"));
    }

    @Test
    void aDrainingNodeCancelsJobsButRetriesNone() {
        Job task = taskQueue.enqueue("backup", "");
        draining = true;
        assertThat(post("/api/v1/jobs/" + task.id() + "/cancel")).startsWith("200 ");
        assertThat(post("/api/v1/jobs/" + task.id() + "/retry"))
                .isEqualTo(problem(
                                503,
                                "The node is draining, and starts no job. End the drain, or in a cluster ask another member.")
                        + " 5");
        draining = false;
        taskQueue.enqueue("backup", "");
        taskQueue.enqueue("backup", "");
        taskQueue.enqueue("backup", "");
        assertThat(post("/api/v1/jobs/" + task.id() + "/retry"))
                .isEqualTo(problem(
                                503,
                                "Too many jobs are waiting on this node. Try again when some have ended, or cancel those that you do not need.")
                        + " 5");
        taskQueue.queue().close();
        assertThat(post("/api/v1/jobs/" + task.id() + "/retry"))
                .isEqualTo(problem(
                                503,
                                "The node is shutting down. Try again after its restart, or in a cluster ask another member.")
                        + " 5");
    }

    @Test
    void theEventsOfAJobAreSentAsTheyOccur() throws Exception {
        Job task = taskQueue.enqueue("backup", "");
        ReceivedEvents told = subscribe(task, "");
        taskQueue.tick();

        long id = 1_795_262_400_000_000L;
        String running = document(
                task,
                "running",
                1,
                NO_PROGRESS + ",\"last_error\":null,\"created_at\":\"2026-11-21T12:00:00.000Z\","
                        + "\"updated_at\":\"2026-11-21T12:00:00.000Z\",\"finished_at\":null,\"result\":null}");
        assertThat(told.text())
                .isEqualTo(event(id, "state", pending(task))
                        + event(id + 1, "state", running)
                        + event(id + 2, "log", "{\"time\":\"2026-11-21T12:00:00.000Z\",\"line\":\"table kv\"}")
                        + event(
                                id + 3,
                                "progress",
                                "{\"phase\":\"shards\",\"done_bytes\":10,\"total_bytes\":20,\"done_shards\":1,"
                                        + "\"total_shards\":2,\"remaining_seconds\":null}")
                        + event(id + 4, "state", completed(task))
                        + event(id + 5, "end", completed(task))
                        + "(end)");
        assertThat(subscribe(task, Long.toString(id + 3)).text())
                .isEqualTo(event(id + 4, "state", completed(task)) + event(id + 5, "end", completed(task)) + "(end)");
        for (String strange : List.of("", "7", "x", "-1", Long.toString(id + 99), "9".repeat(19))) {
            assertThat(subscribe(task, strange).text())
                    .isEqualTo(
                            event(id + 5, "state", completed(task)) + event(id + 5, "end", completed(task)) + "(end)");
        }
    }

    @Test
    void aClientThatHasSeenTheEndGets204() {
        Job task = taskQueue.enqueue("backup", "");
        taskQueue.tick();
        assertThat(responseText(getRequest("/api/v1/jobs/" + task.id() + "/events")
                        .withOnlyHeader("Last-Event-ID", "1795262400000005")))
                .isEqualTo("204 ");
    }

    @Test
    void aClientThatMissedTooManyEventsGetsTheCurrentState() throws Exception {
        ManualTaskQueue chatty = ManualTaskQueue.of(builder -> builder.type("chat", TaskOptions.defaults(), context -> {
            for (int line = 0; line < 200; line++) {
                context.log("x".repeat(500));
            }
            return TaskResult.of(json -> json.field("text", "x".repeat(9_000)));
        }));
        RouteTable routes = RouteTable.of("", JobRoutes.of(chatty.queue(), "", () -> false));
        Job task = chatty.enqueue("chat", "");
        ReceivedEvents told = new ReceivedEvents();
        String events = "/jobs/" + task.id() + "/events";
        ((EventsResponse) response(routes, getRequest(events)))
                .feed()
                .open(told)
                .close();
        assertThat(told.text()).startsWith("id: 1795262400000000\nevent: state\n");
        chatty.tick();
        ReceivedEvents late = new ReceivedEvents();
        ((EventsResponse) response(routes, getRequest(events).withOnlyHeader("Last-Event-ID", "1795262400000000")))
                .feed()
                .open(late)
                .close();
        assertThat(late.events).hasSize(2);
        assertThat(late.events.get(0).data())
                .contains("\"state\":\"completed\"")
                .endsWith("\"result\":null}");
    }

    private static String event(long id, String kind, String data) {
        return "id: " + id + "\nevent: " + kind + "\ndata: " + data + "\n\n";
    }

    private ReceivedEvents subscribe(Job task, String seen) throws Exception {
        TestRequest request = getRequest("/api/v1/jobs/" + task.id() + "/events");
        Response response = response(table, seen.isEmpty() ? request : request.withOnlyHeader("Last-Event-ID", seen));
        ReceivedEvents told = new ReceivedEvents();
        assertThat(((EventsResponse) response).feed().open(told)).isNotNull();
        return told;
    }

    /** A client that receives all events. */
    private static final class ReceivedEvents implements EventSink {

        private final List<ServerSentEvent> events = new ArrayList<>();
        private boolean ended;

        @Override
        public boolean send(ServerSentEvent event) {
            events.add(event);
            return true;
        }

        @Override
        public void end() {
            ended = true;
        }

        String text() {
            StringBuilder text = new StringBuilder();
            events.forEach(event -> text.append(new String(event.encode(), UTF_8)));
            return text.append(ended ? "(end)" : "").toString();
        }
    }

    private static String problem(int status, String error) {
        return status + " {\"error\":\"" + error + "\",\"status\":" + status + ",\"request_id\":\"request-1\"}";
    }

    private String get(String target) {
        return responseText(getRequest(target));
    }

    private String post(String path) {
        return responseText(TestRequest.of(Method.POST, path, ""));
    }

    private String responseText(TestRequest request) {
        CompleteResponse answer = (CompleteResponse) response(table, request);
        StringBuilder text =
                new StringBuilder(answer.status() + " " + new String(answer.body(), UTF_8).stripTrailing());
        answer.headers().stream()
                .filter(field -> field.name().equals("Retry-After"))
                .forEach(field -> text.append(' ').append(field.value()));
        return text.toString();
    }

    private static TestRequest getRequest(String target) {
        return TestRequest.of(Method.GET, target, "");
    }

    private static Response response(RouteTable table, TestRequest request) {
        RouteMatch match = table.match(request.path()).orElseThrow();
        try {
            return match.routes()
                    .route(request.method())
                    .orElseThrow()
                    .handler()
                    .handle(request.withPathParameters(match.parameters()));
        } catch (ProblemException problem) {
            return problem.problem().toResponse(request.requestId());
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}
