package dev.outrigger.backup.internal.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.BackupService;
import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.SavedAttemptData;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.result.BackupResult;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.ops.SidecarContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Serves {@code POST /backup} below the prefix of the admin API: makes a backup, and responds when the backup has ended. */
public final class BackupRoutes {

    public static final String TAG = "backups";

    static final String NOT_ALLOWED = "The location is outside the allowed roots.";
    static final String NO_BACKUP = "The backup does not exist. If it was deleted, the error says when and why.";
    static final String STORE_REFUSES =
            "The store refuses the request, and a retry does not help. The response has the reason.";
    static final String NO_STORE = "The node is starting or draining, or the store does not answer.";

    private static final JsonSchema OUTCOME = BackupResult.schema();

    private static final JsonSchema REQUEST = JsonSchema.object()
            .optional(
                    "backup_id",
                    JsonSchema.string(),
                    "Letters, digits, dots, underscores and hyphens, beginning with a letter or digit. It must not"
                            + " contain two dots in a row, equal cluster or end in -cluster. The default is a new id"
                            + " such as manual-20261130T091500Z-6f0c2a9d, so give an id if a repeated request must not"
                            + " make a second backup.")
            .optional("location", JsonSchema.string(), "Where to store the backup. " + RequestDefaults.OF_LOCATION)
            .optional(
                    "table_names",
                    JsonSchema.listOf(JsonSchema.string()),
                    "The tables to back up. The default is all tables.")
            .optional(
                    "rule",
                    JsonSchema.string(),
                    "The retention rule that may delete this backup, normally the one named default. Without it, the"
                            + " backup stays until an operator deletes it.");

    private static final Operation OPERATION = Operation.of(TAG)
            .details("The body {} backs up all tables under a new id. The job continues if the client disconnects.")
            .query(
                    "wait",
                    JsonSchema.integer(0, JobResponse.MAX_WAIT_SECONDS),
                    "Seconds to wait for the end of the job before responding with 202. A duration such as 5m works"
                            + " too. Default: " + JobResponse.DEFAULT_WAIT_SECONDS + ".")
            .header("Prefer", JsonSchema.string(), "respond-async is the same as wait=0.")
            .requestBody(REQUEST)
            .responses(200, "The backup exists, with all tables or some.", Response.JSON, OUTCOME)
            .responses(202, "The backup is still running.", Response.JSON, OUTCOME)
            .responses(500, "All tables failed, and there is no backup.", Response.JSON, OUTCOME)
            .error(400, "The request is malformed.")
            .error(403, NOT_ALLOWED)
            .error(404, "A table does not exist.")
            .error(409, "A backup with this id exists, or is being written, or the node lacks its recipients.")
            .error(501, "The store does not support conditional writes.")
            .error(502, STORE_REFUSES)
            .error(503, NO_STORE)
            .error(507, "There is not enough free space.");

    private BackupRoutes() {}

    public static List<Route> of(
            BackupService service, RequestDefaults defaults, JobResponse jobResponse, SidecarContext sidecar) {
        return List.of(Route.writing(Method.POST, sidecar.adminPrefix() + "/backup")
                .summary("Creates a backup, and waits for it unless ?wait=0. The JSON body may be {}")
                .describedBy(OPERATION)
                .handledBy(ErrorMapping.wrap(request -> backup(request, service, defaults, jobResponse))));
    }

    private static Response backup(
            Request request, BackupService service, RequestDefaults defaults, JobResponse jobResponse)
            throws IOException, RejectedRequestException {
        Duration wait = JobResponse.waitTime(request);
        BackupRequestBody body =
                ErrorMapping.parse(() -> BackupRequestBody.of(request, OPERATION, defaults, service::newId));
        jobResponse.requireAccepting();
        request.notes().operation("backup " + body.id()).backend(body.location().toString());
        Job job = service.submit(body.id(), body.location(), body.tables(), body.rule());
        return jobResponse.respond(
                job.id(),
                wait,
                ended -> ended(body.id(), ended),
                () -> jobResponse.accepted(
                        job, BackupResult.running(body.id(), job.id()).encode()));
    }

    private static Response ended(BackupId id, Job job) {
        if (job.state() == TaskState.COMPLETED) {
            return Response.json(200, job.result().json().orElse("{}").getBytes(UTF_8));
        }
        SavedAttemptData outcome = SavedAttemptData.of(job);
        if (job.state() == TaskState.FAILED && outcome.isConflict()) {
            throw Problem.of(409, job.lastError().orElse("The id of the backup is taken. Choose another one."))
                    .asException();
        }
        byte[] document =
                outcome.result().json().map(text -> text.getBytes(UTF_8)).orElseGet(() -> failed(id, job));
        return Response.json(500, document);
    }

    /** Returns the document of a backup of which only the job's error is known. */
    private static byte[] failed(BackupId id, Job job) {
        String error =
                job.state() == TaskState.CANCELED ? "canceled" : job.lastError().orElse("The job has failed.");
        List<TableName> tables = BackupTask.JOB.inputOf(job).tables();
        return BackupResult.failed(id, job.id(), tables, error).encode();
    }
}
