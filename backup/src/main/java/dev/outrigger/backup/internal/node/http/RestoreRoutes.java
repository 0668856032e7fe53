package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.RestoreService;
import dev.outrigger.backup.internal.job.StoredBackupService;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.result.TableResults;
import dev.outrigger.backup.internal.operation.restore.DryRunDepth;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.operation.restore.RestorePreview;
import dev.outrigger.backup.internal.operation.restore.RestoreRequest;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.SidecarContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Serves {@code POST /restore} below the prefix of the admin API: validates the request, and then restores tables in the background. */
public final class RestoreRoutes {

    private static final JsonSchema TABLE = JsonSchema.object()
            .field("name", JsonSchema.string(), "The name that the table has after the restore.")
            .field(
                    "status",
                    JsonSchema.enumOf("triggered", "skipped", "failed"),
                    "It is triggered if the table is to be restored, and skipped if it stays as it is.")
            .field("error", JsonSchema.string().nullable(), "Why the table cannot be restored. Otherwise null.")
            .optional(
                    "replaces", JsonSchema.bool(), "In a dry run, whether the restore would replace an existing table.")
            .optional(
                    "set_aside",
                    JsonSchema.string(),
                    "In a dry run, the directory of the node that would get a copy of the replaced table. In the job's"
                            + " result, this field names the copy itself. Only tables in directories are set aside.");

    static final JsonSchema OUTCOME = JsonSchema.object()
            .field(
                    "job_id",
                    JsonSchema.string().nullable(),
                    JobResponse.JOB_ID + " Null for a dry run that needs no job.")
            .field("tables", JsonSchema.listOf(TABLE))
            .field(
                    "status",
                    JsonSchema.enumOf("triggered", "checked"),
                    "It is triggered if a job has started, and checked after a dry run without a job.")
            .optional(
                    "omitted",
                    JsonSchema.integer(1, Integer.MAX_VALUE),
                    "The number of tables for which the list has no room.")
            .optional("download_bytes", JsonSchema.integer(), "In a dry run, how much the restore would download.")
            .optional("restored_bytes", JsonSchema.integer(), "In a dry run, the size of the tables after unpacking.")
            .optional(
                    "usable_bytes",
                    JsonSchema.integer().nullable(),
                    "In a dry run, the free space for the tables. Null if it is unknown.")
            .optional(
                    "estimated_seconds",
                    JsonSchema.integer().nullable(),
                    "In a dry run, how long the restore would take. Null until this process has measured a comparable"
                            + " job, and if the restore would have to wait.")
            .optional(
                    "warnings",
                    DestructiveRequest.WARNINGS,
                    "Names a backup or member that the restore must wait for, the replaced tables that would"
                            + " be removed at once for lack of space, and the unknown names that the node has"
                            + " ignored.")
            .named("RestoreOrdered");

    private static final JsonSchema DRY_RUN = JsonSchema.enumOf("files", "metadata", "data", "true", "false");

    private static final JsonSchema REQUEST = JsonSchema.object()
            .field("backup_id", JsonSchema.string())
            .optional("location", JsonSchema.string(), "Where the backup is. " + RequestDefaults.OF_LOCATION)
            .optional(
                    "table_names",
                    JsonSchema.listOf(JsonSchema.string()),
                    "The tables to restore. The default is all tables in the backup. An empty list is refused with"
                            + " overwrite.")
            .optional(
                    "restore_mode",
                    JsonSchema.enumOf(RestoreMode.values()),
                    "What to do if a table exists: fail_if_exists (the default) rejects the whole request,"
                            + " skip_if_exists keeps the table, and overwrite replaces it.")
            .optional(
                    "rename",
                    JsonSchema.mapOf(JsonSchema.string()),
                    "New table names by their names in the backup. restore_mode applies to the new name. This does not"
                            + " select tables: without table_names, all other tables are restored under their own"
                            + " names. If overwrite would then replace one of them, the request is refused.")
            .optional(
                    "dry_run",
                    JsonSchema.anyOf(JsonSchema.bool(), DRY_RUN),
                    "The same as the query parameter dry_run.");

    private static final Operation OPERATION = Operation.of(BackupRoutes.TAG)
            .query(
                    "dry_run",
                    DRY_RUN,
                    "Restores nothing, and reports what the restore would do. files checks the sizes of the files, and"
                            + " metadata or true also checks the tables' metadata. data reads every byte, in a"
                            + " verification job.")
            .requestBody(REQUEST)
            .details("Checks the backup and starts a job. The job's result has the status completed or partial, and"
                    + " lists the tables, each with the status completed, skipped or failed and an error."
                    + " Damage that is found during the download fails only the affected table. The backup"
                    + " cannot be deleted during the restore, unless the location is read-only to this node.")
            .responses(200, "The dry run found no problem.", Response.JSON, OUTCOME)
            .responses(202, "The job is accepted.", Response.JSON, OUTCOME)
            .error(
                    400,
                    DestructiveRequest.REFUSED + " This status is also returned if a table is not in the backup,"
                            + " or if a request with rename would replace a table that it does not name.")
            .error(403, BackupRoutes.NOT_ALLOWED)
            .error(404, BackupRoutes.NO_BACKUP)
            .error(409, "A table exists or is in use, or the backup is being deleted, or is archived.")
            .error(
                    422,
                    "Nothing is restored, because a file is missing or has the wrong size, the backup is damaged, has"
                            + " another signature, another product or a newer format, or the node lacks its key.")
            .error(502, BackupRoutes.STORE_REFUSES)
            .error(503, BackupRoutes.NO_STORE)
            .error(507, "There is not enough free space for the restore.");

    private final RestoreService service;
    private final StoredBackupService storedBackups;
    private final RequestDefaults defaults;
    private final JobResponse jobResponse;

    private RestoreRoutes(
            RestoreService service,
            StoredBackupService storedBackups,
            RequestDefaults defaults,
            JobResponse jobResponse) {
        this.service = service;
        this.storedBackups = storedBackups;
        this.defaults = defaults;
        this.jobResponse = jobResponse;
    }

    public static List<Route> of(
            RestoreService service,
            StoredBackupService storedBackups,
            RequestDefaults defaults,
            JobResponse jobResponse,
            SidecarContext sidecar) {
        RestoreRoutes routes = new RestoreRoutes(service, storedBackups, defaults, jobResponse);
        return List.of(Route.writing(Method.POST, sidecar.adminPrefix() + "/restore")
                .summary("Restores tables from a backup")
                .describedBy(OPERATION)
                .handledBy(ErrorMapping.wrap(routes::restore)));
    }

    private Response restore(Request request) throws Exception {
        DestructiveRequest checked = DestructiveRequest.of(request, OPERATION);
        Optional<DryRunDepth> depth = checked.depth();
        RestoreRequest restore = ErrorMapping.parse(() -> read(request));
        jobResponse.requireAccepting();
        request.notes()
                .operation("restore " + restore.backup())
                .backend(restore.location().toString());
        if (depth.isPresent()) {
            return dryRun(restore, depth.get(), checked);
        }
        RestoreService.SubmittedRestore submitted = service.submit(restore);
        return accepted(
                submitted.job(),
                TableResults.ofRestore(submitted.tables(), "triggered"),
                checked.withWarnings(submitted.warnings())::writeWarnings);
    }

    private Response dryRun(RestoreRequest restore, DryRunDepth depth, DestructiveRequest checked) throws Exception {
        RestoreService.CheckedRestore found = service.dryRun(restore, depth);
        RestorePreview preview = found.preview();
        OptionalLong usable = preview.usableBytes();
        Optional<Long> secondsRoundedUp =
                found.estimate().map(time -> time.plusMillis(999).toSeconds());
        JsonWriter.Part findings = json -> {
            json.field("download_bytes", preview.downloadBytes())
                    .field("restored_bytes", preview.restoredBytes())
                    .anyField("usable_bytes", usable.isPresent() ? usable.getAsLong() : null)
                    .anyField("estimated_seconds", secondsRoundedUp.orElse(null));
            checked.withWarnings(found.warnings()).writeWarnings(json);
        };
        if (depth != DryRunDepth.DATA) {
            return Response.json(
                    200, TableResults.ofDryRun(preview, "checked").encode(json -> json.nullField("job_id"), findings));
        }
        Job job = storedBackups.verify(restore.backup(), restore.location());
        return accepted(job, TableResults.ofDryRun(preview, "triggered"), findings);
    }

    private Response accepted(Job job, TableResults tables, JsonWriter.Part more) {
        return jobResponse.accepted(
                job, tables.encode(json -> json.field("job_id", job.id().value()), more));
    }

    /** Parses the body. Refuses an empty {@code table_names} with {@code overwrite}, since it would replace all tables instead of some. */
    private RestoreRequest read(Request request) throws RejectedRequestException {
        JsonObject body = BackupRequestBody.object(request);
        List<TableName> tables = BackupRequestBody.tables(body);
        RestoreMode mode = body.optionalString("restore_mode")
                .map(word -> ErrorMapping.constant(
                        "restore_mode", word, RestoreMode.values(), "fail_if_exists, skip_if_exists or overwrite"))
                .orElse(RestoreMode.FAIL_IF_EXISTS);
        if (mode == RestoreMode.OVERWRITE && tables.isEmpty() && body.has("table_names")) {
            throw ErrorMapping.malformed("table_names: empty (expected: names, or no such field for all tables)");
        }
        String id = body.optionalString("backup_id")
                .orElseThrow(
                        () -> ErrorMapping.malformed("backup_id: missing (expected: an id from the list of backups)"));
        return new RestoreRequest(
                BackupId.ofClient(id), defaults.locationInBody(request, OPERATION), tables, mode, renamed(body));
    }

    private static Map<TableName, TableName> renamed(JsonObject body) {
        Map<TableName, TableName> renamed = new HashMap<>();
        body.optionalObject("rename").ifPresent(names -> {
            for (String name : names.names()) {
                renamed.put(new TableName(name), new TableName(names.string(name)));
            }
        });
        return renamed;
    }
}
