package dev.outrigger.netty.internal.http1;

import dev.outrigger.internal.http.LocalClient;
import io.netty.channel.Channel;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The client or proxy at the other end of a connection. Written on the event loop, before a request of the connection is
 * handled.
 */
public final class RemotePeer {

    private final Channel channel;

    // Cached, because each request needs them.
    private Optional<InetAddress> address = Optional.empty();
    private String name;

    private @Nullable ClientCertificate certificate;
    private boolean certificateRequired;
    private boolean trustedProxy;
    private boolean hasInput;
    private boolean proxyHeader;

    public RemotePeer(Channel channel) {
        this.channel = channel;
        this.name = channel instanceof SocketChannel ? "unknown" : "unix";
    }

    /** Returns the address of the peer's socket; empty if it is a Unix domain socket, or the peer disconnected before the first call. */
    public Optional<InetAddress> address() {
        if (address.isEmpty() && channel.remoteAddress() instanceof InetSocketAddress remote) {
            name = NetUtil.bytesToIpAddress(remote.getAddress().getAddress());
            address = Optional.of(remote.getAddress());
        }
        return address;
    }

    /** Returns whether the peer is on a Unix domain socket, 127.0.0.1 or ::1. It may still be a proxy for other clients. */
    boolean isLocal() {
        Optional<InetAddress> known = address();
        return known.isPresent() ? LocalClient.isLocal(known.get()) : !(channel instanceof SocketChannel);
    }

    /** Sets whether the peer is a proxy whose {@code X-Forwarded-For} header is trusted. */
    public void setTrustedProxy(boolean newTrustedProxy) {
        trustedProxy = newTrustedProxy;
    }

    public boolean isTrustedProxy() {
        return trustedProxy;
    }

    /** Notes that the peer has sent bytes. Returns whether they are its first. */
    public boolean markInput() {
        boolean first = !hasInput;
        hasInput = true;
        return first;
    }

    /** Notes that the connection began with a PROXY header. */
    public void markProxyHeader() {
        proxyHeader = true;
    }

    /** Returns whether the connection began with a PROXY header. Its requests may then come from anybody who can reach the peer. */
    public boolean hasProxyHeader() {
        return proxyHeader;
    }

    /** Sets the certificate of the TLS handshake, which may be untrusted. */
    public void setCertificate(ClientCertificate newCertificate) {
        certificate = newCertificate;
    }

    /** Notes that the peer must have a trusted certificate. */
    public void requireCertificate() {
        certificateRequired = true;
    }

    /** Returns whether the peer must have a trusted certificate, and has none now. */
    public boolean lacksRequiredCertificate() {
        return certificateRequired && certificate().isEmpty();
    }

    /** Returns whether the peer has sent a certificate, which may be untrusted. */
    public boolean hasCertificate() {
        return certificate != null;
    }

    /** Returns the certificate, if it is trusted now. */
    public Optional<X509Certificate> certificate() {
        ClientCertificate current = certificate;
        return current == null ? Optional.empty() : current.ifTrusted();
    }

    /** Returns what logs and statistics show: the address as in RFC 5952, or a word if there is none. */
    @Override
    public String toString() {
        address();
        return name;
    }
}
