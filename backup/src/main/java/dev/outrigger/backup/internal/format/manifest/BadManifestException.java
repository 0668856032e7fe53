package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.internal.runtime.ExpectedFailure;
import dev.outrigger.internal.text.InvalidValueException;
import dev.outrigger.internal.text.Sentences;
import java.time.DateTimeException;

/**
 * Thrown if a document of a backup is malformed, or its signature or hash is wrong. The message is for people, and contains no path of this
 * machine.
 */
public final class BadManifestException extends Exception implements ExpectedFailure {

    private static final long serialVersionUID = 1L;

    /** Why a document is refused. Only {@link #MALFORMED} is certain to be damage. */
    public enum Kind {
        MALFORMED("Put back an intact copy of that file, or use another backup."),
        /** The reader has a key, and the manifest has no signature. */
        UNSIGNED(
                "Only if you are sure that it is older, set backup-accept-unsigned (or the application's code: acceptUnsigned), and restart."
                        + " The node then accepts forged backups too."),
        /** The manifest was signed with another key, or was changed. */
        WRONG_SIGNATURE(
                "Check backup-signing-key-file, in which a final line break counts too."
                        + " Add an earlier key with backup-accept-signing-key-file (or the application's code: acceptSigningKey). Either change needs a restart."),
        /** Only a later version can read the manifest. */
        NEWER_FORMAT("Upgrade to the version that has made the backup."),
        /** The store returns other files, but not this one. The store's own error gives the remedy. */
        NOT_RETURNED("");

        private final String remedy;

        Kind(String remedy) {
            this.remedy = remedy;
        }

        /** Returns the advice that a node appends to the error message. */
        public String remedy() {
            return remedy;
        }
    }

    private final Kind kind;
    private final String finding;
    private final transient Damage damage;

    public BadManifestException(String message) {
        this(Damage.of(Damage.Kind.CORRUPT, message));
    }

    public BadManifestException(Damage damage) {
        super(damage.reason());
        this.kind = Kind.MALFORMED;
        this.finding = damage.reason();
        this.damage = damage;
    }

    /** Adds the remedy of the kind to the sentences that say what is wrong. */
    public BadManifestException(Kind kind, String reason) {
        super(Sentences.join(reason, kind.remedy()));
        this.kind = kind;
        this.finding = reason;
        this.damage = Damage.of(Damage.Kind.CORRUPT, String.valueOf(getMessage()));
    }

    /** Returns the message without the remedy of the kind, for a caller that knows a better one. */
    public String finding() {
        return finding;
    }

    /** Describes the failure of a decoder as a clause. Replaces the JDK's messages about times and numbers. */
    static String detail(RuntimeException failure) {
        if (failure instanceof DateTimeException) {
            return "a time is malformed";
        }
        if (failure instanceof ArithmeticException || failure instanceof NumberFormatException) {
            return "a number is malformed or too large";
        }
        return InvalidValueException.describeStoredValue(failure);
    }

    public Kind kind() {
        return kind;
    }

    /** Returns what a verification records about the document. */
    public Damage damage() {
        return damage;
    }
}
