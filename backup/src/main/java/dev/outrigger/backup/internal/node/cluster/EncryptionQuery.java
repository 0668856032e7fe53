package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.job.RestoredBackupFinder;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.operation.create.BackupReference;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.MemberEncryption;
import dev.outrigger.backup.internal.operation.create.SnapshotAttempts;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Lets a coordinator without recipients ask another member whether that member encrypts its backups.
 *
 * <p>The question is a request for shards with {@code encryption_only}, so that every release answers it. A release that does not know this field
 * refuses the request, since no lock has its token. Version 0.3.0 first compares the recipients, and says so if it has some. Stateless.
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

    private static final String PLACEHOLDER = "encryption-query";

    /** These words are a format: they are the only way in which a member of 0.3.0 tells that it has recipients. */
    private static final String REFUSAL_OF_0_3 = "recipients: none (expected: age1";

    private EncryptionQuery() {}

    static byte[] question(BackupRequest backup) {
        ShardBackupRequest request = new ShardBackupRequest(
                UUID.randomUUID().toString(),
                backup.id(),
                backup.location().toString(),
                PLACEHOLDER,
                PLACEHOLDER,
                backup.requestedAt(),
                new TableName(PLACEHOLDER),
                List.of(0),
                "",
                Recipients.NONE,
                Optional.empty(),
                false,
                SnapshotAttempts.next(backup.id()),
                false);
        return JsonWriter.object(json -> request.write(json.field(FIELD, true)));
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
        if (response.status() == 409) {
            return new MemberEncryption(member, response.error().startsWith(REFUSAL_OF_0_3), Optional.empty());
        }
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
