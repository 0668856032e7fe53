package dev.outrigger.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.testing.NeedsUnix;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class JvmCheckTest {

    @Test
    void aPercentageInPlaceOfARatioIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JvmCheck.heap(95, Duration.ofMinutes(1)))
                .withMessage("maxRatio: 95.0 (expected: > 0 and < 1, such as 0.9)");
        assertThatIllegalArgumentException().isThrownBy(() -> JvmCheck.descriptors(Double.NaN));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JvmCheck.heap(0.9, Duration.ZERO))
                .withMessage("duration: 0s (expected: > 0)");
    }

    @Test
    void theHeapCheckHasTheLimitsOfTheHost() throws Exception {
        HealthCheck check = JvmCheck.heap(1e-9, Duration.ofNanos(1));

        System.gc();
        assertThat(check.check().status()).as("after one collection").isEqualTo(HealthStatus.HEALTHY);
        System.gc();
        assertThat(check.check().status()).isEqualTo(HealthStatus.UNHEALTHY);
    }

    @Test
    @NeedsUnix("file descriptors")
    void theDescriptorCheckHasTheLimitOfTheHost() throws Exception {
        assertThat(JvmCheck.descriptors().check()).isEqualTo(HealthResult.healthy());
        assertThat(JvmCheck.descriptors(1e-12).check().status()).isEqualTo(HealthStatus.UNHEALTHY);
    }
}
