package dev.outrigger.netty.internal.server;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import javax.security.auth.x500.X500Principal;

/** Finds the certificates of a bundle that lead from the server's to an authority. */
final class CertificateChain {

    private static final BinaryOperator<X509Certificate> LAST_TO_EXPIRE = BinaryOperator.maxBy(
            Comparator.comparing(issuer -> issuer.getNotAfter().toInstant()));

    private CertificateChain() {}

    /**
     * Returns the server's certificate and its issuers. A bundle that is in order stays as it is.
     *
     * @param bundle has no certificate twice
     */
    static List<X509Certificate> of(X509Certificate server, List<X509Certificate> bundle) {
        if (bundle.get(0).equals(server) && isInOrder(bundle)) {
            return bundle;
        }
        List<X509Certificate> chain = new ArrayList<>();
        addWithIssuers(server, bundle, chain);
        return chain;
    }

    /** Tells whether each certificate names the next one as its issuer. */
    static boolean isInOrder(List<X509Certificate> chain) {
        return IntStream.range(1, chain.size()).allMatch(i -> namesIssuer(chain.get(i - 1), chain.get(i)));
    }

    /**
     * An issuer that several authorities have signed is added once for each, since a client may trust only one. They keep the order of the
     * bundle, since OpenSSL tries only the first.
     */
    private static void addWithIssuers(
            X509Certificate certificate, List<X509Certificate> bundle, List<X509Certificate> chain) {
        if (chain.contains(certificate)) {
            return;
        }
        chain.add(certificate);
        Map<X500Principal, X509Certificate> byAuthority = new LinkedHashMap<>();
        for (X509Certificate issuer : bundle) {
            if (namesIssuer(certificate, issuer) && isSigned(certificate, issuer)) {
                byAuthority.merge(issuer.getIssuerX500Principal(), issuer, LAST_TO_EXPIRE);
            }
        }
        byAuthority.values().forEach(issuer -> addWithIssuers(issuer, bundle, chain));
    }

    private static boolean namesIssuer(X509Certificate certificate, X509Certificate issuer) {
        return certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal());
    }

    /** An authority can have a new key under its old name. */
    private static boolean isSigned(X509Certificate certificate, X509Certificate issuer) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
