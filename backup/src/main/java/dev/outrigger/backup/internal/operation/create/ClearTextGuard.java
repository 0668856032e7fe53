package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses the backup of a node that has no recipients, if they were probably forgotten. It guards against a mistake, not against somebody
 * who can write to the location. Safe for use by many threads.
 */
public final class ClearTextGuard {

    private static final Log LOG = Log.of("outrigger.backup");

    private final Predecessors predecessors;
    private final BackupRepository.Opener repositories;
    private final Optional<String> refusalOfAll;

    /** Knows which backups the node's data may come from. That matters if its writer has no backup of its own yet. */
    public interface Predecessors {

        /** Tells whether the node's data has made a backup of its writer, or was restored from it or a later one. */
        default boolean isOfPresentData(Manifest backup) {
            return true;
        }

        /** Returns an encrypted backup that the replacement notice names, before the first backup at a location. */
        Optional<BackupReference> encryptedInNotice(Location location) throws IOException;

        /** Returns the backup that this node has restored last, unless it has made a backup since. */
        Optional<BackupReference> restored();

        /** Names an encrypted backup that the backup tool has restored, unless the node has made a backup since. */
        default Optional<String> encryptedOfTool() {
            return Optional.empty();
        }
    }

    /** @param refusalOfAll if present, why this node refuses all unencrypted backups, whatever the location contains; includes the remedy */
    public ClearTextGuard(
            Predecessors predecessors, BackupRepository.Opener repositories, Optional<String> refusalOfAll) {
        this.predecessors = predecessors;
        this.repositories = repositories;
        this.refusalOfAll = refusalOfAll;
    }

    /**
     * Returns why an attempt must not write an unencrypted backup, with the remedy; empty if it may.
     *
     * @param members the answers of the other members
     * @param lock that an earlier attempt has left
     * @throws IOException if the store fails, so that nothing is known
     */
    Optional<String> refusal(
            BackupRequest request,
            BackupRepository repository,
            List<MemberEncryption> members,
            List<WriterIndexEntry> index,
            Optional<BackupLockRecord> lock)
            throws IOException {
        if (refusalOfAll.isPresent()) {
            return refusalOfAll;
        }
        return cause(request, repository, members, index, lock)
                .map(cause ->
                        "The backup is refused, because this node has no public keys (recipients) to encrypt it, although "
                                + cause + ". Start this node with its backup-recipients-file"
                                + " (or the application's code: encryptTo). Only if everybody who can read the location may read the data, set"
                                + " backup-allow-clear (or the application's code: allowClear).");
    }

    private Optional<String> cause(
            BackupRequest request,
            BackupRepository repository,
            List<MemberEncryption> members,
            List<WriterIndexEntry> index,
            Optional<BackupLockRecord> lock)
            throws IOException {
        for (MemberEncryption other : members) {
            if (other.hasRecipients()) {
                return Optional.of("member " + other.member().value() + " has some");
            }
        }
        if (lock.isPresent() && lock.get().recipients().encrypt()) {
            return Optional.of("this backup was begun with encryption");
        }
        Optional<String> cause = Optional.empty();
        for (int i = index.size() - 1; i >= 0; i--) {
            BackupId id = index.get(i).id();
            try {
                Optional<Manifest> backup = id.equals(request.id()) ? Optional.empty() : backup(repository, id);
                if (backup.isEmpty()) {
                    continue;
                }
                // A copy of the node that encrypts must not stop the backups of an original that does not.
                boolean isOwn = predecessors.isOfPresentData(backup.get());
                if (backup.get().recipients().encrypt()) {
                    cause = cause.or(() -> Optional.of(
                            "the newest backup of this node or cluster, " + id.clientId() + ", is encrypted"));
                    if (isOwn) {
                        return cause;
                    }
                } else if (isOwn || cause.isEmpty()) {
                    return Optional.empty();
                }
            } catch (BadManifestException e) {
                unknown(id, e);
                return cause;
            }
        }
        return cause.isPresent() ? cause : encryptedPredecessor(repository, members);
    }

    private static Optional<Manifest> backup(BackupRepository repository, BackupId id)
            throws IOException, BadManifestException {
        return repository
                .manifests()
                .readOrMalformed(id)
                .filter(manifest -> manifest.status().isBackup());
    }

    private Optional<String> encryptedPredecessor(BackupRepository repository, List<MemberEncryption> members)
            throws IOException {
        Optional<BackupReference> noted = predecessors.encryptedInNotice(repository.location());
        if (noted.isPresent()) {
            return Optional.of("this node may replace the one that made the encrypted backup " + noted.get());
        }
        // Restoring the backup that the replacement notice names ends the notice before the first backup is made.
        List<BackupReference> restored = Stream.concat(
                        predecessors.restored().stream(), members.stream().flatMap(other -> other.restored().stream()))
                .toList();
        for (BackupReference backup : restored) {
            if (isEncrypted(backup, repository.location())) {
                return Optional.of("data was restored from the encrypted backup " + backup);
            }
        }
        return predecessors.encryptedOfTool().map("data was restored from the encrypted backup "::concat);
    }

    private boolean isEncrypted(BackupReference backup, Location target) throws IOException {
        try {
            return repositories
                    .ask(
                            backup.location(),
                            source -> recipients(source, source.manifests().latest(backup.id())))
                    .filter(Recipients::encrypt)
                    .isPresent();
        } catch (StoreException | RejectedRequestException e) {
            if (e instanceof StoreException outage && backup.location().equals(target.toString())) {
                throw outage;
            }
            // Another location may be gone for ever, and that must not block backups to this one.
            return unknown(backup.id(), e).encrypt();
        }
    }

    /** Returns empty if the backup is unfinished or deleted, and no recipients if its manifest is unreadable. */
    private static Optional<Recipients> recipients(BackupRepository repository, BackupId id) throws IOException {
        try {
            return backup(repository, id).map(Manifest::recipients);
        } catch (BadManifestException e) {
            return Optional.of(unknown(id, e));
        }
    }

    private static Recipients unknown(BackupId id, Exception cause) {
        LOG.warn(
                "Backup {} cannot be read. Even if it is encrypted, it does not prevent an unencrypted backup",
                id,
                cause);
        return Recipients.NONE;
    }
}
