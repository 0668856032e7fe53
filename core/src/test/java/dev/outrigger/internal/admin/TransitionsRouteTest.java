package dev.outrigger.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Access;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.internal.probe.ProbeClient;
import dev.outrigger.ops.FakeRequest;
import org.junit.jupiter.api.Test;

class TransitionsRouteTest {

    @Test
    void statusChangesAreShownToAuthorisedReaders() throws Exception {
        ReadinessGate gate = ReadinessGate.opened("recovery");
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().gate(gate));
        gate.close("again");
        Route route = TransitionsRoute.of(monitor.healthMonitor);

        assertThat(route.access()).isEqualTo(Access.READ);
        assertThat(ProbeClient.responseText(route.handler().handle(FakeRequest.get("/admin/transitions"))))
                .isEqualTo("""
                        200 {"transitions":[\
                        {"time":"2026-11-21T12:00:00.000Z","subject":"lifecycle","from":"starting","to":"running",\
                        "reason":null,"stack":[]},\
                        {"time":"2026-11-21T12:00:00.000Z","subject":"ready","from":"not_ready","to":"ready",\
                        "reason":null,"stack":[]},\
                        {"time":"2026-11-21T12:00:00.000Z","subject":"traffic","from":"refused","to":"accepted",\
                        "reason":null,"stack":[]},\
                        {"time":"2026-11-21T12:00:00.000Z","subject":"ready","from":"ready","to":"not_ready",\
                        "reason":"gate:recovery: again","stack":[]},\
                        {"time":"2026-11-21T12:00:00.000Z","subject":"traffic","from":"accepted","to":"refused",\
                        "reason":"gate:recovery: again","stack":[]}]}""");
    }
}
