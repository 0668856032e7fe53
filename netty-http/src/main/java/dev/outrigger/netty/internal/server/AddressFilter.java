package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.internal.http.IpRange;
import dev.outrigger.internal.http.TrustedProxies;
import dev.outrigger.netty.internal.http1.RemotePeer;
import dev.outrigger.netty.internal.http1.RequestHead;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * Decides by IP address which clients may connect. A connection is checked once, before any byte is read. Requests through a
 * trusted proxy are checked one by one. Immutable.
 *
 * @param allowed the ranges of the clients that may connect; all if there is none
 * @param trustedProxies the ranges of the proxies whose {@code X-Forwarded-For} header is trusted
 */
public record AddressFilter(List<IpRange> allowed, List<IpRange> trustedProxies) {

    public static final AddressFilter NONE = new AddressFilter(List.of(), List.of());

    /**
     * Checks a new connection, and records whether the peer is a trusted proxy. Returns false if the connection must be
     * refused.
     */
    public boolean accepts(RemotePeer peer) {
        if (allowed.isEmpty() && trustedProxies.isEmpty()) {
            return true;
        }
        Optional<InetAddress> address = peer.address();
        if (address.isEmpty()) {
            return false;
        }
        peer.setTrustedProxy(IpRange.anyContains(trustedProxies, address.get()));
        return peer.isTrustedProxy() || allows(address.get());
    }

    /**
     * Determines the client's address of a request that a trusted proxy has forwarded.
     *
     * @throws ProblemException with 403 if the address is unknown or not allowed
     */
    void resolveClientAddress(RequestHead head) {
        if (head.peer().isTrustedProxy()) {
            // A proxy that sends a PROXY header passes bytes on unchanged, so its client may have written the field.
            List<String> forwardedFor = head.peer().hasProxyHeader() ? List.of() : head.headers("X-Forwarded-For");
            InetAddress client = head.peer()
                    .address()
                    .flatMap(peer -> TrustedProxies.client(trustedProxies, peer, forwardedFor))
                    .filter(this::allows)
                    .orElseThrow(() -> forbidden().asException());
            head.setForwardedAddress(client);
        }
    }

    private boolean allows(InetAddress address) {
        return allowed.isEmpty() || IpRange.anyContains(allowed, address);
    }

    public static Problem forbidden() {
        return Problem.of(
                403,
                "This address may not call this server. Call from an allowed address, or have this"
                        + " one added to the allowlist.");
    }
}
