package dev.outrigger.netty;

import static java.util.Objects.requireNonNull;

import dev.outrigger.netty.internal.server.TlsAlgorithms;
import dev.outrigger.netty.internal.server.TlsHandlerFactory;
import dev.outrigger.netty.internal.server.TlsIdentity;
import dev.outrigger.netty.internal.server.TlsTrust;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The TLS settings of a sidecar: its certificate, and the authorities that it trusts for client certificates. TLS 1.2
 * and 1.3 are supported. Immutable: each setter returns a copy.
 *
 * <p>{@link OpsSidecarBuilder#start()} reads the files, and throws a {@link dev.outrigger.file.UnusableFileException}
 * if one is missing, unreadable or malformed. After that they are checked every 5 s, and read again if their content
 * has changed. A new certificate applies to new connections. If it cannot be used, the last valid one remains in use.
 *
 * <p>A change of the authorities counts once two reads in a row agree, and applies to open connections and resumed
 * sessions too. If their file is then missing or has no authority, nobody is trusted. The check
 * {@code outrigger-access-files} reports that, and any damaged certificate in the file.
 *
 * <p>If authorities for clients are set, the server asks every client for a certificate, but does not require one.
 * Probes stay anonymous, and a certificate that is not trusted is ignored.
 */
public final class Tls {

    private final TlsIdentity identity;
    private final Optional<TlsTrust> trust;
    private final boolean certificateRequired;
    private final TlsAlgorithms algorithms;

    private Tls(TlsIdentity identity, Optional<TlsTrust> trust, boolean certificateRequired, TlsAlgorithms algorithms) {
        this.identity = identity;
        this.trust = trust;
        this.certificateRequired = certificateRequired;
        this.algorithms = algorithms;
    }

    /**
     * Returns settings with a certificate from PEM files.
     *
     * <p>The server's certificate is the first one that matches the key. A CA certificate qualifies only if it is the
     * first in the file.
     *
     * <p>If the file starts with the server's certificate and each certificate names the next as its issuer, the chain
     * is sent in that order. Otherwise the sidecar builds the chain. It sends a cross-signed issuer once for each
     * authority that signed it, in the order of the file. If one authority has signed an issuer twice, the certificate
     * that expires last is sent. Duplicates are sent once.
     *
     * @param certificates the file with the server's certificate and the intermediate ones, in any order. Other
     *     certificates are skipped with a warning
     * @param privateKey the file with its private key, not encrypted, as PKCS #8, PKCS #1 or SEC 1. It may be the same
     *     file
     */
    public static Tls pem(Path certificates, Path privateKey) {
        return of(TlsIdentity.pem(
                requireNonNull(certificates, "certificates"), requireNonNull(privateKey, "privateKey")));
    }

    /**
     * Returns settings with a certificate from a PKCS #12 or JKS file.
     *
     * @param password the password of the store and of its key. It is copied, so the caller may clear the array
     */
    public static Tls keyStore(Path file, char[] password) {
        return of(TlsIdentity.keyStoreFile(requireNonNull(file, "file"), password.clone()));
    }

    /**
     * Returns settings with one of several certificates in a PKCS #12 or JKS file. The other entries are ignored.
     *
     * @param password the password of the store and of this key. It is copied, so the caller may clear the array
     * @param alias the name of the entry with the private key
     */
    public static Tls keyStore(Path file, char[] password, String alias) {
        return of(TlsIdentity.keyStoreFile(
                requireNonNull(file, "file"), password.clone(), requireNonNull(alias, "alias")));
    }

    /**
     * Returns settings with a certificate from a key store in memory. The store is read only once, so a new certificate
     * needs a new sidecar.
     *
     * @param password the password of the key. It is copied, so the caller may clear the array
     */
    public static Tls keyStore(KeyStore store, char[] password) {
        return of(TlsIdentity.keyStore(requireNonNull(store, "store"), password.clone()));
    }

    private static Tls of(TlsIdentity identity) {
        return new Tls(identity, Optional.empty(), false, TlsAlgorithms.DEFAULT);
    }

    /**
     * Asks clients for a certificate, and trusts those that one of these authorities has signed.
     *
     * <p>Default: clients are not asked for a certificate.
     *
     * <p>Something must use the certificates: either {@link OpsSidecarBuilder#auth} with a
     * {@link dev.outrigger.http.auth.CertificateAuth}, or {@link #requireClientCertificate()}. If the sidecar has no
     * authentication and requires no certificate, {@link OpsSidecarBuilder#start()} throws an
     * {@link IllegalArgumentException}.
     *
     * @param authorities a PEM file with the certificates of the authorities
     */
    public Tls trustClients(Path authorities) {
        return trusting(TlsTrust.pem(requireNonNull(authorities, "authorities")));
    }

    /**
     * Asks clients for a certificate as {@link #trustClients(Path)} does, but takes the authorities from a PKCS #12 or
     * JKS file.
     *
     * @param password the password of the store, or empty to read it without one. It is copied, so the caller may clear
     *     the array
     */
    public Tls trustClients(Path authorities, char[] password) {
        return trusting(TlsTrust.keyStoreFile(requireNonNull(authorities, "authorities"), password.clone()));
    }

    /**
     * Asks clients for a certificate as {@link #trustClients(Path)} does, but takes the authorities from a key store in
     * memory.
     */
    public Tls trustClients(KeyStore authorities) {
        return trusting(TlsTrust.keyStore(requireNonNull(authorities, "authorities")));
    }

    private Tls trusting(TlsTrust authorities) {
        return new Tls(identity, Optional.of(authorities), certificateRequired, algorithms);
    }

    /**
     * Requires a trusted certificate from every client, and fails the handshake without one. If the certificate expires
     * or its authority is removed while a connection is open, the next request closes that connection.
     *
     * <p>Default: a client without a certificate can connect.
     *
     * <p>A kubelet and most load balancers have no certificate, so give them a {@link Listener} for their probes.
     * {@link OpsSidecarBuilder#start()} throws an {@link IllegalArgumentException} if
     * {@link #trustClients(Path) trustClients} was not called too.
     */
    public Tls requireClientCertificate() {
        return new Tls(identity, trust, true, algorithms);
    }

    /**
     * Accepts only these versions of TLS, for example because a policy forbids TLS 1.2.
     *
     * <p>Default: {@code TLSv1.2} and {@code TLSv1.3}.
     *
     * @throws IllegalArgumentException if there is no name, or one other than these two
     */
    public Tls protocols(String... names) {
        return new Tls(identity, trust, certificateRequired, algorithms.withProtocols(List.of(names)));
    }

    /**
     * Accepts only these cipher suites. A version of TLS for which the list has no suite is not accepted.
     *
     * <p>Default: Netty's selection of the suites of the JVM.
     *
     * @param names Java's standard names, such as {@code TLS_AES_256_GCM_SHA384}
     * @throws IllegalArgumentException if there is no name, or this JVM does not support one
     */
    public Tls cipherSuites(String... names) {
        return new Tls(identity, trust, certificateRequired, algorithms.withCipherSuites(List.of(names)));
    }

    /** Returns these certificates with the rules for clients of other settings. */
    Tls withClientsOf(Tls other) {
        return new Tls(identity, other.trust, other.certificateRequired, other.algorithms);
    }

    boolean trustsClients() {
        return trust.isPresent();
    }

    boolean isCertificateRequired() {
        return certificateRequired;
    }

    /**
     * Reads all files for the first time.
     *
     * @throws dev.outrigger.file.UnusableFileException if a file is missing, unreadable or malformed
     * @throws IllegalArgumentException if client certificates are required but no authority is trusted
     */
    TlsHandlerFactory open(InstantSource clock) {
        return open(clock, System::nanoTime);
    }

    TlsHandlerFactory open(InstantSource clock, LongSupplier nanoTime) {
        return TlsHandlerFactory.read(identity, trust, certificateRequired, algorithms, clock, nanoTime);
    }
}
