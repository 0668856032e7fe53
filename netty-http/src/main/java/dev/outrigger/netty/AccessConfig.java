package dev.outrigger.netty;

import dev.outrigger.file.WatchedResource;
import dev.outrigger.http.Access;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.PathTemplate;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.IpRange;
import dev.outrigger.internal.http.PathRoutes;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.http.SecurityRequirements;
import dev.outrigger.internal.http.TrustedProxies;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.InvalidValueException;
import dev.outrigger.netty.internal.server.AccessControl;
import dev.outrigger.netty.internal.server.AuthPolicy;
import dev.outrigger.netty.internal.server.OneShotNettyThread;
import dev.outrigger.netty.internal.server.TlsHandlerFactory;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The settings for who may call the sidecar and how, and what is derived from them. Used by one thread. */
final class AccessConfig {

    private static final Log LOG = Log.of("outrigger.sidecar");
    private static final String REALM = "outrigger";

    /** Makes callers anonymous, so that they see no details. */
    private static final Authenticator NOBODY = head -> Optional.empty();

    /** A host as it stands in a URL, so an IPv6 address has brackets. */
    private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}|\\[[0-9A-Fa-f:.]+]");

    final Set<String> anonymousPaths = new HashSet<>();
    Optional<Authenticator> authenticator = Optional.empty();
    Optional<Tls> tls = Optional.empty();
    boolean protectProbes;
    boolean insecureWrites;
    final List<IpRange> allowed = new ArrayList<>();
    final List<IpRange> trustedProxies = new ArrayList<>();
    final Set<String> hostNames = new HashSet<>();

    void addAnonymousPath(String path) {
        anonymousPaths.add(PathTemplate.of(path).toString());
    }

    void allow(List<String> ranges) {
        allowed.addAll(IpRange.parseAll("allow", ranges));
    }

    void trustProxies(List<String> ranges) {
        trustedProxies.addAll(TrustedProxies.parse(ranges));
    }

    void addHostNames(List<String> names) {
        for (String name : names) {
            if (!HOST_NAME.matcher(name).matches()) {
                throw new InvalidValueException("host name: '" + name + "'", "a name, without a port");
            }
            hostNames.add(name.toLowerCase(Locale.ROOT));
        }
    }

    /**
     * Checks the settings against the routes.
     *
     * @param listeners all listeners, beginning with the one for the main address
     * @throws IllegalArgumentException if no route has an anonymous path, if other machines could write without authentication, or if a
     *     further listener would spare them the certificate that the main address requires
     */
    void validate(RouteTable table, List<Listener> listeners) {
        if (protectProbes && authenticator.isEmpty()) {
            LOG.warn(
                    "protectProbes() has no effect without auth(): everybody can read the probes. Set token-file or auth(...).");
        }
        Set<String> paths = new HashSet<>();
        boolean writable = false;
        for (PathRoutes path : table.paths()) {
            paths.add(path.path().toString());
            for (Route route : path.routes()) {
                writable |= route.access() == Access.WRITE;
            }
        }
        for (String path : anonymousPaths) {
            if (!paths.contains(path)) {
                throw new InvalidValueException("anonymous: " + path, "the path of a route");
            }
        }
        if (authenticator.isEmpty() && listeners.get(0).isCertificateRequired()) {
            requireCertificates(listeners);
        }
        if (writable && authenticator.isEmpty()) {
            requireLocal(listeners);
        }
    }

    private static void requireCertificates(List<Listener> listeners) {
        for (Listener listener : listeners) {
            if (listener.isExposed() && !listener.isCertificateRequired()) {
                throw new IllegalArgumentException("The sidecar does not listen on " + listener.address()
                        + ", since other machines would need no client certificate there, although the main address"
                        + " requires one. Make the listener probesOnly(), give it tls(...) with"
                        + " requireClientCertificate(), or set token-file or auth(...).");
            }
        }
    }

    private void requireLocal(List<Listener> listeners) {
        Listener main = listeners.get(0);
        for (Listener listener : listeners) {
            boolean exempt = listener.isProbesOnly()
                    || (insecureWrites && (listener == main || listener.isCertificateRequired()));
            if (!exempt && !listener.address().isLocal()) {
                throw new IllegalArgumentException("The sidecar does not listen on " + listener.address()
                        + ", since other machines could call its routes that write without authentication."
                        + " Set token-file or auth(...), or use a loopback address"
                        + (listener == main
                                ? ". With insecureWrites(), everybody who reaches the port can call them."
                                : ", or make the listener probesOnly()."));
            }
        }
    }

    /**
     * Tells whether the setting {@code diagnostics} may enable its routes, and warns if not. The start goes on, since an operator sets it
     * during an incident.
     */
    boolean allowsDiagnostics(List<Listener> listeners) {
        for (Listener listener : listeners) {
            boolean authenticates = authenticator.isPresent() || (insecureWrites && listener.isCertificateRequired());
            if (listener.isExposed() && !authenticates) {
                LOG.warn(
                        "The setting diagnostics enables no route, since other machines could call them at {} without a token."
                                + " Set token-file, or use a loopback address.",
                        listener.address());
                return false;
            }
        }
        return true;
    }

    AuthPolicy authPolicy() {
        return new AuthPolicy(Set.copyOf(anonymousPaths), protectProbes);
    }

    /** Returns the authentication rules for the OpenAPI document. */
    SecurityRequirements securityRequirements() {
        AuthPolicy policy = authPolicy();
        return new SecurityRequirements(
                authenticator.isPresent() ? authenticator.get().schemes() : Set.of(),
                tls.isPresent() && tls.get().isCertificateRequired(),
                route -> policy.requiresAuth(route.path().toString(), route.access()));
    }

    AccessControl accessControl(Listener listener) {
        return new AccessControl(
                listener.addressFilter(List.copyOf(trustedProxies)),
                listener.isProbesOnly() && authenticator.isEmpty() ? Optional.of(NOBODY) : authenticator,
                insecureWrites,
                Set.copyOf(hostNames),
                REALM);
    }

    /**
     * Reads the certificates and keys of a listener, if TLS is configured.
     *
     * @throws dev.outrigger.file.UnusableFileException if a file cannot be used
     * @throws IllegalArgumentException if clients are asked for certificates that nothing uses
     */
    Optional<TlsHandlerFactory> openTls(Optional<Tls> settings, InstantSource clock) {
        if (settings.isPresent()
                && settings.get().trustsClients()
                && !settings.get().isCertificateRequired()
                && authenticator.isEmpty()) {
            throw new IllegalArgumentException(
                    "Nothing uses the client certificates that trustClients(...) accepts. Add auth(...)"
                            + " with CertificateAuth, or requireClientCertificate().");
        }
        return settings.isPresent()
                ? Optional.of(OneShotNettyThread.call(() -> settings.get().open(clock)))
                : Optional.empty();
    }

    /** Returns the files of the authenticator and of TLS, which are read again when they change. */
    List<WatchedResource> watchedFiles(List<OpenListener> listeners) {
        List<WatchedResource> files = new ArrayList<>();
        if (authenticator.isPresent()) {
            files.addAll(authenticator.get().watched());
        }
        for (OpenListener listener : listeners) {
            if (listener.tls().isPresent()) {
                files.addAll(listener.tls().get().watchedFiles());
            }
        }
        return files;
    }
}
