package dev.outrigger.backup.simulator;

import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.MemoryStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys with which a process starts.
 *
 * @param recipients to which it encrypts; none if it writes in clear
 * @param identities whose private keys it has
 */
record NodeKeys(List<KeyPair> recipients, List<KeyPair> identities, ManifestSigner signer) {

    /** To parse a private key takes a key exchange. */
    private static final Map<List<List<KeyPair>>, EncryptionKeys> PARSED = new ConcurrentHashMap<>();

    /** Returns the recipients that a manifest names. */
    static List<KeyPair> recipientsOf(Manifest backup) {
        return Stream.of(KeyPair.values())
                .filter(key -> backup.recipients().keys().contains(key.recipient))
                .toList();
    }

    /** Returns the repository that the process opens. */
    BackupRepository repository(MemoryStore store) {
        EncryptionKeys encryption = PARSED.computeIfAbsent(List.of(recipients, identities), any -> parse());
        return new BackupRepository(TestRepository.MEMORY, store, signer, encryption);
    }

    private EncryptionKeys parse() {
        String keyFile = identities.stream().map(key -> key.identity).collect(Collectors.joining("\n"));
        return EncryptionKeys.of(
                new Recipients(recipients.stream().map(key -> key.recipient).toList()),
                identities.isEmpty() ? Identities.NONE : Identities.parse(keyFile));
    }

    boolean canRead(Manifest backup) {
        List<KeyPair> needed = recipientsOf(backup);
        return needed.isEmpty() || needed.stream().anyMatch(identities::contains);
    }

    /** Checks that the process has the key of a backup that it has read. */
    void requireKey(Manifest backup) {
        if (!canRead(backup)) {
            throw new Violation("a backup is accepted without its key", backup.id());
        }
    }

    /** Checks that the rejection of a restore names all recipients if the process lacks the key, and none otherwise. */
    void requireExplained(Manifest backup, RejectedRequestException rejection) {
        boolean isForKey = rejection.reason() == RejectedRequestException.Reason.UNUSABLE
                && backup.recipients().encrypt()
                && backup.recipients().keys().stream().allMatch(rejection.getMessage()::contains);
        if (isForKey == canRead(backup)) {
            throw new Violation("a restore is rejected for a wrong reason", rejection.getMessage());
        }
    }

    @Override
    public String toString() {
        return "(encrypts to " + recipients + ", decrypts with " + identities + ")";
    }
}
