package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.HealthStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class CertificateCheckTest {

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant END = Instant.parse("2027-03-01T12:00:00Z");

    private final AtomicReference<Instant> clock = new AtomicReference<>(END.minusSeconds(1));
    private final AtomicBoolean unusable = new AtomicBoolean();
    private final CertificateCheck check = new CertificateCheck(() -> START, () -> END, unusable::get, clock::get);

    @Test
    void aCertificateIsValidUntilItsEnd() {
        assertThat(check.check().status()).isEqualTo(HealthStatus.HEALTHY);
        clock.set(END);
        assertThat(check.check().message())
                .hasValue("The certificate of the sidecar expired at 2027-03-01 12:00:00 UTC.");
    }

    @Test
    void aCertificateIsNotValidBeforeItsStart() {
        clock.set(START);
        assertThat(check.check().status()).isEqualTo(HealthStatus.HEALTHY);
        clock.set(START.minusSeconds(1));
        assertThat(check.check().message())
                .hasValue("The certificate of the sidecar is not valid before 2026-03-01 12:00:00 UTC.");
    }

    @Test
    void filesThatCannotBeUsedAreReportedBeforeTheOldCertificateExpires() {
        unusable.set(true);
        assertThat(check.check().message())
                .hasValue("The files for TLS cannot be read or used. The certificate that was read before expires at"
                        + " 2027-03-01 12:00:00 UTC.");
        clock.set(END);
        assertThat(check.check().message())
                .hasValue("The certificate of the sidecar expired at 2027-03-01 12:00:00 UTC.");
        clock.set(START);
        unusable.set(false);
        assertThat(check.check().status()).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void aClockThatIsWrongCountsOnlyUntilItIsSet() {
        clock.set(END.plus(Duration.ofDays(10_000)));
        assertThat(check.check().status()).isEqualTo(HealthStatus.UNHEALTHY);
        clock.set(Instant.EPOCH);
        assertThat(check.check().status()).isEqualTo(HealthStatus.UNHEALTHY);
        clock.set(END.minusSeconds(1));
        assertThat(check.check().status()).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void anExpiredCertificateNeverTakesTheNodeOutOfTraffic() {
        assertThat(CertificateCheck.OPTIONS.critical()).isFalse();
    }
}
