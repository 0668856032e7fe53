package dev.outrigger.backup.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.VerdictExplanation;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestoreReadinessGateTest {

    @Test
    void aMemberThatCannotReadThePlansIsNotToldToWaitForARestore() {
        RestoreReadinessGate gate = new RestoreReadinessGate();
        try (HealthMonitor monitor = HealthMonitor.builder().gate(gate.gate()).build()) {
            gate.closeUntilKnown();

            assertThat(monitor.report().reasons()).contains("gate:restoring");
            assertThat(VerdictExplanation.of(monitor.report(), "gate:restoring").text())
                    .contains("cannot read the store", "start the other members")
                    .doesNotContain("Wait");

            gate.replaceAll(Map.of());
            assertThat(monitor.report().reasons()).doesNotContain("gate:restoring");
        }
    }
}
