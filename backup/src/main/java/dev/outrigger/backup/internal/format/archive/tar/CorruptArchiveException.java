package dev.outrigger.backup.internal.format.archive.tar;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.internal.runtime.ExpectedFailure;
import java.io.IOException;

/**
 * Thrown if an archive is damaged, truncated, the wrong one, or malicious. Failures of the disk or the network are other {@link
 * IOException}s. A reader gives a clause as the message, which a restore puts into a sentence. It contains no path of this machine, and names from the archive appear without control
 * characters.
 */
public final class CorruptArchiveException extends IOException implements ExpectedFailure {

    private static final long serialVersionUID = 1L;

    private final transient Damage damage;

    public CorruptArchiveException(Damage damage) {
        super(damage.reason());
        this.damage = damage;
    }

    public CorruptArchiveException(String message) {
        this(Damage.of(Damage.Kind.CORRUPT, message));
    }

    public CorruptArchiveException(String message, Throwable cause) {
        this(message);
        initCause(cause);
    }

    /** Creates the exception for one of the archive's own entries, which a parser has refused. */
    public static CorruptArchiveException inEntry(String name, RuntimeException refusal) {
        return new CorruptArchiveException(aboutEntry(name) + refusal.getMessage(), refusal);
    }

    /** Creates the exception for an entry that a later version has written. The archive may be intact. */
    public static CorruptArchiveException newerFormat(String name, long version) {
        String finding = "it has the format_version " + version + ", which only a later version can read";
        return new CorruptArchiveException(Damage.of(Damage.Kind.NEWER_FORMAT, aboutEntry(name) + finding));
    }

    private static String aboutEntry(String name) {
        return "the entry " + name + " of the archive cannot be used: ";
    }

    public Damage damage() {
        return damage;
    }
}
