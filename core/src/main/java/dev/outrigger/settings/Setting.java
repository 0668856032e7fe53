package dev.outrigger.settings;

import java.util.Locale;

/**
 * A setting that can come from outside the code. Maps and files name it in lower case with hyphens ({@code token-file}), the environment in
 * upper case with a prefix ({@code OUTRIGGER_TOKEN_FILE}).
 *
 * <p>The name also says who applies a setting. {@code BackupsBuilder} applies those that begin with {@code BACKUP_} or {@code S3_}, and
 * {@link #ALLOW_UNCONDITIONAL_STORE}. {@code OpsSidecarBuilder} applies all others.
 *
 * <p>A new setting needs only its constant here, since its key, its variable and the option of the agent follow from
 * the name. The method {@code settings} of its builder passes the value to a setter, which checks the range.
 */
public enum Setting {
    /** The main address to listen on. */
    ADDRESS("an address of this machine, such as 0.0.0.0"),
    /** The main port. */
    PORT("0 to 65535"),
    /** How long {@code /ready} answers 503 before the sidecar closes. */
    DRAIN_SECONDS("a duration >= 0, such as 30, 30s or PT30S"),
    /** The file with the tokens of callers. */
    TOKEN_FILE("a file with tokens"),
    /** The certificate of the main address, in PEM format. */
    CERTIFICATE_FILE("a file, and key-file too"),
    /** The private key of the certificate, in PEM format. */
    KEY_FILE("a file, and certificate-file too"),
    /** The addresses that may call the main address. */
    ALLOWED_ADDRESSES("addresses or ranges such as 10.0.0.0/8, separated by commas", Detail.OF_PARSER),
    /** The proxies whose {@code X-Forwarded-For} is read. */
    TRUSTED_PROXIES("addresses or ranges such as 10.0.0.0/8, separated by commas", Detail.OF_PARSER),
    /** The names under which browsers may call routes that write. */
    HOST_NAMES("names without a port, separated by commas", Detail.OF_PARSER),
    /** Whether the routes for threads, transitions, recordings, the class histogram and log levels are enabled. */
    DIAGNOSTICS("true or false"),
    /** The locations that backups are allowed at. */
    BACKUP_ROOTS("file:///directory or s3://bucket/prefix, separated by commas", Detail.OF_PARSER_WITHOUT_VALUE),
    /** What {@code /metrics} offers beyond its default formats and names. */
    METRICS_FEATURES("protobuf and utf8-names, separated by commas, or none", Detail.OF_PARSER),
    /** The locations at which this node writes no backups. */
    BACKUP_ONLY_READ("file:///directory or s3://bucket/prefix, separated by commas", Detail.OF_PARSER),
    /** Whether stores without conditional writes are accepted. */
    ALLOW_UNCONDITIONAL_STORE("true or false"),
    /** The address of an object store other than Amazon S3. */
    S3_ENDPOINT("a URL such as https://host:9000"),
    /** The region of the buckets. */
    S3_REGION("a region such as eu-central-1"),
    /** The server-side encryption that each write asks for. */
    S3_ENCRYPTION("AES256, aws:kms or aws:kms:dsse"),
    /** The KMS key of server-side encryption. */
    S3_KMS_KEY("the ARN of a key"),
    /** The storage class of archives. */
    S3_STORAGE_CLASS("a name such as STANDARD_IA"),
    /** Whether a node without recipients makes unencrypted backups where encryption was in use. */
    BACKUP_ALLOW_CLEAR("true or false"),
    /** The location of the backup policy. */
    BACKUP_LOCATION("file:///directory or s3://bucket/prefix", Detail.OF_PARSER),
    /** The times of scheduled backups. */
    BACKUP_AT("a time such as 02:00, a cron expression such as 0 2 * * 1-5, or none", Detail.OF_PARSER),
    /** The interval of scheduled backups. */
    BACKUP_EVERY("a duration with its unit, such as 6h, or none"),
    /** The time zone of schedules and of retention by the calendar. */
    BACKUP_TIME_ZONE("a time zone such as Europe/Berlin or UTC"),
    /** The times at which all backups are verified. */
    BACKUP_VERIFY_AT("a time such as 02:00, a cron expression such as 0 2 * * 1-5, or none", Detail.OF_PARSER),
    /** The times at which a test restore runs. */
    BACKUP_PROVE_AT("a time such as 02:00, a cron expression such as 0 2 * * 1-5, or none", Detail.OF_PARSER),
    /** The largest random delay of a scheduled backup. */
    BACKUP_RANDOM_DELAY("a duration with its unit, such as 10m, or none"),
    /** How late a scheduled job may still begin. */
    BACKUP_LATEST_DELAY("a duration of a minute or more with its unit, such as 2h, or none"),
    /** How many of the newest backups are kept. */
    BACKUP_KEEP_LAST("a whole number >= 1, or none"),
    /** How long all backups are kept. */
    BACKUP_KEEP_FOR("a duration such as 14d, or none", Detail.OF_PARSER),
    /** How many daily backups are kept. */
    BACKUP_KEEP_DAILY("a whole number of days >= 0, or none"),
    /** How many weekly backups are kept. */
    BACKUP_KEEP_WEEKLY("a whole number of weeks >= 0, or none"),
    /** How many monthly backups are kept. */
    BACKUP_KEEP_MONTHLY("a whole number of months >= 0, or none"),
    /** How many yearly backups are kept. */
    BACKUP_KEEP_YEARLY("a whole number of years >= 0, or none"),
    /** The tables that drain by design, so that retention does not take their shrinking for an accident. */
    BACKUP_MAY_SHRINK("names of tables with commas between them, or none"),
    /** How many incremental backups share their data at most. */
    BACKUP_INCREMENTAL("the number of backups in a series, 2 to 1000, or none"),
    /** Whether schedules and retention rules are paused. */
    BACKUP_PAUSED("true or false"),
    /** Whether a node with new data stays unready until it knows that it needs no restore. */
    BACKUP_WAIT_FOR_RESTORE("true or false"),
    /** How many bytes backups, verifications and test restores may read in a second, together. */
    BACKUP_BYTES_PER_SECOND("bytes, at least 100kB, such as 50MB or 1GiB, or none"),
    /** How many shards a job transfers at once. */
    BACKUP_PARALLEL_SHARDS("a number from 1 to 64"),
    /** The file with the public keys to which backups are encrypted. */
    BACKUP_RECIPIENTS_FILE("a file with public keys of age, or none"),
    /** The file with the private keys that decrypt backups. */
    BACKUP_IDENTITY_FILE("a file of age-keygen, or none"),
    /** The file with the key that signs backups. */
    BACKUP_SIGNING_KEY_FILE("a file with a key, or none"),
    /** The files with other keys whose signatures are accepted. */
    BACKUP_ACCEPT_SIGNING_KEY_FILE("files separated by commas, or none", Detail.OF_PARSER),
    /** Whether a node with a signing key restores backups without a signature. */
    BACKUP_ACCEPT_UNSIGNED("true or false"),
    /** The lifecycle rule that deletes no current objects, although the store announces that it does. */
    S3_IGNORED_LIFECYCLE_RULE("the id of one lifecycle rule"),
    /** How long a failing liveness check is excused at most when a backup or restore pauses the host. */
    LIVENESS_GRACE("a duration of up to 24h with its unit, such as 30m, or none"),
    /** The name under which the node or the cluster makes its backups. */
    BACKUP_WRITER("a name of up to 96 characters such as production.node-0, but not none and without $");

    /** What the error for a bad value adds to the value and to what is expected. */
    enum Detail {
        NONE,
        /** The parser's message, which names the wrong part of a value such as a list. It is left out if the value may have a password. */
        OF_PARSER,
        /** The parser's message, which never repeats the value, and so cannot show a password. */
        OF_PARSER_WITHOUT_VALUE
    }

    private final String expected;
    private final Detail detail;

    Setting(String expected) {
        this(expected, Detail.NONE);
    }

    Setting(String expected, Detail detail) {
        this.expected = expected;
        this.detail = detail;
    }

    String expected() {
        return expected;
    }

    Detail detail() {
        return detail;
    }

    /** Returns the name in maps and files. */
    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
