package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.store.StoreException;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.text.Sentences;
import java.util.Optional;

/**
 * Carries a failure of the store from a member to its coordinator. A failed job has only its {@code last_error}, so the first words tell the
 * kind. Members of other versions read them: they must not change.
 */
final class MemberStoreFailure {

    private static final String REFUSED = "the store of backups refuses this member: ";
    private static final String UNAVAILABLE = "the store of backups is unavailable to this member: ";

    private MemberStoreFailure() {}

    /** Returns the error of the job of a member. Clients may read it. */
    static String encode(StoreException failure) {
        return (failure.isPermanent() ? REFUSED : UNAVAILABLE) + failure.reason();
    }

    /** Returns the failure as if the store had failed the coordinator; empty if the error is of another kind. */
    static Optional<StoreException> decode(NodeAddress member, String error) {
        boolean isPermanent = error.startsWith(REFUSED);
        if (!isPermanent && !error.startsWith(UNAVAILABLE)) {
            return Optional.empty();
        }
        String reason = Sentences.join(
                "Member " + member.value() + " cannot use the store",
                error.substring((isPermanent ? REFUSED : UNAVAILABLE).length()));
        return Optional.of(
                new StoreException(isPermanent ? StoreException.Kind.REFUSED : StoreException.Kind.WAIT, reason));
    }
}
