package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.secrets.SecretValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

    /** @param rehearses whether the node restores its backups on a schedule */
    static KeyOptions parse(CommandLine line, boolean rehearses) throws UsageException {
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
        if (keys.signingKey.isEmpty() && !recipients.isEmpty()) {
            throw new UsageException(RECIPIENT + ": without a signing key (expected: " + SIGNING_KEY
                    + " too, since encryption does not prove who wrote a backup)");
        }
        if (keys.signingKey.isEmpty() && !accepted.isEmpty()) {
            throw new UsageException(ACCEPTED_KEY + ": without the current key (expected: " + SIGNING_KEY + " too)");
        }
        if (rehearses && !recipients.isEmpty() && keys.identityFile.isEmpty()) {
            throw new UsageException("--prove-minutes: without a private key (expected: " + IDENTITY
                    + " too, since a rehearsal decrypts the backup)");
        }
        return keys;
    }

    /**
     * @throws IllegalArgumentException if a recipient or a signing key is invalid
     * @throws IOException if a signing key cannot be read
     */
    void applyTo(BackupsBuilder builder) throws IOException {
        if (signingKey.isPresent()) {
            byte[] key = readSigningKey(SIGNING_KEY, signingKey.get());
            set(SIGNING_KEY, () -> builder.signingKey(key));
        }
        for (Path file : acceptedSigningKeys) {
            byte[] key = readSigningKey(ACCEPTED_KEY, file);
            set(ACCEPTED_KEY, () -> builder.acceptSigningKey(key));
        }
        if (acceptsUnsigned) {
            builder.acceptUnsigned();
        }
        if (!recipients.isEmpty()) {
            set(RECIPIENT, () -> builder.encryptTo(recipients.toArray(String[]::new)));
        }
        if (allowsClear) {
            builder.allowClear();
        }
        identityFile.ifPresent(file -> {
            warnIfUnreadable(file);
            builder.decryptWith(() -> readIdentities(file));
        });
    }

    private static byte[] readSigningKey(String option, Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IOException(option + ": " + file + " (expected: a file that this user can read)", e);
        }
    }

    private static void set(String option, Runnable setter) {
        try {
            setter.run();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(option + ": " + e.getMessage(), e);
        }
    }

    private static void warnIfUnreadable(Path file) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            // Not a field: the options are read before the directory of the log files is known.
            Logger log = LoggerFactory.getLogger(KeyOptions.class);
            log.warn(
                    "{}: {} is no file that this user can read. The node cannot restore or rehearse an encrypted backup"
                            + " until the private key is there; that needs no restart",
                    IDENTITY,
                    file.toAbsolutePath());
        }
    }

    private static SecretValue readIdentities(Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            // Windows PowerShell writes the output of age-keygen as UTF-16, which begins with FF FE or FE FF.
            boolean isUtf16 = bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) >= 0xFE;
            return SecretValue.of(new String(bytes, isUtf16 ? UTF_16 : UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(IDENTITY + ": " + file + " (expected: a file that this user can read)", e);
        }
    }
}
