package dev.outrigger.netty.internal.http1;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.X509TrustManager;

/**
 * A certificate whose private key a client has proven to hold. It is validated when somebody asks for it, and again after the
 * trusted authorities have changed, so that a connection does not outlive the trust in its certificate. So it is when the clock of the
 * machine has been set, which may have been wrong before. Safe for any thread.
 */
public final class ClientCertificate {

    private final X509Certificate[] chain;
    private final Supplier<X509TrustManager> currentTrustManager;
    private final InstantSource clock;

    private volatile Validation validation;

    private record Validation(X509TrustManager trustManager, boolean withinPeriod, boolean trusted) {}

    public ClientCertificate(X509Certificate[] chain, Supplier<X509TrustManager> trustManager, InstantSource clock) {
        this.chain = chain.clone();
        this.currentTrustManager = trustManager;
        this.clock = clock;
        this.validation = validate(trustManager.get(), isWithinValidityPeriod());
    }

    /** Returns the certificate, if it is trusted and within its validity period now. */
    public Optional<X509Certificate> ifTrusted() {
        Validation latest = validation;
        X509TrustManager current = currentTrustManager.get();
        boolean withinPeriod = isWithinValidityPeriod();
        if (!latest.trustManager.equals(current) || latest.withinPeriod != withinPeriod) {
            latest = validate(current, withinPeriod);
            validation = latest;
        }
        return latest.trusted && withinPeriod ? Optional.of(chain[0]) : Optional.empty();
    }

    private Validation validate(X509TrustManager trustManager, boolean withinPeriod) {
        try {
            trustManager.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
            return new Validation(trustManager, withinPeriod, true);
        } catch (CertificateException e) {
            return new Validation(trustManager, withinPeriod, false);
        }
    }

    private boolean isWithinValidityPeriod() {
        Instant now = clock.instant();
        return !now.isBefore(chain[0].getNotBefore().toInstant())
                && !now.isAfter(chain[0].getNotAfter().toInstant());
    }
}
