package dev.outrigger.netty;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.text.TimeText;
import dev.outrigger.netty.internal.server.TlsHandlerFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The check {@code tls-certificate}: fails when the certificate of the sidecar has expired or is not valid yet, or its new files cannot be
 * used. Not critical, since the node works, and since probes of Kubernetes do not verify certificates. Called by one thread at a time.
 */
final class CertificateCheck implements HealthCheck {

    static final String NAME = "tls-certificate";
    static final CheckOptions OPTIONS = CheckOptions.readiness().nonCritical().interval(Duration.ofSeconds(1));

    private final Supplier<Instant> start;
    private final Supplier<Instant> expiry;
    private final BooleanSupplier stale;
    private final InstantSource clock;

    /**
     * @param start returns when the certificate becomes valid that new connections get
     * @param expiry returns when it expires
     * @param stale tells whether its files have changed to something that cannot be used
     */
    CertificateCheck(Supplier<Instant> start, Supplier<Instant> expiry, BooleanSupplier stale, InstantSource clock) {
        this.start = start;
        this.expiry = expiry;
        this.stale = stale;
        this.clock = clock;
    }

    /** Returns the check of the certificates of one or more listeners. */
    static CertificateCheck of(List<TlsHandlerFactory> sources, InstantSource clock) {
        return new CertificateCheck(
                () -> lastStart(sources),
                () -> firstExpiry(sources),
                () -> sources.stream().anyMatch(TlsHandlerFactory::isStale),
                clock);
    }

    /** Returns when the last of all certificates becomes valid. */
    private static Instant lastStart(List<TlsHandlerFactory> sources) {
        return sources.stream()
                .map(TlsHandlerFactory::certificateStart)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Returns when the first of all certificates expires. */
    static Instant firstExpiry(List<TlsHandlerFactory> sources) {
        return sources.stream()
                .map(TlsHandlerFactory::certificateExpiry)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    @Override
    public HealthResult check() {
        Instant now = clock.instant();
        Instant begin = start.get();
        if (now.isBefore(begin)) {
            return HealthResult.unhealthy(
                            "The certificate of the sidecar is not valid before " + TimeText.of(begin) + ".")
                    .withAction(
                            "Look at the clock of this machine. If it is right, replace the certificate file and the key file.");
        }
        Instant end = expiry.get();
        if (!now.isBefore(end)) {
            return HealthResult.unhealthy("The certificate of the sidecar expired at " + TimeText.of(end) + ".")
                    .withAction(BuiltInProblem.TLS_CERTIFICATE.action());
        }
        return stale.getAsBoolean()
                ? HealthResult.unhealthy(
                                "The files for TLS cannot be read or used. The certificate that was read before expires at "
                                        + TimeText.of(end) + ".")
                        .withAction(
                                "Check that they are readable and complete, and that the key belongs to the certificate."
                                        + " The outrigger.files log says which is wrong. The node may not start again until they are repaired.")
                : HealthResult.healthy();
    }
}
