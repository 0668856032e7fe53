package dev.outrigger.backup.peer;

import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.secrets.SecretValue;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * How a member of a cluster reaches the sidecars of the others. Immutable.
 *
 * @deprecated use {@link dev.outrigger.backup.spi.PeerAccess} and {@link PeerCredentials}, to which each method forwards
 */
@Deprecated
public final class PeerAccess {

    private final dev.outrigger.backup.spi.PeerAccess access;

    private PeerAccess(dev.outrigger.backup.spi.PeerAccess access) {
        this.access = access;
    }

    /** Forwards to {@code spi.PeerAccess.of(PeerCredentials.none())}. */
    public static PeerAccess open() {
        return new PeerAccess(dev.outrigger.backup.spi.PeerAccess.of(PeerCredentials.none()));
    }

    /** Forwards to {@code spi.PeerAccess.of(PeerCredentials.ofToken(token))}. */
    public static PeerAccess withToken(Supplier<SecretValue> token) {
        return new PeerAccess(dev.outrigger.backup.spi.PeerAccess.of(PeerCredentials.ofToken(token)));
    }

    /** Forwards to {@code PeerCredentials.tls}. */
    public PeerAccess tls(SSLContext context) {
        return new PeerAccess(new dev.outrigger.backup.spi.PeerAccess(
                access.credentials().tls(context), access.timeout(), access.memberTimeout(), access.leaderDeadline()));
    }

    /** Forwards to {@code spi.PeerAccess.timeout}. */
    public PeerAccess timeout(Duration timeout) {
        return new PeerAccess(access.timeout(timeout));
    }

    /** Forwards to {@code spi.PeerAccess.memberTimeout}. */
    public PeerAccess silence(Duration silence) {
        return new PeerAccess(access.memberTimeout(silence));
    }

    /** Forwards to {@code spi.PeerAccess.leaderDeadline}. */
    public PeerAccess leaderDeadline(Duration deadline) {
        return new PeerAccess(access.leaderDeadline(deadline));
    }

    /** Returns this as an object of the type that replaces it. */
    public dev.outrigger.backup.spi.PeerAccess toSpi() {
        return access;
    }
}
