package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobSubject;
import dev.outrigger.backup.internal.job.queue.TaskConflictException;
import dev.outrigger.backup.internal.job.queue.TaskQuery;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskRefusedException;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.job.queue.UnknownTaskException;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Method;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Query;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Serves {@code /jobs} below the prefix of the admin API: the background tasks, which clients see as jobs.
 *
 * <pre>
 *   GET  …/jobs                         {"jobs":[…],"next":"…"|null}, the newest first; ?limit, ?cursor, ?state, ?role
 *   GET  …/jobs/{id}                    one job
 *   GET  …/jobs/{id}/events             its events: state, progress and log, finally end
 *   POST …/jobs/{id}/cancel             200 and the job, 409 if it has completed or failed
 *   POST …/jobs/{id}/retry              200 and the job, 409 if it has neither failed nor been canceled
 * </pre>
 *
 * <p>A job is {@code {"id","type","state","priority","attempts","max_attempts","waits","progress":{"phase","done_bytes",
 * "total_bytes","done_shards","total_shards","remaining_seconds"},"last_error","created_at","updated_at","finished_at","result"}}.
 * {@link JobTree} adds what it is about, and its parts.
 */
public final class JobRoutes {

    static final int DEFAULT_LIMIT = 100;
    static final int MAX_LIMIT = 1_000;
    private static final Pattern EVENT_ID = Pattern.compile("[0-9]{1,18}");

    private static final Log LOG = Log.of("outrigger.task");

    static final Problem UNKNOWN = Problem.notFound(
            "This node has no job with this id. Check the id, and ask the node that has accepted the job."
                    + " The records of old jobs are removed.");
    private static final Problem BAD_CURSOR =
            Problem.badRequest("Query parameter cursor: expected what an answer gave as next");
    private static final Problem BAD_STATE =
            Problem.badRequest("Query parameter state: expected pending, running, completed, failed or canceled");
    private static final Problem BAD_ROLE =
            Problem.badRequest("Query parameter role: expected main, part or background");

    private final TaskQueue queue;
    private final BooleanSupplier draining;

    private JobRoutes(TaskQueue queue, BooleanSupplier draining) {
        this.queue = queue;
        this.draining = draining;
    }

    /**
     * Returns the routes.
     *
     * @param prefix the path prefix of the admin API, such as {@code /api/v1}
     * @param draining called before a job is retried; a running job can be canceled while the node drains
     */
    public static List<Route> of(TaskQueue queue, String prefix, BooleanSupplier draining) {
        JobRoutes routes = new JobRoutes(queue, draining);
        String one = prefix + "/jobs/{id}";
        return List.of(
                Route.get(prefix + "/jobs")
                        .summary("The background jobs, newest first")
                        .describedBy(JobRoutesOpenApi.LIST)
                        .handledBy(routes::list),
                Route.get(one)
                        .summary("One job")
                        .describedBy(JobRoutesOpenApi.GET)
                        .handledBy(routes::get),
                Route.get(one + "/events")
                        .summary("The events of a job, as a stream")
                        .describedBy(JobRoutesOpenApi.EVENTS)
                        .handledBy(routes::events),
                Route.writing(Method.POST, one + "/cancel")
                        .summary("Cancels a job")
                        .describedBy(JobRoutesOpenApi.CANCEL)
                        .handledBy(routes.changeHandler(queue::cancel)),
                Route.writing(Method.POST, one + "/retry")
                        .summary("Retries a failed or canceled job")
                        .describedBy(JobRoutesOpenApi.RETRY)
                        .handledBy(routes.unlessDraining(routes.changeHandler(queue::retry))));
    }

    private Response list(Request request) {
        Query query = request.query();
        int limit = query.number("limit", 1, MAX_LIMIT).orElse(DEFAULT_LIMIT);
        Optional<JobSubject.Role> role = query.first("role")
                .map(word ->
                        TypedValues.constant(word, JobSubject.Role.values()).orElseThrow(BAD_ROLE::asException));
        JobTree tree = new JobTree(queue);
        // Reads one job more than the limit to find out whether there is a next page.
        List<Job> found = queue
                .list(new TaskQuery(state(query), cursor(query), role.isPresent() ? Integer.MAX_VALUE : limit + 1))
                .stream()
                .filter(job -> role.isEmpty() || tree.role(job) == role.get())
                .limit(limit + 1L)
                .toList();
        List<Job> jobs = found.subList(0, Math.min(limit, found.size()));
        String next = found.size() > limit ? jobs.get(limit - 1).id().value() : null;
        return Response.json(
                200,
                JsonWriter.object(
                        json -> json.objects("jobs", jobs, tree::write).field("next", next)));
    }

    private static Optional<TaskId> cursor(Query query) {
        return query.first("cursor").map(text -> id(text).orElseThrow(BAD_CURSOR::asException));
    }

    private static Optional<TaskState> state(Query query) {
        return query.first("state")
                .map(word -> TypedValues.constant(word, TaskState.values()).orElseThrow(BAD_STATE::asException));
    }

    private Response get(Request request) {
        Job job = find(request);
        return Response.json(200, JsonWriter.object(json -> new JobTree(queue).write(json, job)));
    }

    private Job find(Request request) {
        return queue.find(pathId(request)).orElseThrow(UNKNOWN::asException);
    }

    private Response events(Request request) {
        Job job = find(request);
        OptionalLong lastEventId = lastEventId(request);
        // Browsers reconnect after the last event. The status 204 tells them to stop.
        if (job.state().isFinal() && queue.eventsAfter(job.id(), lastEventId).isEmpty()) {
            return Response.empty(204);
        }
        return Response.events(new JobEventStream(queue, job.id(), lastEventId));
    }

    /** Returns the last event that the client has received; empty if there is none, or the id is not valid. */
    private static OptionalLong lastEventId(Request request) {
        Optional<String> id = request.header("Last-Event-ID")
                .filter(text -> EVENT_ID.matcher(text).matches());
        return id.isPresent() ? OptionalLong.of(Long.parseLong(id.get())) : OptionalLong.empty();
    }

    private Handler unlessDraining(Handler handler) {
        return request -> {
            if (draining.getAsBoolean()) {
                throw ErrorMapping.DRAINING.asException();
            }
            return handler.handle(request);
        };
    }

    /** Returns a handler that converts the exceptions of the queue into problem responses. */
    private Handler changeHandler(Function<TaskId, Job> change) {
        return request -> {
            try {
                return Response.json(200, JobJson.of(queue, change.apply(pathId(request))));
            } catch (UnknownTaskException e) {
                throw UNKNOWN.asException();
            } catch (TaskConflictException e) {
                throw Problem.of(409, String.valueOf(e.getMessage())).asException();
            } catch (TaskRefusedException e) {
                throw ErrorMapping.answer(e);
            } catch (TaskStoreException e) {
                throw answer(e, request);
            }
        };
    }

    private static RuntimeException answer(TaskStoreException e, Request request) {
        if (e.reason() == TaskStoreException.Reason.CLOSED) {
            return ErrorMapping.CLOSED.asException();
        }
        LOG.warn("Request {} has not changed its job", request.requestId(), e);
        return Problem.of(500, IoCause.of(e).explain("Cannot record the change in the node's state directory"))
                .asException();
    }

    private static TaskId pathId(Request request) {
        return id(request.pathParameter("id")).orElseThrow(UNKNOWN::asException);
    }

    private static Optional<TaskId> id(String text) {
        try {
            return Optional.of(new TaskId(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
