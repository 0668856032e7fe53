package dev.outrigger.netty.internal.server;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.internal.file.WatchedFiles;
import dev.outrigger.internal.runtime.Log;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The source of the server's certificate and private key.
 *
 * @param parser creates the key managers from the contents of the files
 */
public record TlsIdentity(List<Path> files, WatchedFiles.Parser<Keys> parser) {

    private static final Log LOG = Log.of("outrigger.files");

    /**
     * @param start when the last of all certificates becomes valid
     * @param expiry when the first of all certificates expires
     */
    record Keys(KeyManagerFactory managers, Instant start, Instant expiry) {}

    public static TlsIdentity pem(Path certificates, Path privateKey) {
        return new TlsIdentity(List.of(certificates, privateKey), contents -> {
            List<X509Certificate> bundle = Pem.certificates(certificates, contents.get(0)).stream()
                    .distinct()
                    .toList();
            Function<PublicKey, Optional<PrivateKey>> keys = Pem.privateKey(privateKey, contents.get(1));
            for (X509Certificate server : bundle) {
                // The key of an authority further down is a wrong file, not a wish to serve that certificate.
                if (server.equals(bundle.get(0)) || server.getBasicConstraints() < 0) {
                    Optional<PrivateKey> key = keys.apply(server.getPublicKey());
                    if (key.isPresent()) {
                        return keyManagers(key.get(), chain(certificates, server, bundle));
                    }
                }
            }
            throw new UnusableFileException("The private key belongs to another certificate, or is damaged. Install the"
                    + " certificate and the key that were made together.");
        });
    }

    public static TlsIdentity keyStoreFile(Path file, char[] password) {
        return new TlsIdentity(List.of(file), contents -> keyManagers(load(contents.get(0), password), password));
    }

    /** Uses one entry only. The others may have other passwords, or certificates that have expired. */
    public static TlsIdentity keyStoreFile(Path file, char[] password, String alias) {
        return new TlsIdentity(List.of(file), contents -> {
            KeyStore store = load(contents.get(0), password);
            if (!(key(store, alias, password) instanceof PrivateKey key)) {
                throw new UnusableFileException("The key store has no private key with the alias '" + alias
                        + "'. Use an alias that 'keytool -list' shows as a PrivateKeyEntry.");
            }
            return keyManagers(
                    key,
                    Stream.of(store.getCertificateChain(alias))
                            .map(X509Certificate.class::cast)
                            .distinct() // JKS allows a certificate twice, and PKCS #12 does not.
                            .toList());
        });
    }

    static KeyStore load(byte[] content, char @Nullable [] password) throws GeneralSecurityException {
        // The JDK reads JKS files with this type too.
        KeyStore store = KeyStore.getInstance("PKCS12");
        try {
            store.load(new ByteArrayInputStream(content), password);
        } catch (IOException e) {
            throw new UnusableFileException(
                    e.getCause() instanceof UnrecoverableKeyException
                            ? "The password does not open the key store. Check the password; if it is right, the file is damaged."
                            : "The key store is damaged, or is neither PKCS #12 nor JKS. Check that it is the right file.",
                    e);
        }
        return store;
    }

    private static @Nullable Key key(KeyStore store, String alias, char[] password) throws GeneralSecurityException {
        try {
            return store.getKey(alias, password);
        } catch (UnrecoverableKeyException e) {
            throw wrongKeyPassword(e);
        }
    }

    private static UnusableFileException wrongKeyPassword(UnrecoverableKeyException e) {
        return new UnusableFileException(
                "The password does not open a private key in the key store. Check it, and give the key and the store"
                        + " the same password.",
                e);
    }

    public static TlsIdentity keyStore(KeyStore store, char[] password) {
        return new TlsIdentity(List.of(), contents -> keyManagers(store, password));
    }

    private static List<X509Certificate> chain(Path file, X509Certificate server, List<X509Certificate> bundle) {
        List<X509Certificate> chain = CertificateChain.of(server, bundle);
        List<String> skipped = bundle.stream()
                .filter(certificate -> !chain.contains(certificate))
                .map(certificate -> certificate.getSubjectX500Principal().toString())
                .toList();
        if (!skipped.isEmpty()) {
            LOG.warn(
                    "{} has certificates that are not in the chain of the server's certificate, and are"
                            + " not sent: {}. Remove them, or add the certificate that links them to the chain.",
                    file,
                    skipped);
        }
        return chain;
    }

    private static Keys keyManagers(PrivateKey key, List<X509Certificate> chain)
            throws GeneralSecurityException, IOException {
        char[] noPassword = new char[0];
        // PKCS #12 refuses a chain that branches. The store is never written.
        KeyStore store = KeyStore.getInstance(CertificateChain.isInOrder(chain) ? "PKCS12" : "JKS");
        store.load(null, noPassword);
        store.setKeyEntry("server", key, noPassword, chain.toArray(X509Certificate[]::new));
        return keyManagers(store, noPassword);
    }

    private static Keys keyManagers(KeyStore store, char[] password) throws GeneralSecurityException {
        Instant start = Instant.MIN;
        Instant expiry = Instant.MAX;
        for (String alias : Collections.list(store.aliases())) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                for (Certificate certificate : store.getCertificateChain(alias)) {
                    Instant begin =
                            ((X509Certificate) certificate).getNotBefore().toInstant();
                    Instant end = ((X509Certificate) certificate).getNotAfter().toInstant();
                    start = begin.isAfter(start) ? begin : start;
                    expiry = end.isBefore(expiry) ? end : expiry;
                }
            }
        }
        if (expiry.equals(Instant.MAX)) {
            throw new UnusableFileException("The key store has no private key. Use the store with the server's key and"
                    + " certificate, not a trust store.");
        }
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        try {
            managers.init(store, password);
        } catch (UnrecoverableKeyException e) {
            throw wrongKeyPassword(e);
        }
        return new Keys(managers, start, expiry);
    }
}
