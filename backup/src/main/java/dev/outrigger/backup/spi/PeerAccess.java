package dev.outrigger.backup.spi;

import static java.util.Objects.requireNonNull;

import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.secrets.SecretValue;
import java.time.Duration;

/**
 * How a member of a cluster connects to the sidecars of other members, and how long it waits for them. Immutable: each
 * setter returns a copy.
 *
 * @param credentials what this member shows the others; its token must be allowed to write there
 * @param timeout for connecting, and for each read of a response
 * @param memberTimeout how long a member may be unreachable before it counts as dead. A member also stops work that its
 *     coordinator has not renewed for half of this time
 * @param leaderDeadline how long a shard may be without a known leader before the backup of its table fails
 */
public record PeerAccess(
        PeerCredentials credentials, Duration timeout, Duration memberTimeout, Duration leaderDeadline) {

    private static final Duration MAX_DURATION = Duration.ofDays(1);

    /** @throws IllegalArgumentException if a duration is not positive, or longer than a day */
    public PeerAccess {
        requireNonNull(credentials, "credentials");
        requireInRange("timeout", timeout);
        requireInRange("member timeout", memberTimeout);
        requireInRange("leader deadline", leaderDeadline);
    }

    /**
     * Returns an access with a timeout of 5 s, a member timeout of 1 min, and a leader deadline of 1 min.
     *
     * @param credentials what this member presents to the others. Its token must be allowed to write there.
     *     {@code OpsSidecarBuilder.peerCredentials} takes the same type
     */
    public static PeerAccess of(PeerCredentials credentials) {
        return new PeerAccess(credentials, Duration.ofSeconds(5), Duration.ofMinutes(1), Duration.ofMinutes(1));
    }

    /**
     * Returns an access with the defaults of {@link #of}, and a bearer token that never changes.
     *
     * @param token must be allowed to write on the other members
     */
    public static PeerAccess ofToken(String token) {
        SecretValue secret = SecretValue.of(token);
        return of(PeerCredentials.ofToken(() -> secret));
    }

    /**
     * Sets the timeout for connecting to another member, and for each read of its response. Raise it on a slow network.
     *
     * <p>Default: 5 s.
     *
     * @throws IllegalArgumentException if the timeout is 0 or less, or longer than a day
     */
    public PeerAccess timeout(Duration newTimeout) {
        return new PeerAccess(credentials, newTimeout, memberTimeout, leaderDeadline);
    }

    /**
     * Sets how long a member may be unreachable before it counts as dead. Raise it if members pause or restart for
     * longer than that. A job then also takes longer to notice a member that is really dead.
     *
     * <p>Default: 1 min.
     *
     * <p>The value must be the same on all members, because a member stops work that its coordinator has not renewed
     * for half of this time.
     *
     * @throws IllegalArgumentException if the timeout is 0 or less, or longer than a day
     */
    public PeerAccess memberTimeout(Duration newMemberTimeout) {
        return new PeerAccess(credentials, timeout, newMemberTimeout, leaderDeadline);
    }

    /**
     * Sets how long a shard may be without a known leader before the backup of its table fails. It should be longer
     * than an election in the host's cluster takes.
     *
     * <p>Default: 1 min.
     *
     * @throws IllegalArgumentException if the deadline is 0 or less, or longer than a day
     */
    public PeerAccess leaderDeadline(Duration newDeadline) {
        return new PeerAccess(credentials, timeout, memberTimeout, newDeadline);
    }

    private static void requireInRange(String name, Duration duration) {
        if (duration.isNegative() || duration.isZero() || duration.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(name + ": " + duration + " (expected: > 0, at most a day)");
        }
    }
}
