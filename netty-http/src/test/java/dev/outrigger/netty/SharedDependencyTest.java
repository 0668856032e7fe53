package dev.outrigger.netty;

import static dev.outrigger.health.CheckOptions.readiness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three nodes with disks of their own that need the same database. */
@Tag("slow")
final class SharedDependencyTest {

    private static final CheckOptions FREQUENT = readiness().interval(Duration.ofMillis(50));

    private final Set<String> broken = ConcurrentHashMap.newKeySet();
    private final FakeCluster cluster = new FakeCluster();
    private final List<OpsSidecar> nodes = new ArrayList<>();

    @BeforeEach
    void startThreeNodes() {
        for (String disk : List.of("disk-0", "disk-1", "disk-2")) {
            nodes.add(OpsSidecar.builder(disk)
                    .listen("127.0.0.1", 0)
                    .drainDelay(Duration.ZERO)
                    .cluster(cluster)
                    .check("database", FREQUENT.scope(CheckScope.EXTERNAL), () -> result("database"))
                    .connectivity(
                            ConnectivityProbe.of("queue", () -> result("queue")).asRequired())
                    .check("disk", FREQUENT, () -> result(disk))
                    .start());
        }
        awaitCodes("/ready", 200, 200, 200);
        awaitCodes("/health/quick", 200, 200, 200);
    }

    @AfterEach
    void close() {
        nodes.forEach(OpsSidecar::close);
    }

    @Test
    void ifTheDatabaseStopsNoNodeIsReadyButAllStayInTraffic() {
        broken.add("database");
        awaitCodes("/ready", 503, 503, 503);
        awaitCodes("/health/quick", 200, 200, 200);
    }

    @Test
    void aRequiredConnectionIsSuchADependency() {
        broken.add("queue");
        awaitCodes("/ready", 503, 503, 503);
        awaitCodes("/health/quick", 200, 200, 200);
    }

    @Test
    void soIsTheSystemThatKnowsTheMembers() {
        cluster.fail(true);
        awaitCodes("/ready", 503, 503, 503);
        awaitCodes("/health/quick", 200, 200, 200);
    }

    @Test
    void aFullDiskTakesThatNodeOutOfTraffic() {
        broken.add("disk-1");
        awaitCodes("/ready", 200, 503, 200);
        awaitCodes("/health/quick", 200, 503, 200);
    }

    private HealthResult result(String component) {
        return broken.contains(component) ? unhealthy("stopped") : healthy();
    }

    private void awaitCodes(String path, Integer... expected) {
        await(path)
                .until(
                        () -> nodes.stream()
                                .map(node -> SidecarClient.statusCode(node, path))
                                .toList(),
                        List.of(expected)::equals);
    }
}
