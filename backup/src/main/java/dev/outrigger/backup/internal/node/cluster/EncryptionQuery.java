package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.job.RestoredBackupFinder;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.operation.create.BackupReference;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.MemberEncryption;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;

/**
 * Lets a coordinator without recipients ask another member whether that member encrypts its backups.
 *
 * <p>The question goes to the route for shards, and has only the fields {@code encryption_only} and {@code backup_id}. Stateless.
 */
final class EncryptionQuery {

    static final String FIELD = "encryption_only";

    private static final JsonSchema BACKUP =
            JsonSchema.object().field("backup_id", JsonSchema.string()).field("location", JsonSchema.string());

    static final JsonSchema ANSWER = JsonSchema.object()
            .field("has_recipients", JsonSchema.bool(), "Whether the member encrypts its backups.")
            .field(
                    "restored",
                    BACKUP.nullable(),
                    "The backup that the member has restored last. Null if there is none, or it has made a backup"
                            + " since.");

    private EncryptionQuery() {}

    static byte[] question(BackupRequest backup) {
        return JsonWriter.object(
                json -> json.field(FIELD, true).field("backup_id", backup.id().value()));
    }

    static boolean isQuestion(JsonObject body) {
        return body.optionalBoolean(FIELD).orElse(false);
    }

    /** Needs neither the store nor the host, so a member also answers while those fail. */
    static byte[] answer(boolean hasRecipients, TaskQueue queue) {
        return JsonWriter.object(json -> json.field("has_recipients", hasRecipients)
                .optionalObject(
                        "restored", RestoredBackupFinder.restored(queue), (fields, backup) -> backup.write(fields)));
    }

    /** @throws IOException if the response does not tell whether the member has recipients */
    static MemberEncryption read(NodeAddress member, PeerClient.Response response) throws IOException {
        if (response.status() != 200) {
            throw new IOException(response.error());
        }
        JsonObject json = response.json();
        return new MemberEncryption(
                member,
                json.optionalBoolean("has_recipients").orElse(false),
                json.optionalObject("restored").flatMap(BackupReference::read));
    }
}
