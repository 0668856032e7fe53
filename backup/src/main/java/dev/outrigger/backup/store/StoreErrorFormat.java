package dev.outrigger.backup.store;

import dev.outrigger.backup.store.StoreException.Kind;
import dev.outrigger.text.Sentences;
import java.util.Optional;

/**
 * Writes the kind of a store's failure into the {@code last_error} of a job, which has no field for it, and reads it back. These words are a
 * format: records of jobs have them, and members of other releases look for them. They must not change, and no other class may look for them.
 */
public final class StoreErrorFormat {

    /** Begins the reason if an upload waits for the node's own disk, for which the store is not to blame. */
    public static final String NO_PARTS = "This node cannot keep parts of uploads in its state directory";

    private static final String NOT_AVAILABLE = "the store of backups is not available";
    private static final String MEMBER_REFUSED = "the store of backups refuses this member: ";
    private static final String MEMBER_WAITS = "the store of backups is unavailable to this member: ";

    private StoreErrorFormat() {}

    /** Returns the error of a waiting job. It does not promise that the store returns: a wrong address or missing credentials cause a wait too. */
    static String encodeWait(String reason) {
        return Sentences.join("Because of an error, " + NOT_AVAILABLE, reason);
    }

    /** Tells whether the error of a job {@linkplain StoreException#describe describes} a transient failure. */
    public static boolean describesWait(String error) {
        return error.contains(NOT_AVAILABLE) || error.contains(NO_PARTS);
    }

    /** Returns the error of a member's job, which its coordinator decodes. Clients may read it. */
    public static String encodeForCoordinator(StoreException failure) {
        return (failure.isPermanent() ? MEMBER_REFUSED : MEMBER_WAITS) + failure.reason();
    }

    /** Returns an error without the words that {@link #encodeForCoordinator} puts before the reason, if it has them. */
    public static String withoutPrefix(String error) {
        String prefix = error.startsWith(MEMBER_REFUSED) ? MEMBER_REFUSED : MEMBER_WAITS;
        return error.startsWith(prefix) ? error.substring(prefix.length()) : error;
    }

    /** Decodes a member's error into a store failure of the coordinator. Returns empty if the error is of another kind. */
    public static Optional<StoreException> decodeFromMember(String member, String error) {
        boolean isPermanent = error.startsWith(MEMBER_REFUSED);
        if (!isPermanent && !error.startsWith(MEMBER_WAITS)) {
            return Optional.empty();
        }
        String reason = Sentences.join("Member " + member + " cannot use the store", withoutPrefix(error));
        return Optional.of(
                !isPermanent && error.contains(NO_PARTS)
                        ? StoreException.outsideStore(new Diagnosis(reason, ""), "", null)
                        : new StoreException(isPermanent ? Kind.REFUSED : Kind.WAIT, reason));
    }
}
