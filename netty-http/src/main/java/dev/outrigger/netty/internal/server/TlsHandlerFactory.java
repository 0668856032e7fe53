package dev.outrigger.netty.internal.server;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.file.WatchedResource;
import dev.outrigger.internal.file.WatchedFiles;
import dev.outrigger.netty.internal.http1.ClientCertificate;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Creates TLS handlers for new connections. The certificate of the server keeps its last valid value when its files change, whereas the
 * authorities of clients follow their file. Safe for any thread.
 */
public final class TlsHandlerFactory {

    /** The type of the records of a handshake (RFC 8446, section 5.1): the first byte that a client sends. */
    public static final byte HANDSHAKE_RECORD_TYPE = 0x16;

    /** The label of all files of TLS in metrics. */
    static final String SOURCE = "certificates";

    private final WatchedFiles<TlsIdentity.Keys> keys;
    private final Optional<Supplier<X509ExtendedTrustManager>> clientTrust;
    private final boolean certificateRequired;
    private final TlsAlgorithms algorithms;
    private final InstantSource clock;
    private final List<WatchedResource> watchedFiles;

    private @Nullable Context context; // guarded by this

    private TlsHandlerFactory(
            WatchedFiles<TlsIdentity.Keys> keys,
            Optional<Supplier<X509ExtendedTrustManager>> clientTrust,
            boolean certificateRequired,
            TlsAlgorithms algorithms,
            InstantSource clock,
            List<WatchedResource> watchedFiles) {
        this.keys = keys;
        this.clientTrust = clientTrust;
        this.certificateRequired = certificateRequired;
        this.algorithms = algorithms;
        this.clock = clock;
        this.watchedFiles = List.copyOf(watchedFiles);
    }

    /** A context, and what it was made of. Without a trust manager, clients are not asked for a certificate. */
    private record Context(SslContext ssl, TlsIdentity.Keys keys, Optional<X509ExtendedTrustManager> trust) {}

    /**
     * Reads all files for the first time.
     *
     * @throws UnusableFileException if a file is missing, unreadable or malformed
     * @throws IllegalArgumentException if client certificates are required but no authority is trusted
     */
    public static TlsHandlerFactory read(
            TlsIdentity identity,
            Optional<TlsTrust> trust,
            boolean certificateRequired,
            TlsAlgorithms algorithms,
            InstantSource clock,
            LongSupplier nanoTime) {
        if (certificateRequired && trust.isEmpty()) {
            throw new IllegalArgumentException("Client certificates are required, but no authority is trusted. Call"
                    + " trustClients(...) together with requireClientCertificate().");
        }
        Optional<TlsTrust.Opened> authorities = trust.map(source -> source.open(nanoTime));
        WatchedFiles<TlsIdentity.Keys> keys =
                WatchedFiles.read(SOURCE, "TLS certificates and key", identity.files(), identity.parser());
        List<WatchedResource> watched = new ArrayList<>();
        if (!identity.files().isEmpty()) {
            watched.add(keys);
        }
        authorities.ifPresent(opened -> watched.addAll(opened.watched()));
        TlsHandlerFactory factory = new TlsHandlerFactory(
                keys, authorities.map(TlsTrust.Opened::current), certificateRequired, algorithms, clock, watched);
        factory.currentContext(); // So that a fault stops the start, and the first client does not wait for classes.
        return factory;
    }

    /** Returns the context for the current keys and authorities. A new one reads no file, and has no sessions to resume. */
    private synchronized SslContext currentContext() {
        TlsIdentity.Keys currentKeys = keys.current();
        Optional<X509ExtendedTrustManager> trust = clientTrust.map(Supplier::get);
        if (context == null || !context.keys.equals(currentKeys) || !context.trust.equals(trust)) {
            context = new Context(newContext(currentKeys, trust), currentKeys, trust);
        }
        return context.ssl;
    }

    private SslContext newContext(TlsIdentity.Keys currentKeys, Optional<X509ExtendedTrustManager> trust) {
        SslContextBuilder builder = SslContextBuilder.forServer(currentKeys.managers())
                .sslProvider(SslProvider.JDK) // A sidecar must not bring native libraries into the host's process.
                .protocols(algorithms.protocols());
        if (!algorithms.cipherSuites().isEmpty()) {
            builder.ciphers(algorithms.cipherSuites());
        }
        trust.ifPresent(manager -> builder.clientAuth(certificateRequired ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL)
                .trustManager(certificateRequired ? manager : FixedTrust.deferring(manager)));
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new UnusableFileException(
                    "Cannot set up TLS. Java reports " + e + ". Check its security providers.", e);
        }
    }

    public SslHandler newHandler(ByteBufAllocator allocator) {
        SslHandler handler = new TlsHandler(currentContext().newEngine(allocator));
        handler.setHandshakeTimeoutMillis(0); // The time limit for the first request header includes the handshake.
        return handler;
    }

    /** Returns the certificate that a client has sent, if it has sent one and clients are asked for one. */
    public Optional<ClientCertificate> clientCertificate(SSLSession session) {
        if (clientTrust.isEmpty()) {
            return Optional.empty();
        }
        try {
            Certificate[] certificates = session.getPeerCertificates();
            X509Certificate[] chain =
                    Stream.of(certificates).map(X509Certificate.class::cast).toArray(X509Certificate[]::new);
            return Optional.of(new ClientCertificate(chain, clientTrust.get()::get, clock));
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty(); // The client has sent no certificate.
        }
    }

    /** Returns when the last of the certificates becomes valid that new connections get. */
    public Instant certificateStart() {
        return keys.current().start();
    }

    /** Returns when the first of the certificates expires that new connections get. */
    public Instant certificateExpiry() {
        return keys.current().expiry();
    }

    /** Returns whether the files of the certificate and key have changed to something that cannot be used. */
    public boolean isStale() {
        return keys.isStale();
    }

    public boolean isCertificateRequired() {
        return certificateRequired;
    }

    public List<WatchedResource> watchedFiles() {
        return watchedFiles;
    }
}
