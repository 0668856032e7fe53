package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The overview of a ready node with 1,024 shards, of which the one that decides {@code /health/quick} is broken. */
@Tag("slow")
class RefusedTrafficPageTest {

    private volatile Set<Integer> broken = Set.of(0, 700);

    @Test
    void everybodySeesTheProbesAndAReaderSeesWhy() throws InterruptedException {
        try (Browser browser = Browser.start();
                OpsSidecar sidecar = OpsSidecar.builder("node-1")
                        .listen("127.0.0.1", 0)
                        .drainDelay(Duration.ZERO)
                        .singleNode(true)
                        .auth(BearerAuth.of("reader", "r3ad", Permission.READ))
                        .shards(ShardProvider.of(
                                1_024,
                                () -> IntStream.range(0, 1_024)
                                        .mapToObj(this::shard)
                                        .toList()))
                        .start()) {
            sidecar.runChecks();
            browser.open(sidecar.address().getPort());
            browser.await(() -> browser.count("#probes dd") == 3);
            assertThat(browser.text("#verdict h1")).isEqualTo("Refuses traffic");
            assertThat(browser.text("#view"))
                    .containsSubsequence("200 live", "200 ready", "503 refuses traffic")
                    .doesNotContain("orders");
            browser.lookAt("refuses-traffic-anonymous");

            browser.type("#token", "r3ad\n");
            browser.await(() -> browser.count("#problems") == 1);
            assertThat(browser.firstScreen())
                    .contains("Refuses traffic", "Shards 0 (orders-0) and 700 (orders-700) are unavailable.")
                    .doesNotContain("ready for traffic");
            assertThat(browser.text("#probes")).contains("shard 0 (orders-0) is unavailable");
            browser.lookAt("refuses-traffic");

            broken = Set.of(700);
            browser.await(() -> browser.text("#verdict h1").equals("Degraded"));
            assertThat(browser.text("#probes")).contains("200 takes traffic").doesNotContain("refuses");
        }
    }

    private ShardState shard(int id) {
        return ShardState.unreplicated(id, broken.contains(id) ? ShardStatus.UNAVAILABLE : ShardStatus.HEALTHY)
                .withName("orders-" + id);
    }
}
