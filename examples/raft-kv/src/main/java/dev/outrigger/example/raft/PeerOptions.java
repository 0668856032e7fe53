package dev.outrigger.example.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.example.kv.CommandLine;
import dev.outrigger.example.kv.SidecarAccess;
import dev.outrigger.example.kv.UsageException;
import dev.outrigger.file.TextFile;
import dev.outrigger.secrets.SecretValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * How a node calls the sidecars of the other nodes.
 *
 * @param tokenFile a file with the token to send, read for each call; not needed if all nodes have the same token
 * @param authorities a PEM file with the certificate authorities of the other sidecars; empty for the default ones of the JVM
 */
public record PeerOptions(Optional<Path> tokenFile, Optional<Path> authorities) {

    /** Uses the token of {@code --token} and the default certificate authorities. */
    public static final PeerOptions DEFAULT = new PeerOptions(Optional.empty(), Optional.empty());

    public PeerOptions {
        requireNonNull(tokenFile, "tokenFile");
        requireNonNull(authorities, "authorities");
    }

    /**
     * Reads the options that belong here from a command line.
     *
     * @throws UsageException if an option has an invalid value
     */
    static PeerOptions parse(CommandLine line) throws UsageException {
        return new PeerOptions(line.path("--peer-token-file"), line.path("--peer-ca"));
    }

    /**
     * Returns what a node shows the sidecars of the other nodes.
     *
     * @param access the settings of the sidecars, which are the same on all nodes
     * @throws IOException if the file of certificate authorities cannot be read
     */
    PeerCredentials toCredentials(SidecarAccess access) throws IOException {
        PeerCredentials credentials = PeerCredentials.none();
        if (tokenFile.isPresent()) {
            Path file = tokenFile.get();
            credentials = PeerCredentials.ofToken(() -> readToken(file));
        } else if (access.token().isPresent()) {
            SecretValue token = SecretValue.of(access.token().get());
            credentials = PeerCredentials.ofToken(() -> token);
        }
        return authorities.isPresent() ? credentials.tls(createSslContext(authorities.get())) : credentials;
    }

    private static SecretValue readToken(Path file) {
        return SecretValue.of(TextFile.read(file).strip());
    }

    private static SSLContext createSslContext(Path file) throws IOException {
        try (InputStream in = new ByteArrayInputStream(TextFile.read(file).getBytes(UTF_8))) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            int count = 0;
            for (Certificate authority : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                trusted.setCertificateEntry("authority-" + count++, authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("--peer-ca: " + file + " (expected: certificates in PEM)", e);
        } catch (FileSystemException e) {
            throw new IOException(
                    "Cannot read " + file + ". Check the path in --peer-ca, and the permissions of the file.", e);
        }
    }
}
