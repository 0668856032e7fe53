package dev.outrigger.netty.internal.server;

import dev.outrigger.netty.internal.http1.ClientCertificate;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** A trust manager that gives the same answer for every client certificate. Immutable. */
final class FixedTrust extends X509ExtendedTrustManager {

    /** Trusts nobody. A trust manager of the JDK that has no authority throws an unchecked exception instead. */
    static final FixedTrust NOBODY = new FixedTrust(new X509Certificate[0], false);

    private final X509Certificate[] issuers;
    private final boolean accepts;

    private FixedTrust(X509Certificate[] issuers, boolean accepts) {
        this.issuers = issuers;
        this.accepts = accepts;
    }

    /**
     * Accepts every client certificate in the handshake, because TLS can only accept a certificate or fail the handshake. Some
     * clients send their certificate to every server, and their anonymous probes must not fail. The handshake still proves that the
     * client holds the private key. {@link ClientCertificate} validates the certificate later.
     */
    static FixedTrust deferring(X509ExtendedTrustManager trust) {
        return new FixedTrust(trust.getAcceptedIssuers(), true);
    }

    /** The names of these authorities tell a client with several certificates which one to send. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return issuers.clone();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        if (!accepts) {
            throw new CertificateException("no certificate authority is trusted");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("this trust manager is for servers only");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }
}
