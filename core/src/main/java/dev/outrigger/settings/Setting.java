package dev.outrigger.settings;

import java.util.Locale;

/**
 * A setting that can come from outside the code. Maps and files name it in lower case with hyphens ({@code token-file}), the environment in
 * upper case with a prefix ({@code OUTRIGGER_TOKEN_FILE}).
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
    ALLOWED_ADDRESSES("addresses or ranges such as 10.0.0.0/8, separated by commas"),
    /** The proxies whose {@code X-Forwarded-For} is read. */
    TRUSTED_PROXIES("addresses or ranges such as 10.0.0.0/8, separated by commas"),
    /** The names under which browsers may call routes that write. */
    HOST_NAMES("names without a port, separated by commas"),
    /** The locations that backups are allowed at. */
    BACKUP_ROOTS("file:///directory or s3://bucket/prefix, separated by commas"),
    /** What {@code /metrics} offers beyond its default formats and names. */
    METRICS_FEATURES("protobuf and utf8-names, separated by commas, or none"),

    /** The locations at which this node writes no backups. */
    BACKUP_ONLY_READ("file:///directory or s3://bucket/prefix, separated by commas"),

    /** Whether stores without conditional writes are accepted. */
    ALLOW_UNCONDITIONAL_STORE("true or false"),

    /** The address of an object store other than Amazon S3. */
    S3_ENDPOINT("a URL such as https://host:9000"),

    /** The region of the buckets. */
    S3_REGION("a region"),

    /** The server-side encryption that each write asks for. */
    S3_ENCRYPTION("AES256, aws:kms or aws:kms:dsse"),

    /** The KMS key of server-side encryption. */
    S3_KMS_KEY("the ARN of a key"),

    /** The storage class of archives. */
    S3_STORAGE_CLASS("a name such as STANDARD_IA"),
    /** Whether a node without recipients backs up in clear where encryption was in use. */
    BACKUP_ALLOW_CLEAR("true or false");

    private final String expected;

    Setting(String expected) {
        this.expected = expected;
    }

    String expected() {
        return expected;
    }

    boolean isList() {
        return expected.contains("commas");
    }

    /** Returns the name in maps and files. */
    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the name in the environment. */
    String variable() {
        return Settings.VARIABLE_PREFIX + name();
    }
}
