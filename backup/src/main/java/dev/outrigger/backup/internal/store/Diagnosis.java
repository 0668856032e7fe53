package dev.outrigger.backup.internal.store;

import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
import java.io.Serializable;

/**
 * What is wrong with a store, and what to do about it. Code decides by the flags, never by the words. Clients read the words, so they have no
 * secret, and no path of the machine but that of the location.
 *
 * <p>{@code S3Reasons} has the texts for a bucket, and {@code DiskErrors} and {@code IoCause} those for a directory.
 * Tests quote only parts of them, so search for a few words of a text before you change it. The backup tool prints the
 * same texts. It turns the names {@code s3-endpoint} and {@code s3-region} into its options, and exchanges each
 * {@link NodePhrase}.
 *
 * @param cause one sentence that says what has failed and why
 * @param remedy whole sentences; empty if the cause is a finished message that is only passed on
 * @param denied whether this is a failure that a node with read-only access gets
 * @param refersToLog whether the remedy promises details in the log, so that the exception must be logged
 */
public record Diagnosis(String cause, String remedy, boolean denied, boolean refersToLog) implements Serializable {

    public Diagnosis(String cause, String remedy) {
        this(cause, remedy, false, false);
    }

    /** Explains an error of the system. {@code failure} says what has failed, such as "Cannot read /backups". */
    public static Diagnosis of(String failure, IoCause cause) {
        boolean denied = cause == IoCause.DENIED || cause == IoCause.READ_ONLY;
        return new Diagnosis(failure + ": " + cause.clause(), cause.remedy(), denied, cause == IoCause.UNKNOWN);
    }

    /** Explains that a store throttles. {@code failure} says how that has shown. */
    public static Diagnosis ofThrottling(String failure) {
        return new Diagnosis(
                failure + ": it gets too many requests",
                "If that lasts, raise its rate limit, or lower the load on it.");
    }

    public Diagnosis asDenied() {
        return new Diagnosis(cause, remedy, true, refersToLog);
    }

    /** Adds sentences to the remedy. */
    public Diagnosis and(String advice) {
        return new Diagnosis(cause, Sentences.join(remedy, advice), denied, refersToLog);
    }

    /** Adds to the remedy that the log has a detail, such as "the error". */
    public Diagnosis andLogHas(String detail) {
        return new Diagnosis(cause, Sentences.join(remedy, NodePhrase.LOG_HAS + " " + detail), denied, true);
    }

    /** Returns cause and remedy as one message. */
    public String text() {
        return remedy.isEmpty() ? cause : Sentences.join(cause, remedy);
    }
}
