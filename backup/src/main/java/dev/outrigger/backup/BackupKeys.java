package dev.outrigger.backup;

import dev.outrigger.backup.internal.encryption.Encryption;
import dev.outrigger.backup.internal.encryption.HostIdentities;
import dev.outrigger.backup.internal.encryption.Identities;
import dev.outrigger.backup.internal.encryption.Recipients;
import dev.outrigger.backup.internal.manifest.ManifestSigner;
import dev.outrigger.backup.internal.manifest.SigningKey;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.log.Log;
import dev.outrigger.secrets.SecretValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The keys that a host gives to its {@link BackupsBuilder}. Used by one thread. */
final class BackupKeys {

    private static final Log LOG = Log.of("outrigger.backup");

    Optional<SigningKey> signingKey = Optional.empty();
    final List<SigningKey> alsoAccepted = new ArrayList<>();
    boolean unsignedAccepted;
    boolean clearAllowed;
    Recipients recipients = Recipients.NONE;
    Optional<Supplier<SecretValue>> keyFile = Optional.empty();

    boolean needJagged() {
        return recipients.encrypt() || keyFile.isPresent();
    }

    ManifestSigner signer() {
        ManifestSigner signer = signingKey
                .map(key -> ManifestSigner.with(key).accepting(alsoAccepted))
                .orElse(ManifestSigner.NONE);
        return unsignedAccepted ? signer.acceptingUnsigned() : signer;
    }

    Encryption encryption() {
        return keyFile.map(supplier -> new Encryption(recipients, new HostIdentities(supplier)))
                .orElseGet(() -> Encryption.of(recipients, Identities.NONE));
    }

    /**
     * Tries the keys, and logs what the node can do with them.
     *
     * @throws IllegalArgumentException if a key is malformed, or they do not fit together or to the policies
     */
    void check(List<BackupPolicy> policies) {
        if (signingKey.isEmpty() && !alsoAccepted.isEmpty()) {
            throw new IllegalArgumentException(
                    "signing key: none (expected: one, since others are accepted beside it)");
        }
        if (recipients.encrypt() && signingKey.isEmpty()) {
            throw new IllegalArgumentException("signing key: none (expected: one for encrypted backups, "
                    + "since anybody who knows a recipient can write a file that it decrypts)");
        }
        if (recipients.encrypt()
                && keyFile.isEmpty()
                && policies.stream().anyMatch(policy -> policy.proveEvery().isPresent())) {
            throw new IllegalArgumentException(
                    "identity: none (expected: one, since a policy proves encrypted backups; or no such policy)");
        }
        recipients.keys().forEach(BackupKeys::requireUsable);
        Identities identities =
                keyFile.map(supplier -> new HostIdentities(supplier).require()).orElse(Identities.NONE);
        if (recipients.encrypt()) {
            log(identities);
        }
        if (clearAllowed) {
            LOG.info("backup-allow-clear is set, so forgotten recipients do not stop a backup in clear");
        }
    }

    private static void requireUsable(String recipient) {
        try {
            new Recipients(List.of(recipient)).encrypted(new byte[0]);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "recipient: '" + recipient + "' has a typing error (expected: a right checksum)", e);
        } catch (IOException e) {
            throw new IllegalArgumentException("recipient: '" + recipient + "' cannot be used: " + e.getCause(), e);
        }
    }

    private void log(Identities identities) {
        if (identities.canRead(recipients)) {
            LOG.info("Backups are encrypted to {}", recipients);
        } else if (identities.recipients().isEmpty()) {
            LOG.info(
                    "Backups are encrypted to {}. This node has no private key, so it cannot restore or rehearse them",
                    recipients);
        } else {
            LOG.warn(
                    "Backups are encrypted to {}. This node has the private keys of {}, so it cannot restore or rehearse them",
                    recipients,
                    String.join(", ", identities.recipients()));
        }
    }
}
