package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Access;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.Principal;
import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.internal.http.IpRange;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.netty.internal.http1.RemotePeer;
import dev.outrigger.netty.internal.http1.RequestHead;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides which callers may call which routes. Used on the event loop. */
public final class AccessControl {

    private static final Log LOG = Log.of("outrigger.http");

    private static final String ONLY_LOCAL_WRITES =
            "This node has no authentication, so only a local client may write: one on a Unix socket, 127.0.0.1 or ::1, for"
                    + " which no proxy names another address. Send the request on the node itself, or give the node"
                    + " token-file or auth(...). With insecureWrites(), everybody who reaches the port may write.";

    private final AddressFilter addressFilter;
    private final Optional<Authenticator> authenticator;
    private final boolean hasFiles;
    private final boolean insecureWrites;
    private final CsrfGuard csrfGuard;
    private final String challenge;

    /**
     * @param authenticator identifies the callers; if empty, everybody may read, and local clients and those with a
     *     verified certificate may write
     * @param insecureWrites whether everybody may write if there is no authenticator
     * @param hostNames the names under which browsers may call routes that write, in lower case
     * @param realm the realm in the {@code WWW-Authenticate} header; without quotes
     */
    public AccessControl(
            AddressFilter addressFilter,
            Optional<Authenticator> authenticator,
            boolean insecureWrites,
            Set<String> hostNames,
            String realm) {
        this.addressFilter = addressFilter;
        this.authenticator = authenticator;
        this.hasFiles =
                authenticator.isPresent() && !authenticator.get().watched().isEmpty();
        this.insecureWrites = insecureWrites;
        this.csrfGuard = new CsrfGuard(hostNames, authenticator.isEmpty());
        this.challenge = "Bearer realm=\"" + realm + "\"";
    }

    public AddressFilter addressFilter() {
        return addressFilter;
    }

    /**
     * Checks that the caller may call an endpoint, and sets the principal of the request.
     *
     * @throws ProblemException with 401 or 403 if the caller may not
     */
    void authorise(RequestHead head, Endpoint endpoint, Access access) {
        if (head.peer().hasProxyHeader()) {
            // Credentials can open a protected probe, but the caller stays anonymous and sees no details.
            if (authenticator.isPresent() && endpoint.requiresAuth(access)) {
                requirePrincipal(head, access);
            }
        } else if (authenticator.isEmpty()) {
            head.setOpenAccess(insecureWrites);
        } else if (endpoint.requiresAuth(access)) {
            head.setPrincipal(requirePrincipal(head, access));
        } else if (head.hasCredentials()) {
            authenticate(head).ifPresent(head::setPrincipal);
        }
        if (access == Access.WRITE) {
            csrfGuard.check(head);
            if (!head.mayWrite()) {
                throw Problem.of(403, ONLY_LOCAL_WRITES).asException();
            }
        }
    }

    /** Tells whether the caller is authenticated, or need not be. */
    boolean isKnown(RequestHead head) {
        return authenticator.isEmpty()
                || head.canSeeDetails()
                || (head.hasCredentials() && authenticate(head).isPresent());
    }

    /** Tells whether the token or the certificate that a request was admitted with has stopped working since. */
    public boolean isRevoked(RequestHead head) {
        RemotePeer peer = head.peer();
        // Without files or a certificate, the authenticator is not asked twice: its credentials may be good for one
        // use.
        boolean revocable = hasFiles || peer.hasCertificate();
        return peer.lacksRequiredCertificate()
                || (revocable
                        && head.principal().isPresent()
                        && authenticate(head).isEmpty());
    }

    private Principal requirePrincipal(RequestHead head, Access access) {
        Principal caller = authenticate(head)
                .orElseThrow(() -> Problem.of(
                                401,
                                "A valid token is needed. Send one that this node accepts as 'Authorization: Bearer"
                                        + " TOKEN', or a client certificate if it uses those.")
                        .withHeader("WWW-Authenticate", challenge)
                        .asException());
        if (!caller.permission().permits(access)) {
            throw Problem.of(403, missingPermission(head)).asException();
        }
        return caller;
    }

    private static String missingPermission(RequestHead head) {
        boolean basic =
                head.header("Authorization").orElse("").toLowerCase(Locale.ROOT).startsWith("basic ");
        return basic
                ? "This password of Basic authentication may only read. Send a token that may write as 'Authorization: Bearer TOKEN'."
                : "This token or certificate may only read. Use one that has the permission write.";
    }

    private Optional<Principal> authenticate(RequestHead head) {
        try {
            return authenticator.flatMap(a -> a.authenticate(head));
        } catch (RuntimeException | Error e) { // The host's code.
            LOG.warn("The host's authenticator has failed, so the request is treated as anonymous.", e);
            return Optional.empty();
        }
    }

    /**
     * Protects routes that write from requests that a browser sends for another site's page. It checks the {@code Origin}, which a
     * page cannot choose. Without authentication it also checks the {@code Host}: an attacker can make its own name resolve to
     * this address (DNS rebinding), and the {@code Host} is then that name.
     *
     * @param hostNames the names of the sidecar, in lower case
     * @param anonymous whether callers need no authentication
     */
    private record CsrfGuard(Set<String> hostNames, boolean anonymous) {

        private static final Pattern AUTHORITY = Pattern.compile("(\\[[0-9a-f:.]+\\]|[^\\[\\]:]+)(?::([0-9]*))?");
        private static final Pattern ORIGIN = Pattern.compile("(https?)://(.+)");

        /**
         * Checks a request that writes.
         *
         * @throws ProblemException with 403 if another site may have sent it
         */
        void check(RequestHead head) {
            String host = head.header("Host").orElse("").toLowerCase(Locale.ROOT);
            List<String> origins = head.headers("Origin");
            if (!origins.isEmpty()
                    && !(origins.size() == 1 && isSameOrigin(origins.get(0).toLowerCase(Locale.ROOT), host))) {
                throw refusal("from pages of another origin: Origin is '" + String.join(", ", origins)
                        + "', but Host is '" + host + "'. If the page is this node's, let the proxy pass Host on"
                        + " with its port, or add the name in Origin");
            }
            // Requests without a Host are HTTP/1.0, which no browser sends.
            if (anonymous && !host.isEmpty() && !isKnownHost(host)) {
                throw refusal("under this host name: Host is '" + host + "'. If this node or its proxy has that name,"
                        + " add it");
            }
        }

        private static ProblemException refusal(String cause) {
            String remedy = " to hostNames(...) or the setting host-names, without scheme and port.";
            return Problem.of(403, "Requests that write are not taken " + cause + remedy)
                    .asException();
        }

        private boolean isSameOrigin(String origin, String host) {
            Matcher parts = ORIGIN.matcher(origin);
            if (!parts.matches()) {
                return false;
            }
            // The scheme is not compared, because a proxy may terminate TLS.
            String port = parts.group(1).equals("https") ? "443" : "80";
            return withPort(parts.group(2), port).equals(withPort(host, port))
                    || hostNames.contains(hostName(parts.group(2)));
        }

        private static String withPort(String authority, String defaultPort) {
            Matcher parts = AUTHORITY.matcher(authority);
            if (!parts.matches()) {
                return "no authority: " + authority;
            }
            String port = parts.group(2);
            return parts.group(1) + ":" + (port == null || port.isEmpty() ? defaultPort : port);
        }

        private boolean isKnownHost(String host) {
            String name = hostName(host);
            return name.equals("localhost") || hostNames.contains(name) || isIpLiteral(name);
        }

        private static boolean isIpLiteral(String name) {
            boolean bracketed = name.startsWith("[") && name.endsWith("]");
            return IpRange.address(bracketed ? name.substring(1, name.length() - 1) : name)
                    .filter(address -> bracketed == (name.indexOf(':') >= 0))
                    .isPresent();
        }

        private static String hostName(String authority) {
            Matcher parts = AUTHORITY.matcher(authority);
            return parts.matches() ? parts.group(1) : "";
        }
    }
}
