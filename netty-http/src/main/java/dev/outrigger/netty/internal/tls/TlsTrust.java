package dev.outrigger.netty.internal.tls;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.file.internal.WatchedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The source of the authorities that the server trusts for client certificates.
 *
 * @param parser creates the trust manager from the contents of the files
 */
public record TlsTrust(List<Path> files, WatchedFiles.Parser<X509ExtendedTrustManager> parser) {

    public static TlsTrust pem(Path authorities) {
        return new TlsTrust(
                List.of(authorities), contents -> trustManager(Pem.certificates(authorities, contents.get(0))));
    }

    public static TlsTrust keyStoreFile(Path file, char[] password) {
        return new TlsTrust(
                List.of(file),
                contents -> trustManager(TlsIdentity.load(contents.get(0), password.length == 0 ? null : password)));
    }

    public static TlsTrust keyStore(KeyStore authorities) {
        return new TlsTrust(List.of(), contents -> trustManager(authorities));
    }

    private static X509ExtendedTrustManager trustManager(List<X509Certificate> certificates)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (int i = 0; i < certificates.size(); i++) {
            store.setCertificateEntry("authority-" + i, certificates.get(i));
        }
        return trustManager(store);
    }

    private static X509ExtendedTrustManager trustManager(KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        X509ExtendedTrustManager manager = Stream.of(factory.getTrustManagers())
                .filter(X509ExtendedTrustManager.class::isInstance)
                .map(X509ExtendedTrustManager.class::cast)
                .findFirst()
                .orElseThrow(() -> new UnusableFileException(
                        "This Java has no X.509 trust manager. Check its security providers."));
        if (manager.getAcceptedIssuers().length == 0) {
            throw new UnusableFileException(
                    "Found no trusted certificate in the trust store. Add the authority of the clients,"
                            + " or give the password of the store.");
        }
        return manager;
    }
}
