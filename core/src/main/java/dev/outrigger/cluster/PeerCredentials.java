package dev.outrigger.cluster;

import static java.util.Objects.requireNonNull;

import dev.outrigger.secrets.SecretValue;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * What a member of a cluster shows the sidecars of other members: a token, a client certificate, or both. Immutable.
 *
 * @param token returns the token; called for each request, so that the token can change; empty if no token is needed
 * @param tls the trusted certificates and the client certificate for {@code https} addresses; empty for the platform's
 *     default
 */
public record PeerCredentials(Optional<Supplier<SecretValue>> token, Optional<SSLContext> tls) {

    private static final PeerCredentials NONE = new PeerCredentials(Optional.empty(), Optional.empty());

    public PeerCredentials {
        requireNonNull(token, "token");
        requireNonNull(tls, "tls");
    }

    /**
     * Returns credentials without a token. They are enough if the other members require no authentication, or accept
     * the client certificate of {@link #tls(SSLContext)}.
     */
    public static PeerCredentials none() {
        return NONE;
    }

    /**
     * Returns credentials that present a bearer token.
     *
     * @param token called for each request, by any thread, so that the token can change. The token must be allowed to
     *     read on every member, and for backups also to write
     */
    public static PeerCredentials ofToken(Supplier<SecretValue> token) {
        return new PeerCredentials(Optional.of(token), NONE.tls);
    }

    /**
     * Sets the trusted certificates and the client certificate for members with an {@code https} address. It is needed
     * if a private authority has signed their certificates, or if they ask for a client certificate.
     *
     * <p>Default: the default context of the JVM.
     */
    public PeerCredentials tls(SSLContext context) {
        return new PeerCredentials(token, Optional.of(context));
    }
}
