package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.node.cluster.engine.EngineSource;
import dev.outrigger.backup.internal.node.http.BackupRequestBody;
import dev.outrigger.backup.internal.node.http.BackupRoutes;
import dev.outrigger.backup.internal.node.http.ErrorMapping;
import dev.outrigger.backup.internal.node.http.JobResponse;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.SidecarContext;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * Serves {@code POST /backup/shards} below the prefix of the admin API. The coordinator of a backup uses it to request shards from a
 * member. Before it repeats a cut, it calls {@code POST /backup/prepare-cut}.
 */
final class ShardBackupRoutes {

    private static final JsonSchema REQUEST = JsonSchema.object()
            .field("order_id", JsonSchema.string(), "Identifies the request. A renewal repeats it.")
            .field("backup_id", JsonSchema.string())
            .field("location", JsonSchema.string())
            .field("token", JsonSchema.string(), "The token in the backup's lock file, or the id of the test restore.")
            .field("run", JsonSchema.string(), "The coordinator's attempt, as the lock file names it.")
            .field("created_at", JsonSchema.string(), "When the backup was requested.")
            .field("table", JsonSchema.string())
            .field("shards", JsonSchema.listOf(JsonSchema.integer(0, Integer.MAX_VALUE)), "The ids of the shards.")
            .optional("suffix", JsonSchema.string(), "The suffix of the names of the files to write.")
            .optional("recipients", JsonSchema.listOf(JsonSchema.string()), "The public keys to encrypt the files to.")
            .optional("snapshot", JsonSchema.string(), "The name of the attempt at the table, for the host.")
            .optional("one_cut", JsonSchema.bool(), "True if all shards of the table must be from that attempt.")
            .optional("embedded_bytes", JsonSchema.integer(), "The room in the manifest for the shards' piece lists.")
            .optional("rehearsal", JsonSchema.bool(), "True to run a test restore of the shards instead.")
            .optional(
                    EncryptionQuery.FIELD,
                    JsonSchema.bool(),
                    "True to ask only whether the member encrypts. Of the other fields, only backup_id is needed then.");

    private static final String VERSION =
            "The version of the protocol between members. A request without it is refused.";

    private static final Operation OPERATION = Operation.of(BackupRoutes.TAG)
            .details("The coordinator of a cluster backup calls this route, so do not call it yourself. A repeated"
                    + " order_id returns the same job and renews it. The result of the job has the manifest"
                    + " entry of each shard.")
            .header(MemberProtocol.HEADER, JsonSchema.string(), VERSION)
            .requestBody(REQUEST)
            .responses(200, "With encryption_only, the member starts no job.", Response.JSON, EncryptionQuery.ANSWER)
            .responses(
                    202,
                    "A job writes the requested shards that this member leads, or runs a test restore of them.",
                    Response.JSON,
                    JsonSchema.object()
                            .field("backup_id", JsonSchema.string())
                            .field("job_id", JsonSchema.string())
                            .field("status", JsonSchema.enumOf("running")))
            .error(400, "The request is malformed.")
            .error(403, "The location is outside the allowed roots of this member.")
            .error(
                    409,
                    "The lock file of the backup is missing or does not match the request, or the member has other recipients"
                            + " or another version of the protocol between members.")
            .error(422, "The member has no key for the test restore.")
            .error(501, "The store does not support conditional writes.")
            .error(503, "The node is starting or draining.");

    static final String SHARDS = "/backup/shards";
    static final String PREPARE_CUT = "/backup/prepare-cut";

    private static final Operation PREPARATION = Operation.of(BackupRoutes.TAG)
            .details("The coordinator of a cluster backup calls this route before it repeats a snapshot of the whole"
                    + " cluster, so do not call it yourself. Only a member with ClusterSnapshots has parts to remove.")
            .header(MemberProtocol.HEADER, JsonSchema.string(), VERSION)
            .responses(200, "The parts are gone, or backup-upkeep names them.", Response.JSON, JsonSchema.object())
            .error(409, "The member has another version of the protocol between members.");

    private ShardBackupRoutes() {}

    /** Tells whether a route of backups is one of these, which only members call. */
    static boolean has(Route route) {
        String path = route.path().toString();
        return path.endsWith(SHARDS) || path.endsWith(PREPARE_CUT);
    }

    /** @param encryption returns the answer to an {@link EncryptionQuery} */
    static Route of(
            Supplier<byte[]> encryption,
            ShardBackupHandler shardHandler,
            JobResponse jobResponse,
            SidecarContext sidecar) {
        return Route.writing(Method.POST, sidecar.adminPrefix() + SHARDS)
                .summary("Writes the shards of a backup that this member leads")
                .describedBy(OPERATION)
                .handledBy(ErrorMapping.wrap(request -> submit(request, encryption, shardHandler, jobResponse)));
    }

    static Route prepareCut(BackupSource source, SidecarContext sidecar) {
        return Route.writing(Method.POST, sidecar.adminPrefix() + PREPARE_CUT)
                .summary("Removes this member's parts of earlier snapshots of the cluster")
                .describedBy(PREPARATION)
                .handledBy(_ -> {
                    EngineSource.discardParts(source);
                    return Response.json(200, JsonWriter.object(_ -> {}));
                });
    }

    private static Response submit(
            Request request, Supplier<byte[]> encryption, ShardBackupHandler shardHandler, JobResponse jobResponse)
            throws IOException, RejectedRequestException {
        JsonObject body = ErrorMapping.parse(() -> BackupRequestBody.object(request));
        if (ErrorMapping.parse(() -> EncryptionQuery.isQuestion(body))) {
            BackupId backup = ErrorMapping.parse(() -> new BackupId(body.string("backup_id")));
            request.notes().operation("ask for recipients before backup " + backup);
            return Response.json(200, encryption.get());
        }
        ShardBackupRequest shardRequest = ErrorMapping.parse(() -> ShardBackupRequest.of(body));
        jobResponse.requireAccepting();
        request.notes()
                .operation("backup " + shardRequest.backup() + " of " + shardRequest.table())
                .backend(shardRequest.location());
        Job job = shardHandler.submit(shardRequest);
        return jobResponse.accepted(job, shardRequest.backup(), "running", json -> {});
    }
}
