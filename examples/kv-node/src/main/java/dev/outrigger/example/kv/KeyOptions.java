package dev.outrigger.example.kv;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The keys with which a node signs, encrypts and decrypts backups.
 *
 * @param signingKey the file with the key that signs backups
 * @param acceptedSigningKeys the files with further keys whose signatures are accepted
 * @param acceptsUnsigned whether backups without a signature are accepted
 * @param recipients the public keys to which backups are encrypted; none for no encryption
 * @param allowsClear whether a node without recipients backs up where encryption was in use
 * @param identityFile the file with private keys, which has to exist only while one is needed
 */
public record KeyOptions(
        Optional<Path> signingKey,
        List<Path> acceptedSigningKeys,
        boolean acceptsUnsigned,
        List<String> recipients,
        boolean allowsClear,
        Optional<Path> identityFile) {

    /** Neither signs nor encrypts. */
    public static final KeyOptions NONE =
            new KeyOptions(Optional.empty(), List.of(), false, List.of(), false, Optional.empty());

    private static final String SIGNING_KEY = "--backup-signing-key-file";
    private static final String ACCEPTED_KEY = "--backup-accept-signing-key-file";
    private static final String RECIPIENT = "--backup-recipient";
    private static final String IDENTITY = "--backup-identity-file";

    public KeyOptions {
        requireNonNull(signingKey, "signingKey");
        acceptedSigningKeys = List.copyOf(acceptedSigningKeys);
        recipients = List.copyOf(recipients);
        requireNonNull(identityFile, "identityFile");
    }

    /**
     * @param settings may have the keys that the options lack
     * @param testsRestores whether the node restores its backups on a schedule
     */
    static KeyOptions parse(CommandLine line, Settings settings, boolean testsRestores) throws UsageException {
        List<Path> accepted = new ArrayList<>();
        for (String file : line.strings(ACCEPTED_KEY)) {
            accepted.add(CommandLine.toPath(ACCEPTED_KEY, file));
        }
        List<String> recipients = line.strings(RECIPIENT).stream()
                .flatMap(value -> CommandLine.items(value).stream())
                .toList();
        KeyOptions keys = new KeyOptions(
                line.path(SIGNING_KEY),
                accepted,
                line.flag("--backup-accept-unsigned"),
                recipients,
                line.flag("--backup-allow-clear"),
                line.path(IDENTITY));
        boolean signs = keys.signingKey.isPresent()
                || settings.value(Setting.BACKUP_SIGNING_KEY_FILE).isPresent();
        boolean decrypts = keys.identityFile.isPresent()
                || settings.value(Setting.BACKUP_IDENTITY_FILE).isPresent();
        if (!signs && !recipients.isEmpty()) {
            throw new UsageException(RECIPIENT + ": without a signing key (expected: " + SIGNING_KEY
                    + " too, since encryption does not prove who wrote a backup)");
        }
        if (!signs && !accepted.isEmpty()) {
            throw new UsageException(ACCEPTED_KEY + ": without the current key (expected: " + SIGNING_KEY + " too)");
        }
        if (testsRestores && !recipients.isEmpty() && !decrypts) {
            throw new UsageException("--prove-minutes: without a private key (expected: " + IDENTITY
                    + " too, since a test restore decrypts the backup)");
        }
        return keys;
    }

    /** @throws IllegalArgumentException if a recipient is invalid */
    void applyTo(BackupsBuilder builder) {
        signingKey.ifPresent(builder::signingKeyFile);
        acceptedSigningKeys.forEach(builder::acceptSigningKeyFile);
        identityFile.ifPresent(builder::identityFile);
        if (acceptsUnsigned) {
            builder.acceptUnsigned();
        }
        if (allowsClear) {
            builder.allowClear();
        }
        if (!recipients.isEmpty()) {
            try {
                builder.encryptTo(recipients.toArray(String[]::new));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(RECIPIENT + ": " + e.getMessage(), e);
            }
        }
    }
}
