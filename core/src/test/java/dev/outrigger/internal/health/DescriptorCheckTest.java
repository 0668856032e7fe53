package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.testing.ManualClock;
import dev.outrigger.testing.NeedsUnix;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DescriptorCheckTest {

    private final ManualClock clock = new ManualClock();
    private final FakeSource system = new FakeSource();
    private final DescriptorCheck check = new DescriptorCheck(0.9, clock, system);

    @Test
    void overNinetyPercentFailTheCheck() {
        system.open = 900;
        assertThat(check.check()).isEqualTo(HealthResult.healthy());

        system.open = 901;
        HealthResult result = check.check();

        assertThat(result.status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(result.message()).hasValue("The process uses 901 of its 1000 file descriptors.");
        assertThat(result.details()).containsExactly(entry("open_descriptors", 901L), entry("max_descriptors", 1000L));
        assertThat(check.reading()).hasValue(0.901);
    }

    @Test
    void itFailsWithoutADescriptorToCountWith() {
        system.exhausted = true;

        assertThat(check.check().message().orElseThrow()).startsWith("The process has no file descriptor left");
        assertThat(check.reading()).hasValue(1);

        system.exhausted = false;
        assertThat(check.check()).isEqualTo(HealthResult.healthy());
    }

    @Test
    void itFailsIfTheLastDescriptorIsTakenJustBeforeTheCount() {
        check.check();
        system.listingFails = true;

        assertThat(check.check().status()).isEqualTo(HealthStatus.UNHEALTHY);
    }

    @Test
    void aSystemThatCannotListDescriptorsCannotTell() {
        system.listingFails = true;

        assertThat(check.check().status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(check.isSupported()).isFalse();
    }

    @Test
    void veryManyDescriptorsAreListedLessOften() {
        system.limit = 1_000_000;
        system.open = 200_000;

        for (int call = 0; call < 4; call++) {
            check.check();
            clock.advance(DescriptorCheck.INTERVAL);
        }

        assertThat(system.listings).isEqualTo(2);
    }

    @Test
    void nothingIsListedIfTheKernelTellsTheNumber() {
        system.quick = 950;

        assertThat(check.check().status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(system.listings).isZero();
    }

    @Test
    @NeedsUnix("file descriptors")
    void theDescriptorsOfThisProcessCanBeCounted() {
        DescriptorCheck real = new DescriptorCheck(0.9, clock);

        assertThat(real.check()).isEqualTo(HealthResult.healthy());
        assertThat(real.reading().orElseThrow()).isPositive();
    }

    private static final class FakeSource implements DescriptorCheck.Source {

        boolean exhausted;
        boolean listingFails;
        long quick;
        long open = 10;
        long limit = 1_000;
        int listings;

        @Override
        public boolean areExhausted() {
            return exhausted;
        }

        @Override
        public long quickCount() {
            return quick;
        }

        @Override
        public long countByListing() {
            if (listingFails) {
                throw new InternalError();
            }
            listings++;
            return open;
        }

        @Override
        public long limit() {
            return limit;
        }

        @Override
        public Optional<String> describeTargets(long open) {
            return Optional.empty();
        }
    }
}
