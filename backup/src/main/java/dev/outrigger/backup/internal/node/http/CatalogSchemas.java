package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.operation.catalog.EntryStatus;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.json.JsonSchema;

/** Describes the documents of {@link CatalogJson} for the OpenAPI document. */
final class CatalogSchemas {

    /** Describes the field {@code timestamp} of a backup. */
    static final String TIMESTAMP =
            "When the backup was requested. If it had to wait for a restore, this is when it began.";

    private static final String RETENTION =
            "Why the backup is kept, or when a retention rule may delete it. Null for the backups of other writers.";
    private static final String RESTORES = "The restores that are using the backup, which protect it from deletion.";
    private static final String DEPTH = "Present if the last verification has compared only sizes and hashes.";

    private CatalogSchemas() {}

    /** The schema of a list, with or without a location. */
    static JsonSchema list() {
        JsonSchema location = JsonSchema.object()
                .field("location", JsonSchema.string())
                .field(
                        "error",
                        JsonSchema.string().nullable(),
                        "Why the location could not be listed, for example because it is slow. Otherwise null.");
        JsonSchema page = JsonSchema.object()
                .field(
                        "backups",
                        JsonSchema.listOf(entry()),
                        "Each backup also has the version of the product that made it, in a field named"
                                + " PRODUCT_version.")
                .field("truncated", JsonSchema.bool(), "Whether there are more backups than the list shows.")
                .field(
                        "next",
                        JsonSchema.string().nullable(),
                        "The cursor of the next page. Null on the last page, and without location.")
                .optional("locations", JsonSchema.listOf(location), "Without location, all that the node knows.")
                .optional(
                        "locations_below",
                        JsonSchema.listOf(JsonSchema.string()),
                        "If the list is empty, the locations further down that have backups.")
                .optional("locations_below_complete", JsonSchema.bool(), "False if not all of those were searched.");
        return withNode(page)
                .optional(
                        "latest_failure",
                        JsonSchema.string(),
                        "If the latest backup has failed or is not complete, what has become of it and why.")
                .optional("latest_failure_at", JsonSchema.time(), "When that backup ended.")
                .optional("latest_failure_location", JsonSchema.string(), "The location of that backup.");
    }

    /** Adds the fields that only a list without a location has. */
    private static JsonSchema withNode(JsonSchema list) {
        return list.optional(
                        "next_backup_at",
                        JsonSchema.time().nullable(),
                        "Without location, when the next scheduled backup is due on this node. Null if none is.")
                .optional("next_backup_local", JsonSchema.string(), "The same time in the time zone of the schedule.")
                .optional(
                        "paused",
                        JsonSchema.bool(),
                        "Without location, present and true while the schedules and retention rules are paused.")
                .optional(
                        "policies",
                        JsonSchema.listOf(policy()),
                        "Without location, what each policy means. The texts are for people, so do not parse them.")
                .optional("writer", JsonSchema.string(), "Without location, the writer of this node.")
                .optional(
                        "restored_at",
                        JsonSchema.time().nullable(),
                        "Without location, when the last restore that this node knows of has completed. Null if there"
                                + " is none.")
                .optional(
                        "partial_restore",
                        JsonSchema.object()
                                .field("job_id", JsonSchema.string().nullable())
                                .field("message", JsonSchema.string()),
                        "Without location, a restore of the last 24 hours whose failed tables are not restored yet."
                                + " Without a job_id, a restore in which members of the cluster are stuck.")
                .optional("replacement", ReplacementRoutes.NOTICE, "Without location, the replacement notice, if any.");
    }

    private static JsonSchema policy() {
        return JsonSchema.object()
                .field("location", JsonSchema.string())
                .field("summary", JsonSchema.string(), "The settings of the policy, in one sentence.")
                .field(
                        "next_times",
                        JsonSchema.listOf(JsonSchema.string()),
                        "The next planned times of backups in the policy's time zone, without their random delay.")
                .field("frequency", JsonSchema.string(), "A sentence about the number of backups a day.")
                .field("reach", JsonSchema.string(), "A sentence about the age of the oldest backup that is kept.")
                .field("warnings", JsonSchema.listOf(JsonSchema.string()), "Names schedules that look like mistakes.");
    }

    /** Begins with a map, because the name of one field depends on the product. */
    private static JsonSchema entry() {
        JsonSchema entry = JsonSchema.mapOf(JsonSchema.any())
                .field("backup_id", JsonSchema.string())
                .field("timestamp", JsonSchema.time().nullable(), TIMESTAMP + " Null without a readable manifest.")
                .field("tables", JsonSchema.listOf(JsonSchema.string()))
                .field("location", JsonSchema.string())
                .field(
                        "status",
                        JsonSchema.enumOf(EntryStatus.values()),
                        "It is completed if all requested tables were backed up, partial if some failed, and damaged"
                                + " if a file is missing, corrupt or unreadable. It is corrupt if the manifest is"
                                + " malformed or has the wrong signature. It is unread if the store did not return"
                                + " the manifest, so the backup may be intact.");
        return withProtection(withOrigin(withChecks(entry)))
                .optional("error", JsonSchema.string(), "Why the store did not return the manifest.")
                .field("restores", JsonSchema.listOf(restore()), RESTORES)
                .named("ListedBackup");
    }

    private static JsonSchema withChecks(JsonSchema entry) {
        JsonSchema how = JsonSchema.enumOf(TestRestoreTask.BY_RESTORE, TestRestoreTask.BY_READING);
        return entry.field(
                        "verified_at",
                        JsonSchema.time().nullable(),
                        "The time of the last verification. Null if there was none.")
                .optional("depth", JsonSchema.enumOf(VerificationResult.STORED), DEPTH)
                .field(
                        "proven_at",
                        JsonSchema.time().nullable(),
                        "When the backup last passed a test restore, or else when a verification last unpacked it."
                                + " Null if neither has happened.")
                .field(
                        "proven_by",
                        how.nullable(),
                        "Whether proven_at is the time of a test restore (restore) or of a verification (reading).");
    }

    private static JsonSchema withOrigin(JsonSchema entry) {
        return entry.field("size_bytes", JsonSchema.integer().nullable(), "What a restore downloads.")
                .field(
                        "added_bytes",
                        JsonSchema.integer().nullable(),
                        "The part of size_bytes that this backup has written.")
                .field(
                        "series",
                        JsonSchema.string().nullable(),
                        "The series of an incremental backup, whose backups share the data that has not changed. Null"
                                + " for a full backup.")
                .field(
                        "writer",
                        JsonSchema.string().nullable(),
                        "The name under which a node or a cluster has made the backup. Null if it is unknown.")
                .field(
                        "sequence",
                        JsonSchema.integer().nullable(),
                        "Orders the backups of one writer without relying on a clock. A later backup has a higher"
                                + " number.")
                .field(
                        "rule",
                        JsonSchema.string().nullable(),
                        "The retention rule that may delete the backup. Null if only an operator may.");
    }

    private static JsonSchema withProtection(JsonSchema entry) {
        return entry.field("retention", JsonSchema.string().nullable(), RETENTION)
                .field("encrypted", JsonSchema.bool().nullable(), "Null without a readable manifest.")
                .field(
                        "recipients",
                        JsonSchema.listOf(JsonSchema.string()),
                        "The public keys to which the backup is encrypted.")
                .field("key_missing", JsonSchema.bool(), "Whether this node lacks the private key to restore it.")
                .field(
                        "locked_until",
                        JsonSchema.time().nullable(),
                        "Until when the bucket's Object Lock protects the backup. Null if it does not.");
    }

    private static JsonSchema restore() {
        return JsonSchema.object()
                .field("restore_id", JsonSchema.string(), "The id with which an operator can remove this record.")
                .field("node", JsonSchema.string(), "The node that runs the restore.")
                .field("job_id", JsonSchema.string().nullable(), "The job on that node. Null if there is none yet.")
                .field("since", JsonSchema.string(), "When the restore began to use the backup.")
                .named("BackupRestore");
    }

    /** The schema of one backup with its manifest. */
    static JsonSchema backup() {
        return JsonSchema.object()
                .field("manifest", JsonSchema.any(), "Lists the contents of the backup, as in the backup format.")
                .field("verification", verification().nullable(), "The last verification. Null if there was none.")
                .field("retention", JsonSchema.string().nullable(), RETENTION)
                .field("restores", JsonSchema.listOf(restore()), RESTORES);
    }

    private static JsonSchema verification() {
        JsonSchema finding = JsonSchema.object()
                .field("file", JsonSchema.string(), "The name of the file at the location.")
                .optional("shard_name", JsonSchema.string())
                .field("state", JsonSchema.enumOf("missing", "corrupt"), "An unreadable file counts as corrupt.")
                .field("reason", JsonSchema.string());
        return JsonSchema.object()
                .field("verified_at", JsonSchema.time())
                .field("node", JsonSchema.string(), "The node that has verified the backup.")
                .field("backup_id", JsonSchema.string())
                .field(
                        "token",
                        JsonSchema.string().nullable(),
                        "The token in the manifest, which tells this backup from others with its id. Null if the"
                                + " manifest is corrupt.")
                .field("status", JsonSchema.enumOf("fine", "damaged"))
                .optional("depth", JsonSchema.enumOf(VerificationResult.STORED), DEPTH)
                .field("fine", JsonSchema.integer(), "The number of undamaged files.")
                .field("missing", JsonSchema.integer(), "The number of missing files.")
                .field("corrupt", JsonSchema.integer(), "The number of corrupt files.")
                .field("findings", JsonSchema.listOf(finding), "The damaged files, or the first ones if they are many.")
                .named("BackupVerification");
    }
}
