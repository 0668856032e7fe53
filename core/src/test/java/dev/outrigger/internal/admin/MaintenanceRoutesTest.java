package dev.outrigger.internal.admin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.http.Method;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.ops.FakeRequest;
import org.junit.jupiter.api.Test;

class MaintenanceRoutesTest {

    @Test
    void aChangeThatTheProbesDoNotShowIsNotConfirmed() {
        Route begin = MaintenanceRoutes.of(
                        MaintenanceRoutes.newGate(), HealthReport::ofDeadMonitor, (operation, outcome, detail) -> {})
                .stream()
                .filter(route -> route.method() == Method.POST)
                .findFirst()
                .orElseThrow();
        FakeRequest request = FakeRequest.put("/admin/maintenance", "{\"reason\":\"new disk\"}")
                .header("Content-Type", "application/json");

        assertThatThrownBy(() -> begin.handler().handle(request))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("The probes do not show the change yet");
    }
}
