package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import dev.outrigger.testing.Timings;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The status page of a node with 1,000 shards. */
@Tag("slow")
@Tag("latency")
class ShardsPageTest {

    private static final int SHARDS = 1_000;
    private static final Duration WARM_UP = Duration.ofSeconds(15);
    private static final Duration OBSERVED = Duration.ofSeconds(30);

    /** A hundredth of a core. */
    private static final Duration CPU_GOAL = OBSERVED.dividedBy(100);

    private final Store store = new Store();
    private Browser browser;
    private OpsSidecar sidecar;

    @BeforeEach
    void open() {
        browser = Browser.start();
        sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .shards(store)
                .drainDelay(Duration.ZERO)
                .start();
        browser.use(Screen.DESKTOP);
        browser.open(sidecar.address().getPort());
        awaitVerdict("Healthy");
    }

    @AfterEach
    void close() {
        if (sidecar != null) {
            sidecar.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void noLinkOfThePageIsAScript() {
        assertThat(browser.linksTo("https://wiki.example/disk")).isTrue();
        assertThat(browser.linksTo("#/checks")).isTrue();
        assertThat(browser.linksTo(" Java\tScript:void(0)")).isFalse();
    }

    private void awaitVerdict(String verdict) {
        browser.await(() -> browser.text("#verdict h1").equals(verdict));
    }

    @Test
    void aFailedShardShowsIfTheHostTellsTheSidecar() {
        store.failShard = true;
        store.listener.run();
        Timings.measure(
                "failed shard on the status page, if the host tells",
                Duration.ofSeconds(1),
                () -> awaitVerdict("Degraded"));
    }

    @Test
    void aFailedShardShowsOtherwiseToo() {
        store.failShard = true;
        Timings.measure(
                "failed shard on the status page, otherwise", Duration.ofSeconds(3), () -> awaitVerdict("Degraded"));
    }

    @Test
    void aPageThatHasBeenOpenForAWhileStillFollowsTheNode() {
        letPass(WARM_UP);
        long before = cpuNanos();
        letPass(OBSERVED);
        Timings.report("CPU of a node with an open status page", CPU_GOAL, Duration.ofNanos(cpuNanos() - before));

        store.failShard = true;
        awaitVerdict("Degraded");
    }

    private static void letPass(Duration time) {
        await().pollDelay(time).atMost(time.multipliedBy(2)).until(() -> true);
    }

    /** Returns the time that all threads of the sidecar have worked. */
    private static long cpuNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return LongStream.of(threads.getAllThreadIds())
                .filter(id -> isOfSidecar(threads.getThreadInfo(id)))
                .map(threads::getThreadCpuTime)
                .sum();
    }

    private static boolean isOfSidecar(ThreadInfo thread) {
        return thread != null && thread.getThreadName().startsWith("outrigger-");
    }

    /** Shards of which one can fail. */
    private static final class Store implements ShardProvider {

        private volatile boolean failShard;
        private volatile Runnable listener = () -> {};

        @Override
        public int totalShards() {
            return SHARDS;
        }

        @Override
        public void visitShards(ShardVisitor visitor) {
            for (int id = 0; id < SHARDS; id++) {
                ShardStatus status = failShard && id == 7 ? ShardStatus.UNAVAILABLE : ShardStatus.HEALTHY;
                if (!visitor.shard(id, status, Leadership.LOCAL, 1, 1, 1)) {
                    return;
                }
            }
        }

        @Override
        public void onChange(Runnable shardsChanged) {
            listener = shardsChanged;
        }
    }
}
