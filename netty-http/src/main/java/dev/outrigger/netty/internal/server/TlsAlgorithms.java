package dev.outrigger.netty.internal.server;

import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * What a handshake may choose from.
 *
 * @param protocols the versions of TLS
 * @param cipherSuites empty for the defaults
 */
public record TlsAlgorithms(List<String> protocols, List<String> cipherSuites) {

    public static final TlsAlgorithms DEFAULT = new TlsAlgorithms(List.of("TLSv1.3", "TLSv1.2"), List.of());

    public TlsAlgorithms withProtocols(List<String> names) {
        if (names.isEmpty() || !DEFAULT.protocols.containsAll(names)) {
            throw new IllegalArgumentException("protocols: " + names + " (expected: TLSv1.2, TLSv1.3 or both)");
        }
        return new TlsAlgorithms(names, cipherSuites);
    }

    /** Checks the names now, because an unknown one would fail each connection. */
    public TlsAlgorithms withCipherSuites(List<String> names) {
        if (names.isEmpty() || !supportedCipherSuites().containsAll(names)) {
            throw new IllegalArgumentException(
                    "cipher suites: " + names + " (expected: at least one, and only those that this JVM supports)");
        }
        return new TlsAlgorithms(protocols, names);
    }

    /** Not the default context: the first use of that fixes its key stores, which the host may still want to set. */
    private static List<String> supportedCipherSuites() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[0], null);
            return List.of(context.getSupportedSSLParameters().getCipherSuites());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is part of every Java platform", e);
        }
    }
}
