package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.catalog.BackupCatalog;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.json.JsonSchema;

/** Describes the parameters and responses of the {@link CatalogRoutes} for the OpenAPI document. */
final class CatalogOpenApi {

    private static final JsonSchema FLAG = JsonSchema.enumOf("true", "false");

    private static final JsonSchema LOCATION = JsonSchema.object()
            .optional("location", JsonSchema.string(), "Where the backup is. " + RequestDefaults.OF_LOCATION);

    private static final JsonSchema JOB = JsonSchema.object()
            .field("backup_id", JsonSchema.string())
            .field("job_id", JsonSchema.string(), JobResponse.JOB_ID)
            .field(
                    "status",
                    JsonSchema.enumOf("running", "deleting"),
                    "It is deleting if the backup is deleted and the job removes its files. Otherwise it is running.")
            .optional("warnings", DestructiveRequest.WARNINGS, DestructiveRequest.IGNORED)
            .named("BackupJob");

    private static final JsonSchema CLEANUP_JOB = JsonSchema.object()
            .field("job_id", JsonSchema.string(), JobResponse.JOB_ID)
            .field("status", JsonSchema.enumOf("running"))
            .optional("warnings", DestructiveRequest.WARNINGS, DestructiveRequest.IGNORED);

    private static final Operation AT_STORE = Operation.of(BackupRoutes.TAG)
            .error(403, BackupRoutes.NOT_ALLOWED)
            .error(502, BackupRoutes.STORE_REFUSES)
            .error(503, BackupRoutes.NO_STORE);

    private static final Operation AT_LOCATION = AT_STORE.error(400, "The location is malformed.");
    private static final Operation DESTRUCTIVE = AT_STORE.error(400, DestructiveRequest.REFUSED);
    private static final String ALSO_IN_BODY = " The body {\"dry_run\":true} does the same.";

    private static final String RESULT_OF_CLEANUP = " The job's result has the fields of a cleanup's result.";

    private static final Operation OF_BACKUP = AT_LOCATION
            .error(409, "The store has archived files of the backup.")
            .error(404, BackupRoutes.NO_BACKUP)
            .error(
                    422,
                    "The manifest is damaged or has no valid signature, or the node lacks the key for a test restore.");

    static final Operation GET = OF_BACKUP
            .query("location", JsonSchema.string(), "The location of the backup. " + RequestDefaults.OF_LOCATION)
            .responses(
                    200,
                    "The manifest, the last verification, the retention, and the restores that use the backup.",
                    Response.JSON,
                    CatalogSchemas.backup());

    static final Operation VERIFY = OF_BACKUP
            .details("The job's result has the fields of a BackupVerification, except verified_at and node. Its status"
                    + " is fine or damaged, findings lists the damaged files, and warnings says what to do."
                    + " stored tells whether the result could be recorded at the location.")
            .requestBody(LOCATION)
            .responses(202, "A job verifies the backup.", Response.JSON, JOB);

    static final Operation TEST_RESTORE = OF_BACKUP
            .details("In the job's result, proven_by is restore after a test restore, and reading after a verification."
                    + " compared_shards counts the shards whose fingerprints were compared. A test restore has"
                    + " only opened the other shards.")
            .requestBody(LOCATION)
            .responses(
                    202,
                    "A job restores a temporary copy beside the live tables. If the host cannot do that, it verifies the backup.",
                    Response.JSON,
                    JOB)
            .error(507, "There is not enough free space for the largest table of the backup.");

    static final Operation DELETE = DESTRUCTIVE
            .details("Deletes the backup immediately, and starts a job that removes its files." + RESULT_OF_CLEANUP)
            .requiredQuery("location", JsonSchema.string(), "The location of the backup.")
            .query("unfinished", FLAG, "Removes an incomplete backup of a node that has died.")
            .query(
                    "last",
                    FLAG,
                    "Deletes the backup even if it has the last good copy of a table, or is kept for a changed file.")
            .query(
                    "dry_run",
                    FLAG,
                    "Deletes nothing, and only counts the files and bytes that would be removed." + ALSO_IN_BODY)
            .responses(202, "The backup is deleted, and a job removes its files.", Response.JSON, JOB)
            .error(404, BackupRoutes.NO_BACKUP)
            .error(
                    409,
                    "The backup has the last good copy of a table or is kept for a changed file, a restore uses it, or this node is writing it.");

    static final Operation FORGET_RESTORE = AT_LOCATION
            .details("A restore records at the location that it is using the backup, and this record never expires. If"
                    + " the restoring node is lost, remove its record so that the backup can be deleted. The"
                    + " field restores of the backup has the id.")
            .requiredQuery("location", JsonSchema.string(), "The location of the backup.")
            .responses(204, "The restore no longer protects the backup from deletion.")
            .error(404, "No restore with this id uses the backup.")
            .error(409, "A job of this node is running the restore.");

    static final Operation DELETE_SELECTED = DESTRUCTIVE
            .details("Deletes the existing backups of one writer, including those without a retention rule."
                    + RESULT_OF_CLEANUP)
            .requiredQuery("location", JsonSchema.string(), "The location of the backups.")
            .requiredQuery("writer", JsonSchema.string(), "The writer whose backups are deleted.")
            .query("rule", JsonSchema.string(), "Deletes only backups of this retention rule.")
            .query(
                    "older_than",
                    JsonSchema.string(),
                    "Deletes only backups written before this time, such as 2026-01-31T00:00:00Z.")
            .query(
                    "last",
                    FLAG,
                    "Also deletes the last good and last verified copies of each table, and the backups that are kept"
                            + " for changed files.")
            .query("own", FLAG, "Required to delete the backups of this node's own writer.")
            .query("dry_run", FLAG, "Only reports what would be deleted." + ALSO_IN_BODY)
            .responses(202, "A job deletes the backups.", Response.JSON, CLEANUP_JOB)
            .error(409, "The writer is this node's own, and own is not true.");

    static final Operation CLEANUP = DESTRUCTIVE
            .details("In the job's result, expired lists the backups that the retention rule has deleted. deleted and"
                    + " given_up list the deleted and the aborted backups whose files were removed. left_alone"
                    + " lists those whose files were kept, for example because another node has not finished"
                    + " them. Each list has up to " + BackupId.MAX_LISTED
                    + " backups. files, bytes and aborted_uploads tell how much was removed. In a versioned"
                    + " bucket, bytes is 0, and noncurrent_bytes is the size of the deleted files that the"
                    + " bucket still stores. orphans counts the files that look like backup files but belong"
                    + " to no known backup, and are not removed. warnings names problems, such as a retention"
                    + " rule that could not be applied.")
            .query("dry_run", FLAG, "Only reports what would be deleted, and by which retention rule.")
            .requestBody(JsonSchema.object()
                    .field("location", JsonSchema.string())
                    .optional("dry_run", JsonSchema.anyOf(JsonSchema.bool(), FLAG), "The same as the query parameter."))
            .responses(202, "A job runs the cleanup.", Response.JSON, CLEANUP_JOB);

    private CatalogOpenApi() {}

    static Operation list() {
        return AT_LOCATION
                .query(
                        "location",
                        JsonSchema.string(),
                        "The location of the backups. Without it, the route lists the newest backups of all locations"
                                + " that this node knows, without paging.")
                .query(
                        "limit",
                        JsonSchema.integer(1, BackupCatalog.MAX_LIMIT),
                        "The maximum number of backups. Default: " + CatalogRoutes.DEFAULT_LIMIT + ".")
                .query("cursor", JsonSchema.string(), "The field next of the previous page. Requires location.")
                .query(
                        "cached",
                        FLAG,
                        "Set it if you poll the list without location. The node then reuses the listing of each"
                                + " location for " + ListingCache.MAX_AGE.toSeconds()
                                + " seconds, unless it has changed a backup there.")
                .responses(200, "The backups, newest first.", Response.JSON, CatalogSchemas.list());
    }
}
