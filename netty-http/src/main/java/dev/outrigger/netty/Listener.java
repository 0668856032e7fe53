package dev.outrigger.netty;

import dev.outrigger.internal.http.IpRange;
import dev.outrigger.netty.internal.server.AddressFilter;
import dev.outrigger.netty.internal.server.BindAddress;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A further address on which a sidecar listens. The TLS settings of the main address do not apply to a
 * listener. For example, the main address can require a client certificate while a kubelet probes the node without one:
 *
 * <pre>{@code
 * OpsSidecar.builder("node-1")
 *         .listen("0.0.0.0", 8080)
 *         .tls(Tls.pem(chain, key).trustClients(authorities).requireClientCertificate())
 *         .listener(Listener.on("0.0.0.0", 8081).probesOnly())
 * }</pre>
 *
 * <p>The authentication of the sidecar applies to all addresses. A listener that other machines can reach, and that
 * serves more than probes, inherits the allowlist of the main address unless it has {@linkplain #allow its own}. If the
 * main address requires client certificates, such a listener must require a certificate or a token too. Otherwise
 * {@link OpsSidecarBuilder#start()} throws an {@link IllegalArgumentException}.
 *
 * <p>Immutable.
 */
public final class Listener {

    private static final int DEFAULT_CONNECTIONS = 32;
    private static final Set<PosixFilePermission> OWNER_ONLY =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private final BindAddress address;
    private final boolean probesOnly;
    private final List<IpRange> allowed;
    private final Optional<Tls> tls;
    private final int maxConnections;

    Listener(BindAddress address, boolean probesOnly, List<IpRange> allowed, Optional<Tls> tls, int maxConnections) {
        this.address = address;
        this.probesOnly = probesOnly;
        this.allowed = List.copyOf(allowed);
        this.tls = tls;
        this.maxConnections = maxConnections;
    }

    /**
     * Returns a listener on an IP address. Until other settings are made, it offers all routes over
     * plain HTTP.
     *
     * <p>If the sidecar has routes that write and no authentication, an address other than loopback needs
     * {@link #probesOnly()}, or both client certificates and {@link OpsSidecarBuilder#insecureWrites()}. Otherwise
     * {@link OpsSidecarBuilder#start()} throws an {@link IllegalArgumentException}.
     *
     * @param host an address or a name of this machine, or {@code 0.0.0.0} for all its addresses
     * @param port 1 to 65535, or 0 to let the system choose one, which {@link OpsSidecar#addresses()} then returns
     * @throws IllegalArgumentException if the port is out of range, or the host is unknown
     */
    public static Listener on(String host, int port) {
        return on(new BindAddress.Tcp(SidecarConfig.resolve(host, port)));
    }

    /**
     * Returns a listener on a Unix domain socket that only the user of this process can connect to. It serves tools on
     * the same machine without opening a port. Logs and statistics show these clients as {@code unix}.
     *
     * @param file the file of the socket, in an existing directory. The sidecar creates it at the start and deletes it
     *     at the end. It replaces a file that a dead process has left
     * @throws IllegalArgumentException if the path names no file, or has more than 96 bytes
     */
    public static Listener onUnixSocket(Path file) {
        return onUnixSocket(file, OWNER_ONLY);
    }

    /**
     * Returns a listener on a Unix domain socket, as {@link #onUnixSocket(Path)} does, for clients that run as other
     * users.
     *
     * @param mode the permissions of the file. Everybody who may write to it can connect
     * @throws IllegalArgumentException if the path names no file, or has more than 96 bytes
     */
    public static Listener onUnixSocket(Path file, Set<PosixFilePermission> mode) {
        return on(new BindAddress.UnixSocket(file, mode));
    }

    private static Listener on(BindAddress address) {
        return new Listener(address, false, List.of(), Optional.empty(), DEFAULT_CONNECTIONS);
    }

    /**
     * Offers only the probes at this address, so that it can be opened to a kubelet or a load balancer. Other routes
     * answer 404 here. Anonymous callers see no messages and no details, even if the sidecar has no authentication.
     *
     * <p>Default: all routes are offered.
     */
    public Listener probesOnly() {
        return new Listener(address, true, allowed, tls, maxConnections);
    }

    /**
     * Allows only clients from these addresses. Each call adds to the allowlist.
     *
     * <p>Default: the allowlist of the main address. A listener on loopback or for {@linkplain #probesOnly() probes
     * only} allows all clients.
     *
     * @param ranges addresses or ranges, written as for {@link OpsSidecarBuilder#allow}
     * @throws IllegalArgumentException if there is no range, if one is malformed, or if this is a Unix domain socket,
     *     whose clients have no address
     */
    public Listener allow(String... ranges) {
        if (address instanceof BindAddress.UnixSocket) {
            throw new IllegalArgumentException("allow: " + String.join(", ", ranges)
                    + " (expected: the mode of the file instead, for " + address + ")");
        }
        List<IpRange> all = new ArrayList<>(allowed);
        all.addAll(IpRange.parseAll("allow", List.of(ranges)));
        return new Listener(address, probesOnly, all, tls, maxConnections);
    }

    /**
     * Serves only TLS at this address. Default: plain HTTP, even if the main address has TLS.
     *
     * <p>{@link OpsSidecarBuilder#start()} reads the files, and throws a
     * {@link dev.outrigger.file.UnusableFileException} if one cannot be used.
     */
    public Listener tls(Tls settings) {
        return new Listener(address, probesOnly, allowed, Optional.of(settings), maxConnections);
    }

    /**
     * Sets how many of the 256 connections of the sidecar are reserved for this address. If more clients connect here,
     * the least important connection of this address is closed, so the clients of one address cannot lock out those of
     * another. The main address gets the connections that no listener reserves.
     *
     * <p>Default: 32.
     *
     * @param max 1 to 128. {@link OpsSidecarBuilder#start()} throws an {@link IllegalArgumentException} if all
     *     listeners together reserve more than 128
     * @throws IllegalArgumentException if the number is out of range
     */
    public Listener maxConnections(int max) {
        if (max < 1 || max > SidecarConfig.MAX_CONNECTIONS / 2) {
            throw new IllegalArgumentException(
                    "max connections: " + max + " (expected: 1 to " + SidecarConfig.MAX_CONNECTIONS / 2 + ")");
        }
        return new Listener(address, probesOnly, allowed, tls, max);
    }

    BindAddress address() {
        return address;
    }

    boolean isProbesOnly() {
        return probesOnly;
    }

    /** Tells whether other machines can reach more than the probes here. */
    boolean isExposed() {
        return !probesOnly && !address.isLocal();
    }

    boolean isCertificateRequired() {
        return tls.isPresent() && tls.get().isCertificateRequired();
    }

    /** Returns this listener with the allowlist of the main address, if it is exposed and has none of its own. */
    Listener inheriting(List<IpRange> ofMainAddress) {
        return isExposed() && allowed.isEmpty()
                ? new Listener(address, probesOnly, ofMainAddress, tls, maxConnections)
                : this;
    }

    Optional<Tls> tls() {
        return tls;
    }

    int maxConnections() {
        return maxConnections;
    }

    /** Returns the filter for the addresses of clients. Those of a Unix domain socket have none. */
    AddressFilter addressFilter(List<IpRange> trustedProxies) {
        return address instanceof BindAddress.UnixSocket
                ? AddressFilter.NONE
                : new AddressFilter(allowed, trustedProxies);
    }
}
