package dev.outrigger.example.kv;

import static java.util.Objects.requireNonNull;

import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/**
 * The configuration of a node.
 *
 * @param listeners the addresses that it listens on
 * @param data the data directory
 * @param access the authentication and TLS settings of the sidecar
 * @param backups the allowed locations of backups
 * @param keystorePassword a file with the password of the node's keystore
 * @param drainDelay how long the node continues to serve requests after it is told to stop
 * @param settings settings of the sidecar and of backups that replace the options
 */
public record Options(
        ListenAddresses listeners,
        Path data,
        SidecarAccess access,
        BackupOptions backups,
        Optional<Path> keystorePassword,
        Duration drainDelay,
        Settings settings) {

    /** The output of {@code --help}. */
    public static final String HELP = """
            kv-node: a key-value store on RocksDB that speaks the Redis protocol and carries the Outrigger sidecar

              --port PORT           RESP port; 0 selects a free port (default: 6000)
              --address ADDR        address that RESP listens on (default: 127.0.0.1); beyond loopback only with --insecure
              --ops-port PORT       port of the sidecar; 0 selects a free port (default: 8080)
              --ops-address ADDR    address that the sidecar listens on (default: 127.0.0.1)
              --insecure            lets other machines read and write without a password or token, if they reach an address
              --data DIR            data directory (default: kv-data)
              --token TOKEN         token that the sidecar requires for all routes but the probes (default: none)
              --token-file FILE     file with one token, or with lines of "name read|write token"; read again when it changes
              --tls-cert FILE       TLS certificate of the sidecar (PEM); read again when it changes
              --tls-key FILE        private key of the certificate
              --tls-client-ca FILE  authorities whose client certificates grant read access; probes need no certificate
              --allow RANGES        addresses that may call the sidecar, such as 127.0.0.1,10.0.0.0/8 (default: all)
              --keystore-password-file FILE
                                    password of the keystore DIR/secrets.keystore, whose secrets can be set through the
                                    sidecar; or set KV_KEYSTORE_PASSWORD in the environment (default: no keystore)
              --backup-root ROOT    allowed location of backups, a directory or s3://bucket/prefix; may be given several
                                    times (default: DIR/backups)
              --backup-minutes N    make a backup at the first root every N minutes, or 6h or 1d (default: 0, none)
              --backup-keep N       how many of these backups to keep (default: 14)
              --backup-incremental N
                                    these backups store only what has changed, in series of N, 2 to 1000; keep more
                                    than N (default: full backups)
              --prove-minutes N     run a test restore of the newest backup every N minutes (default: 0, never)
              --backup-signing-key-file FILE
                                    key that signs backups; only those with its signature are restored (default: none)
              --backup-accept-signing-key-file FILE
                                    earlier signing key, whose backups are still restored; may be given several times
              --backup-accept-unsigned
                                    also restore backups from before the first signing key
              --backup-allow-clear  back up unencrypted even if earlier backups are encrypted
              --backup-recipient KEY
                                    public key age1... to which backups are encrypted;
                                    may be given several times; needs a signing key (default: no encryption)
              --backup-identity-file FILE
                                    private keys that decrypt backups, as age-keygen writes them; read whenever they are
                                    needed, so the file may be there only for a restore (default: none)
              --s3-endpoint URL     object store other than Amazon S3, such as http://127.0.0.1:9000; its keys are the
                                    secrets s3.access_key and s3.secret_key if they exist at the start, else those
                                    that the AWS SDK finds
              --s3-region REGION    region of the buckets (default: AWS_REGION, or us-east-1)
              --drain-seconds N     how long to serve requests after being told to stop: 30, 30s or PT30S (default: 0)
              --help                print this text

            Variables such as OUTRIGGER_PORT and OUTRIGGER_BACKUP_AT replace options: see docs/reference/settings.md.
            OUTRIGGER_BACKUP_WRITER names the writer of the backups (default: derived from the host name and DIR at the first start).
            """;

    /** The defaults. */
    public static final Options DEFAULT = new Options(
            ListenAddresses.DEFAULT,
            Path.of("kv-data"),
            SidecarAccess.OPEN,
            BackupOptions.DEFAULT,
            Optional.empty(),
            Duration.ZERO,
            Settings.of(Map.of()));

    public Options {
        requireNonNull(listeners, "listeners");
        requireNonNull(data, "data");
        requireNonNull(access, "access");
        requireNonNull(backups, "backups");
        requireNonNull(keystorePassword, "keystorePassword");
        requireNonNull(drainDelay, "drain");
        requireNonNull(settings, "settings");
        if (drainDelay.isNegative()) {
            throw new IllegalArgumentException("drain: " + drainDelay + " (expected: >= 0)");
        }
    }

    /**
     * Parses a command line. Each option may be given once, unless the help says otherwise.
     *
     * @throws UsageException if an option is unknown, given twice, without a value, or has an invalid value
     */
    public static Options parse(String... arguments) throws UsageException {
        return parse(DEFAULT.settings, arguments);
    }

    /** Parses a command line, and adds settings that replace its options. */
    public static Options parse(Settings settings, String... arguments) throws UsageException {
        CommandLine line = CommandLine.parse(arguments);
        Options options = new Options(
                ListenAddresses.parse(line),
                line.path("--data", DEFAULT.data),
                SidecarAccess.parse(line),
                BackupOptions.parse(line, settings),
                line.path("--keystore-password-file"),
                line.duration("--drain-seconds", ChronoUnit.SECONDS, 3600),
                settings);
        line.rejectUnknownOptions();
        return options;
    }

    /** Returns whether the sidecar requires authentication for privileged routes. */
    boolean requiresAuthentication() {
        return access.requiresAuthentication()
                || settings.value(Setting.TOKEN_FILE).isPresent();
    }

    /** Returns whether the sidecar speaks TLS. */
    boolean isTls() {
        return access.isTls() || settings.value(Setting.CERTIFICATE_FILE).isPresent();
    }
}
