package dev.outrigger.agent;

import dev.outrigger.testing.Jdk;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** Self-signed certificates for 127.0.0.1, in files. The common name of each is its alias. */
final class KeyStores {

    /** Also the value of the variable {@code SECRET} of {@link ExporterServer}. */
    static final String PASSWORD = "from-variable";

    private final Path directory;
    private final KeyStore all;

    KeyStores(Path directory, String... aliases) throws IOException, GeneralSecurityException {
        this.directory = directory;
        Path file = directory.resolve("all.p12");
        for (String alias : aliases) {
            Jdk.generateKeyPair(
                    file, PASSWORD, "-keyalg EC -ext san=ip:127.0.0.1 -alias " + alias + " -dname CN=" + alias);
        }
        this.all = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    /** Returns a PKCS #12 file with all keys. */
    Path all() {
        return directory.resolve("all.p12");
    }

    /** Returns a JKS file with one key. */
    Path key(String alias) throws IOException, GeneralSecurityException {
        return write(alias + ".jks", withKey(alias));
    }

    /** Returns a file with one certificate. */
    Path trusting(String alias, String type) throws IOException, GeneralSecurityException {
        KeyStore store = empty(type);
        store.setCertificateEntry(alias, all.getCertificate(alias));
        return write("trusting-" + alias + "." + type, store);
    }

    Path pemCertificate(String alias) throws IOException, GeneralSecurityException {
        return pem(alias + ".crt", "CERTIFICATE", all.getCertificate(alias).getEncoded());
    }

    Path pemKey(String alias) throws IOException, GeneralSecurityException {
        return pem(
                alias + ".key",
                "PRIVATE KEY",
                all.getKey(alias, PASSWORD.toCharArray()).getEncoded());
    }

    /** Returns a client that trusts all certificates, and has the keys of these aliases. */
    SSLSocketFactory client(String... aliases) throws IOException, GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(withKey(aliases), PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(all);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    private KeyStore withKey(String... aliases) throws IOException, GeneralSecurityException {
        KeyStore store = empty("JKS");
        char[] password = PASSWORD.toCharArray();
        for (String alias : aliases) {
            store.setKeyEntry(alias, all.getKey(alias, password), password, all.getCertificateChain(alias));
        }
        return store;
    }

    private static KeyStore empty(String type) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        return store;
    }

    private Path write(String name, KeyStore store) throws IOException, GeneralSecurityException {
        Path file = directory.resolve(name);
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        return file;
    }

    private Path pem(String name, String label, byte[] content) throws IOException {
        String base64 = Base64.getMimeEncoder().encodeToString(content);
        return Files.writeString(
                directory.resolve(name),
                "-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n");
    }
}
