package dev.outrigger.backup;

import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.encryption.ParsedRecipients;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.encryption.ReloadingIdentities;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.node.PrivateKeysCheck;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The keys of a node, as {@link KeySources} has read them. */
record BackupKeys(
        Optional<SigningKey> signingKey,
        List<SigningKey> alsoAccepted,
        boolean unsignedAccepted,
        boolean clearAllowed,
        ParsedRecipients parsedRecipients,
        Optional<ReloadingIdentities> privateKeys) {

    static final BackupKeys NONE =
            new BackupKeys(Optional.empty(), List.of(), false, false, ParsedRecipients.NONE, Optional.empty());

    private static final Log LOG = Log.of("outrigger.backup");
    private static final String SET_SIGNING_KEY =
            " Set backup-signing-key-file (or the application's code: signingKeyFile).";

    Recipients recipients() {
        return parsedRecipients.usable();
    }

    boolean needJagged() {
        return recipients().encrypt() || privateKeys.isPresent();
    }

    /** Returns the health check of the keys; empty if the node neither encrypts nor decrypts. */
    Optional<PrivateKeysCheck> healthCheck() {
        return needJagged() ? Optional.of(new PrivateKeysCheck(parsedRecipients, privateKeys)) : Optional.empty();
    }

    ManifestSigner signer() {
        ManifestSigner signer = signingKey
                .map(key -> ManifestSigner.with(key).accepting(alsoAccepted))
                .orElse(ManifestSigner.NONE);
        return unsignedAccepted ? signer.acceptingUnsigned() : signer;
    }

    EncryptionKeys encryption() {
        return privateKeys
                .map(keys -> new EncryptionKeys(recipients(), keys))
                .orElseGet(() -> EncryptionKeys.of(recipients(), Identities.NONE));
    }

    /**
     * Validates the keys, and logs what the node can do with them.
     *
     * @throws IllegalArgumentException if a key is malformed, or they do not fit together or to the policies
     */
    void check(List<BackupPolicy> policies) {
        if (signingKey.isEmpty() && !alsoAccepted.isEmpty()) {
            throw new IllegalArgumentException(
                    "Other signing keys are accepted (backup-accept-signing-key-file), but this node has none of"
                            + " its own." + SET_SIGNING_KEY);
        }
        if (recipients().encrypt() && signingKey.isEmpty()) {
            throw new IllegalArgumentException(
                    "Encrypted backups need a signing key, since anybody who knows the public key could forge one."
                            + SET_SIGNING_KEY);
        }
        if (recipients().encrypt() && privateKeys.isEmpty() && policies.stream().anyMatch(BackupKeys::testsRestores)) {
            throw new IllegalArgumentException(
                    "Test restores of encrypted backups are scheduled, but this node has no private key."
                            + " Set backup-identity-file (or the application's code: identityFile)."
                            + " If the key must stay off this node, set backup-prove-at=none, and test restores elsewhere.");
        }
        recipients().keys().forEach(BackupKeys::requireUsable);
        parsedRecipients.notes().forEach(note -> LOG.warn("{}", note));
        Identities identities = privateKeys.map(ReloadingIdentities::atStart).orElse(Identities.NONE);
        if (recipients().encrypt()) {
            log(identities);
        }
        if (clearAllowed) {
            LOG.info("backup-allow-clear is set, so forgotten recipients do not stop an unencrypted backup");
        }
    }

    private static boolean testsRestores(BackupPolicy policy) {
        return policy.proveEvery().isPresent() || policy.times().rehearsals().isPresent();
    }

    private static void requireUsable(String recipient) {
        try {
            new Recipients(List.of(recipient)).encrypted(new byte[0]);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "The recipient '" + recipient + "' has a typing error: its checksum is wrong."
                            + " Copy the public key again, as age-keygen -y prints it.",
                    e);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "Cannot encrypt to the recipient '" + recipient
                            + "'. Check that age-keygen has made this key, and that this Java runtime has X25519 and"
                            + " ChaCha20-Poly1305.",
                    e);
        }
    }

    private void log(Identities identities) {
        Recipients recipients = recipients();
        if (identities.canRead(recipients) || identities.fault().isPresent()) { // A fault has its own warning.
            LOG.info("Backups are encrypted to {}", recipients);
        } else if (identities.recipients().isEmpty()) {
            LOG.info(
                    "Backups are encrypted to {}. This node has no private key, so it cannot restore or test them",
                    recipients);
        } else {
            LOG.warn(
                    "Backups are encrypted to {}. This node has the private keys of {}, so it cannot restore or test them",
                    recipients,
                    String.join(", ", identities.recipients()));
        }
    }
}
