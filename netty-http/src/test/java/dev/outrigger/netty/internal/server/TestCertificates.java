package dev.outrigger.netty.internal.server;

import dev.outrigger.testing.Jdk;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Certificates for tests, created once by the JDK's keytool. The authority {@code ca} has signed {@code server}, {@code
 * renewed}, {@code reader}, {@code writer} and {@code expired}. The authority {@code other-ca} has signed {@code stranger},
 * which has the same subject as {@code reader}.
 */
public final class TestCertificates {

    public static final char[] PASSWORD = "for-tests".toCharArray();

    private final Path directory;
    private final KeyStore store;

    private TestCertificates(Path directory, KeyStore store) {
        this.directory = directory;
        this.store = store;
    }

    private static final class Holder {
        private static final TestCertificates INSTANCE = create();
    }

    public static TestCertificates get() {
        return Holder.INSTANCE;
    }

    private static TestCertificates create() {
        try {
            Path directory = Files.createTempDirectory("certificates");
            directory.toFile().deleteOnExit();
            Path file = directory.resolve("all.p12");
            createAuthority(file, "ca");
            createAuthority(file, "other-ca");
            createSigned(file, "server", "CN=localhost", "ca", "-ext", "san=dns:localhost,ip:127.0.0.1");
            createSigned(file, "renewed", "CN=renewed", "ca", "-ext", "san=dns:localhost,ip:127.0.0.1");
            createSigned(file, "reader", "CN=reader,O=Tests", "ca");
            createSigned(file, "writer", "O=Tests", "ca", "-ext", "san=uri:spiffe://tests/writer");
            createSigned(
                    file, "expired", "CN=reader", "ca", "-startdate", "-3d", "-ext", "san=dns:localhost,ip:127.0.0.1");
            createSigned(file, "stranger", "CN=reader", "other-ca");
            KeyStore store = KeyStore.getInstance("PKCS12");
            try (InputStream in = Files.newInputStream(file)) {
                store.load(in, PASSWORD);
            }
            Files.delete(file);
            return new TestCertificates(directory, store);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void createAuthority(Path file, String alias) {
        keytool(file, alias, "CN=" + alias, "-ext", "bc:c");
    }

    private static void createSigned(Path file, String alias, String name, String authority, String... more) {
        List<String> arguments = new ArrayList<>(List.of("-signer", authority));
        arguments.addAll(List.of(more));
        keytool(file, alias, name, arguments.toArray(String[]::new));
    }

    private static void keytool(Path file, String alias, String name, String... more) {
        String options = "-keyalg EC -groupname secp256r1 -validity 2 -alias " + alias + " -dname " + name;
        Jdk.generateKeyPair(file, new String(PASSWORD), options + " " + String.join(" ", more));
    }

    /** Returns a certificate and its authority's certificate as PEM. */
    public String chain(String alias) {
        try {
            StringBuilder pem = new StringBuilder();
            for (Certificate certificate : store.getCertificateChain(alias)) {
                pem.append(pem("CERTIFICATE", certificate.getEncoded()));
            }
            return pem.toString();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public String key(String alias) {
        return pem("PRIVATE KEY", privateKey(alias).getEncoded());
    }

    Key privateKey(String alias) {
        try {
            return store.getKey(alias, PASSWORD);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    Certificate certificate(String alias) {
        try {
            return store.getCertificate(alias);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public static String pem(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der) + "\n-----END " + label + "-----\n";
    }

    /** Returns a key store with one key and its certificate. */
    public KeyStore keyStore(String alias) {
        try {
            KeyStore one = KeyStore.getInstance("PKCS12");
            one.load(null, null);
            one.setKeyEntry(alias, privateKey(alias), PASSWORD, store.getCertificateChain(alias));
            return one;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a key store with one trusted certificate. */
    public KeyStore trustStore(String alias) {
        try {
            KeyStore one = KeyStore.getInstance("PKCS12");
            one.load(null, null);
            one.setCertificateEntry(alias, certificate(alias));
            return one;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the TLS context of a client that trusts {@code ca} and has no certificate. */
    public SSLContext clientWithoutCertificate() {
        return context(new KeyManager[0]);
    }

    /** Returns the TLS context of a client that always sends a certificate. */
    public SSLContext clientWithCertificate(String alias) {
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(keyStore(alias), PASSWORD);
            return context(new KeyManager[] {new FixedAliasKeyManager(keys.getKeyManagers()[0], alias)});
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private SSLContext context(KeyManager[] keys) {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trustStore("ca"));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
