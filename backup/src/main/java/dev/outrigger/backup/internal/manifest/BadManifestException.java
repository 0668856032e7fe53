package dev.outrigger.backup.internal.manifest;

/**
 * Thrown if a document of a backup is malformed, or its signature or hash is wrong. The message is for people, and contains no path of this
 * machine.
 */
public final class BadManifestException extends Exception {

    private static final long serialVersionUID = 1L;

    /** Why a document is refused. Only the first is damage for certain. */
    public enum Kind {
        MALFORMED,
        /** The reader has a key, and the manifest has no signature. */
        UNSIGNED,
        /** The manifest was signed with another key, or was changed. */
        WRONG_SIGNATURE,
        /** Only a later version can read the manifest. */
        NEWER_FORMAT
    }

    private final Kind kind;

    /** Creates an exception that says what is wrong. */
    public BadManifestException(String message) {
        this(Kind.MALFORMED, message);
    }

    BadManifestException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
