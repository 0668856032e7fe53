package dev.outrigger.netty.internal.tls;

import dev.outrigger.file.WatchedResource;
import dev.outrigger.file.internal.WatchedFiles;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Creates TLS handlers for new connections. Certificates and keys are read again when their files change. Safe for any thread.
 */
public final class TlsHandlerFactory {

    /** The type of the records of a handshake (RFC 8446, section 5.1): the first byte that a client sends. */
    public static final byte HANDSHAKE_RECORD_TYPE = 0x16;

    private final WatchedFiles<Context> content;
    private final boolean certificateRequired;
    private final InstantSource clock;
    private final List<WatchedResource> watchedFiles;

    private TlsHandlerFactory(
            WatchedFiles<Context> content,
            boolean certificateRequired,
            InstantSource clock,
            List<WatchedResource> watchedFiles) {
        this.content = content;
        this.certificateRequired = certificateRequired;
        this.clock = clock;
        this.watchedFiles = watchedFiles;
    }

    /**
     * @param start when the last of the server's certificates becomes valid
     * @param expiry when the first of the server's certificates expires
     * @param clientTrust validates clients' certificates; if empty, clients are not asked for one
     */
    private record Context(
            SslContext ssl, Instant start, Instant expiry, Optional<X509ExtendedTrustManager> clientTrust) {}

    /**
     * Reads all files for the first time.
     *
     * @throws dev.outrigger.file.UnusableFileException if a file is missing, unreadable or malformed
     * @throws IllegalArgumentException if client certificates are required but no authority is trusted
     */
    public static TlsHandlerFactory read(
            TlsIdentity identity,
            Optional<TlsTrust> trust,
            boolean certificateRequired,
            TlsAlgorithms algorithms,
            InstantSource clock) {
        if (certificateRequired && trust.isEmpty()) {
            throw new IllegalArgumentException("Client certificates are required, but no authority is trusted. Call"
                    + " trustClients(...) together with requireClientCertificate().");
        }
        List<Path> identityFiles = identity.files();
        List<Path> files = new ArrayList<>(identityFiles);
        trust.ifPresent(source -> files.addAll(source.files()));
        WatchedFiles<Context> content =
                WatchedFiles.read("certificates", "TLS certificates and key", files, contents -> {
                    Optional<X509ExtendedTrustManager> clients = Optional.empty();
                    if (trust.isPresent()) {
                        List<byte[]> authorities = contents.subList(identityFiles.size(), contents.size());
                        clients = Optional.of(trust.get().parser().parse(authorities));
                    }
                    TlsIdentity.Keys keys = identity.parser().parse(contents.subList(0, identityFiles.size()));
                    return newContext(keys, clients, certificateRequired, algorithms);
                });
        return new TlsHandlerFactory(
                content, certificateRequired, clock, files.isEmpty() ? List.of() : List.of(content));
    }

    private static Context newContext(
            TlsIdentity.Keys keys,
            Optional<X509ExtendedTrustManager> clientTrust,
            boolean certificateRequired,
            TlsAlgorithms algorithms)
            throws SSLException {
        SslContextBuilder builder = SslContextBuilder.forServer(keys.managers())
                .sslProvider(SslProvider.JDK) // A sidecar must not bring native libraries into the host's process.
                .protocols(algorithms.protocols());
        if (!algorithms.cipherSuites().isEmpty()) {
            builder.ciphers(algorithms.cipherSuites());
        }
        clientTrust.ifPresent(
                trust -> builder.clientAuth(certificateRequired ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL)
                        .trustManager(certificateRequired ? trust : new DeferredTrust(trust)));
        return new Context(builder.build(), keys.start(), keys.expiry(), clientTrust);
    }

    public SslHandler newHandler(ByteBufAllocator allocator) {
        SslHandler handler = new TlsHandler(content.current().ssl().newEngine(allocator));
        handler.setHandshakeTimeoutMillis(0); // The time limit for the first request header includes the handshake.
        return handler;
    }

    /** Returns the certificate that a client has sent, if it has sent one and clients are asked for one. */
    public Optional<ClientCertificate> clientCertificate(SSLSession session) {
        if (content.current().clientTrust().isEmpty()) {
            return Optional.empty();
        }
        try {
            Certificate[] certificates = session.getPeerCertificates();
            X509Certificate[] chain =
                    Stream.of(certificates).map(X509Certificate.class::cast).toArray(X509Certificate[]::new);
            return Optional.of(new ClientCertificate(
                    chain, () -> content.current().clientTrust().orElseThrow(), clock));
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty(); // The client has sent no certificate.
        }
    }

    /** Returns when the last of the certificates becomes valid that new connections get. */
    public Instant certificateStart() {
        return content.current().start();
    }

    /** Returns when the first of the certificates expires that new connections get. */
    public Instant certificateExpiry() {
        return content.current().expiry();
    }

    /** Returns whether the files have changed to something that cannot be used. */
    public boolean isStale() {
        return content.isStale();
    }

    public boolean isCertificateRequired() {
        return certificateRequired;
    }

    public List<WatchedResource> watchedFiles() {
        return watchedFiles;
    }

    /**
     * Accepts every client certificate in the handshake, because TLS can only accept a certificate or fail the handshake. Some
     * clients send their certificate to every server, and their anonymous probes must not fail. The handshake still proves that the
     * client holds the private key. {@link ClientCertificate} validates the certificate later.
     */
    private static final class DeferredTrust extends X509ExtendedTrustManager {

        private final X509ExtendedTrustManager delegate;

        DeferredTrust(X509ExtendedTrustManager delegate) {
            this.delegate = delegate;
        }

        /** The names of these authorities tell a client with several certificates which one to send. */
        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return delegate.getAcceptedIssuers();
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {
            // Validated later.
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {
            // Validated later.
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {
            // Validated later.
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("this trust manager is for servers only");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            throw new CertificateException("this trust manager is for servers only");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            throw new CertificateException("this trust manager is for servers only");
        }
    }
}
