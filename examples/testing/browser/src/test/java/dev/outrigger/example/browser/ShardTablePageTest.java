package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ReplicaLocation;
import dev.outrigger.shard.ReplicaRole;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The status page of a node without backups that has 10,000 shards, and long words everywhere. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ShardTablePageTest {

    private static final int SHARDS = 10_000;
    private static final int BEHIND = 7_777;
    private static final String LONG_WORD = "eu_central_1_".repeat(4) + "b";

    private volatile HealthResult disk = HealthResult.healthy();
    private Browser browser;
    private OpsSidecar sidecar;

    @BeforeAll
    void start() {
        browser = Browser.start();
        sidecar = OpsSidecar.builder("node-" + LONG_WORD)
                .listen("127.0.0.1", 0)
                .shards(new Store())
                .check("disk", CheckOptions.readiness().interval(Duration.ofSeconds(1)), () -> disk)
                .metrics(MetricsSource.of(
                        "store", List.of(MetricFamily.gauge("kv_cache_bytes", "The cache.", () -> 2e6))))
                .charts("kv_cache_bytes")
                .enable(OptionalRoute.ADMIN_TRANSITIONS)
                .drainDelay(Duration.ZERO)
                .start();
    }

    @BeforeEach
    void open() {
        browser.use(Screen.DESKTOP);
        browser.open(sidecar.address().getPort());
    }

    @AfterAll
    void close() {
        if (sidecar != null) {
            sidecar.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void shardsHaveLeaderReplicasAndLagPageByPage() {
        browser.await(() -> browser.canClick("Shards"));
        browser.click("Shards");
        browser.await(() -> browser.text("#shards tbody tr:first-child").contains("in sync"));
        assertThat(browser.text("#shards tbody tr:first-child"))
                .contains("orders-7777", "another node", "1 of 2 in sync, 1 behind", "1,200 entries");
        assertThat(browser.text("[data-shard='0']")).contains("Healthy", "this node", "2 of 2 in sync", "none");
        assertThat(browser.count("#shards tbody tr")).isEqualTo(100);
        browser.lookAt("shards-10000");

        browser.click("Next shards");
        browser.await(() -> browser.text("[data-shard='198']").contains("2 of 2 in sync"));
        browser.run("location.hash = '#/shards/healthy/9899'");
        browser.await(() -> browser.text("#shards tbody tr:first-child").startsWith("orders-9900 #9900"));
        assertThat(browser.text("#view")).doesNotContain("Next shards");
        assertThat(browser.text("#views")).doesNotContain("Backups");
    }

    @Test
    void aProblemSaysSinceWhenAndOpenDetailsStayOpen() {
        browser.await(() -> browser.text("#problems .since").startsWith("at least since "));
        browser.await(() -> browser.count("#last-changes") == 1);
        browser.clickOn("#last-changes summary");

        disk = HealthResult.unhealthy("cannot write /var/lib/" + LONG_WORD).withAction("Look at " + LONG_WORD);
        browser.await(() -> browser.text("#problems .since").matches("since 20[-\\d]+ [:\\d]+ \\S+ \\(.*\\)"));
        browser.await(() -> browser.text("#last-changes").contains("healthy → unhealthy"));
        browser.lookAt("problems-since");
        browser.click("Checks");
        browser.await(() -> browser.count("#failing") == 1);
        browser.lookAt("checks-with-long-words");
        disk = HealthResult.healthy();
        browser.await(() -> browser.count("#failing") == 0);
    }

    @Test
    void aChartHasAReadableNameAndSurvivesAReload() {
        browser.await(() -> browser.text("#charts").contains("KV cache"));
        assertThat(browser.text("#charts")).contains("2.0 MB");
        int points = points();
        browser.reload();
        browser.await(() -> browser.count("#charts") == 1);
        assertThat(points()).isGreaterThan(points);
    }

    private int points() {
        return browser.run("return document.querySelector('.line').getAttribute('d')")
                .split("[ML]")
                .length;
    }

    /** Leads every second shard. One replica of one shard is behind. */
    private static final class Store implements ShardProvider {

        @Override
        public int totalShards() {
            return SHARDS;
        }

        @Override
        public void visitShards(ShardVisitor visitor) {
            for (int id = 0; id < SHARDS; id++) {
                ShardStatus status = id == BEHIND ? ShardStatus.DEGRADED : ShardStatus.HEALTHY;
                Leadership leadership = id % 2 == 0 ? Leadership.LOCAL : Leadership.REMOTE;
                visitor.shard(
                        id,
                        (id == 1 ? LONG_WORD : "orders-") + id,
                        status,
                        leadership,
                        1,
                        5_000,
                        id == BEHIND ? 3_800 : 5_000);
            }
        }

        @Override
        public void visitReplicas(ReplicaVisitor visitor) {
            for (int id = 0; id < SHARDS && visitor.shard(id, 0); id++) {
                visitor.replica(
                        ReplicaLocation.LOCAL,
                        ReplicaRole.VOTER,
                        id == BEHIND ? ReplicaState.BEHIND : ReplicaState.IN_SYNC);
                visitor.replica(ReplicaLocation.REMOTE, ReplicaRole.VOTER, ReplicaState.IN_SYNC);
            }
        }
    }
}
