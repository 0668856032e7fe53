package dev.outrigger.netty.internal.server;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.file.WatchedResource;
import dev.outrigger.internal.file.AccessFile;
import dev.outrigger.internal.file.WatchedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The source of the authorities that the server trusts for client certificates.
 *
 * @param file the file of the authorities; empty if they are in memory
 * @param parser creates the trust manager from the content of the file
 */
public record TlsTrust(Optional<Path> file, AccessFile.Parser<X509ExtendedTrustManager> parser) {

    private static final String WHAT = "client authorities";

    /** The authorities that are trusted now, and the file that they come from. */
    record Opened(Supplier<X509ExtendedTrustManager> current, List<WatchedResource> watched) {}

    public static TlsTrust pem(Path authorities) {
        return new TlsTrust(
                Optional.of(authorities),
                (content, skipped) -> trustManager(Pem.authorities(authorities, content, skipped)));
    }

    public static TlsTrust keyStoreFile(Path file, char[] password) {
        return new TlsTrust(
                Optional.of(file),
                (content, skipped) -> trustManager(TlsIdentity.load(content, password.length == 0 ? null : password)));
    }

    public static TlsTrust keyStore(KeyStore authorities) {
        return new TlsTrust(Optional.empty(), (content, skipped) -> trustManager(authorities));
    }

    /**
     * Reads the authorities for the first time.
     *
     * @throws UnusableFileException if there is none
     */
    Opened open(LongSupplier nanoTime) {
        if (file.isEmpty()) {
            return new Opened(
                    WatchedFiles.read(
                                    TlsHandlerFactory.SOURCE,
                                    WHAT,
                                    List.of(),
                                    none -> parser.parse(new byte[0], fault -> {}))::current,
                    List.of());
        }
        AccessFile<X509ExtendedTrustManager> authorities = AccessFile.read(
                new AccessFile.Format<>(TlsHandlerFactory.SOURCE, WHAT, FixedTrust.NOBODY, parser),
                file.get(),
                nanoTime);
        return new Opened(authorities::current, List.of(authorities));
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
