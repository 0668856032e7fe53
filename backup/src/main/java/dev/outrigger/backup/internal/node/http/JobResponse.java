package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.UnknownTaskException;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.SidecarContext;
import dev.outrigger.task.TaskId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Responds to requests that begin jobs.
 *
 * <p>A client can wait for the end of its job. No thread is blocked meanwhile, and the job does not depend on the client.
 *
 * <pre>
 *   job ended ─────────────────────────────► response with the outcome
 *   client has waited long enough ─┐
 *   queue closes                  ─┼───────► response of a running job
 *   client disconnects            ─┘         (nobody reads it)
 * </pre>
 *
 * <p>The first of these events removes the timer and the listener.
 */
public final class JobResponse {

    /** Describes the field {@code job_id} of a response with the status 202. */
    static final String JOB_ID = "The job that does the work. The header Location has its path.";

    static final int DEFAULT_WAIT_SECONDS = 600;
    static final int MAX_WAIT_SECONDS = 3600;
    private static final Problem STARTING = Problem.busy(
            "The node is starting, and takes no jobs yet. Try again in a few seconds.", ErrorMapping.RETRY_SECONDS);
    private static final Problem BAD_WAIT = Problem.badRequest("Query parameter wait: expected whole seconds from 0 to "
            + MAX_WAIT_SECONDS + ", such as 30, 30s, 5m or PT30S");

    private final TaskQueue queue;
    private final SidecarContext sidecar;
    private final BooleanSupplier started;

    /** @param started tells whether the queue accepts jobs: not before the host's tables are available */
    public JobResponse(TaskQueue queue, SidecarContext sidecar, BooleanSupplier started) {
        this.queue = queue;
        this.sidecar = sidecar;
        this.started = started;
    }

    /** Responds with 503 while the node starts or drains. */
    public void requireAccepting() {
        if (sidecar.isDraining()) {
            throw ErrorMapping.DRAINING.asException();
        }
        if (!started.getAsBoolean()) {
            throw STARTING.asException();
        }
    }

    /** Returns a response with status 202 and the path of the job. */
    public Response accepted(Job job, byte[] document) {
        return Response.json(202, document).withHeader("Location", sidecar.adminPath("/jobs/" + job.id()));
    }

    /** Returns a response with status 202 for a job that works on one backup: {@code {backup_id, job_id, status}} and further fields. */
    public Response accepted(Job job, BackupId id, String status, JsonWriter.Part more) {
        byte[] document = JsonWriter.object(json -> more.writeTo(json.field("backup_id", id.clientId())
                .field("job_id", job.id().value())
                .field("status", status)));
        return accepted(job, document);
    }

    /**
     * Returns how long a client wants to wait for the end of its job, from {@code ?wait=30} or {@code ?wait=30s}. Zero means not at all, and is the default
     * with {@code Prefer: respond-async}.
     */
    static Duration waitTime(Request request) {
        boolean async = request.headers("Prefer").stream()
                .flatMap(header -> Stream.of(header.split(",")))
                .map(preference -> preference.split(";", 2)[0].strip())
                .anyMatch("respond-async"::equalsIgnoreCase);
        return Duration.ofSeconds(request.query()
                .first("wait")
                .map(text -> TypedValues.seconds(text, 0, MAX_WAIT_SECONDS).orElseThrow(BAD_WAIT::asException))
                .orElse(async ? 0 : DEFAULT_WAIT_SECONDS));
    }

    /**
     * Responds when a job has ended, or when the client has waited long enough.
     *
     * @param wait how long the client waits; zero for not at all
     * @param ended creates the response for an ended job, on the ops lane; throws what a handler may throw
     * @param running creates the response for a job that still runs
     */
    Response respond(TaskId job, Duration wait, Function<Job, Response> ended, Supplier<Response> running) {
        if (wait.isZero()) {
            return running.get();
        }
        CompletableFuture<Job> end;
        try {
            end = queue.whenEnded(job);
        } catch (UnknownTaskException e) {
            return running.get(); // It has ended, and its record was removed since.
        }
        CompletableFuture<Response> response = new CompletableFuture<>();
        EventLoopScheduler.Timer timer = sidecar.loop().schedule(() -> end.cancel(false), wait);
        end.whenComplete((task, failure) -> {
            timer.cancel();
            if (failure == null) {
                respondOnExecutor(response, () -> ended.apply(task), running);
            } else {
                response.complete(running.get());
            }
        });
        return Response.longPoll(response, () -> end.cancel(false));
    }

    private void respondOnExecutor(
            CompletableFuture<Response> response, Supplier<Response> ended, Supplier<Response> running) {
        try {
            sidecar.lane().execute(() -> {
                try {
                    response.complete(ended.get());
                } catch (RuntimeException e) {
                    response.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            response.complete(running.get()); // The sidecar closes, or the process has no thread left.
        }
    }
}
