package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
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

    private static final String LOOPBACK = " -ext san=dns:localhost,ip:127.0.0.1";

    /** The options of keytool for each certificate. */
    private static final List<String> CERTIFICATES = List.of(
            "-alias ca -dname CN=ca -ext bc:c",
            "-alias other-ca -dname CN=other-ca -ext bc:c",
            "-alias server -dname CN=localhost -signer ca" + LOOPBACK,
            "-alias renewed -dname CN=renewed -signer ca" + LOOPBACK,
            "-alias reader -dname CN=reader,O=Tests -signer ca",
            "-alias writer -dname O=Tests -signer ca -ext san=uri:spiffe://tests/writer",
            "-alias expired -dname CN=reader -signer ca -startdate -3d" + LOOPBACK,
            "-alias stranger -dname CN=reader -signer other-ca");

    static {
        // By default, each use of a key store hashes its password 10,000 times. This password is no secret.
        for (String use : List.of("keyPbe", "certPbe", "mac")) {
            System.setProperty("keystore.pkcs12." + use + "IterationCount", "1");
        }
    }

    private final KeyStore store;

    private TestCertificates(KeyStore store) {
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
            Running.Outcome outcome = Running.toEnd(
                    ChildJvm.of(Keytool.class, file)
                            .options("--add-exports=java.base/sun.security.tools.keytool=ALL-UNNAMED")
                            .command(),
                    "");
            assertThat(outcome.code()).as(outcome.output()).isZero();
            KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD);
            Files.delete(file);
            return new TestCertificates(store);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Creates all certificates in one process, because keytool needs much longer to start than to do its work. */
    static final class Keytool {

        private Keytool() {}

        public static void main(String[] arguments) throws ReflectiveOperationException {
            Method keytool = Class.forName("sun.security.tools.keytool.Main").getMethod("main", String[].class);
            for (String certificate : CERTIFICATES) {
                String options =
                        "-genkeypair -storetype PKCS12 -keyalg EC -groupname secp256r1 -validity 2 " + certificate;
                List<String> command = new ArrayList<>(List.of(options.split(" ")));
                command.addAll(List.of("-keystore", arguments[0], "-storepass", new String(PASSWORD)));
                keytool.invoke(null, (Object) command.toArray(String[]::new));
            }
        }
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
