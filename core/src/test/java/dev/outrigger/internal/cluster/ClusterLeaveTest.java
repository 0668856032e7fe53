package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.ops.ManualScheduler;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClusterLeaveTest {

    private static final Duration DELAY = Duration.ofSeconds(16);

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final ManualClock clock = new ManualClock();
    private final ManualScheduler loop = new ManualScheduler(clock);
    private final FakeHost host = new FakeHost();
    private final ClusterLeave leave = new ClusterLeave(
            host,
            HostCalls.NEVER_PAUSED,
            () -> events.add("drained"),
            DELAY,
            loop,
            (operation, outcome, detail) -> events.add(operation + " " + outcome));

    @AfterEach
    void theThreadEnds() {
        host.goOn.countDown();
        leave.close(Duration.ofSeconds(10));
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .doesNotContain("outrigger-leave");
    }

    @Test
    void theHostIsCalledAfterTheDrainDelay() {
        assertThat(leave.isLeavingOrLeft()).isFalse();
        leave.begin(ClusterLeave.Condition.NONE);
        assertThat(leave.isLeavingOrLeft()).isTrue();
        assertThat(events).containsExactly("drained", "cluster.leave begun");
        advance(DELAY.minusMillis(1));
        assertThat(events).hasSize(2);
        advance(Duration.ofMillis(1));
        await().until(() -> events.size() == 4);
        assertThat(events.subList(2, 4)).containsExactly("left on outrigger-leave", "cluster.leave done");
        assertThat(leave.isLeavingOrLeft()).as("a node that has left").isTrue();
    }

    @Test
    void aSecondLeaveHasNoEffect() {
        leave.begin(ClusterLeave.Condition.NONE);
        leave.begin(ClusterLeave.Condition.NONE);
        advance(DELAY);
        leave.begin(ClusterLeave.Condition.NONE);
        await().until(() -> events.contains("cluster.leave done"));
        leave.begin(ClusterLeave.Condition.NONE);
        advance(DELAY);
        assertThat(events).hasSize(4);
    }

    @Test
    void aFailedLeaveIsRetriedOnRequestWithoutDelay() {
        host.failing = true;
        leave.begin(ClusterLeave.Condition.NONE);
        advance(DELAY);
        await().until(() -> events.contains("cluster.leave failed"));
        assertThat(leave.hasFailed()).isTrue();
        assertThat(leave.isLeavingOrLeft()).isFalse();
        host.failing = false;
        leave.begin(ClusterLeave.Condition.NONE);
        assertThat(leave.hasFailed()).isFalse();
        advance(Duration.ZERO);
        await().until(() -> events.contains("cluster.leave done"));
        assertThat(events)
                .containsExactly(
                        "drained",
                        "cluster.leave begun",
                        "left on outrigger-leave",
                        "cluster.leave failed",
                        "drained",
                        "cluster.leave begun",
                        "left on outrigger-leave",
                        "cluster.leave done");
    }

    @Test
    void aLeaveForWhichThereIsNoThreadHasFailedAndCanBeRepeated() {
        InheritableThreadLocal<String> limit = new InheritableThreadLocal<>() {
            @Override
            protected String childValue(String parentValue) {
                throw new OutOfMemoryError("unable to create native thread");
            }
        };
        leave.begin(ClusterLeave.Condition.NONE);
        limit.set("reached");
        try {
            advance(DELAY);
        } finally {
            limit.remove();
        }
        assertThat(leave.hasFailed()).isTrue();
        assertThat(events).containsExactly("drained", "cluster.leave begun", "cluster.leave failed");

        leave.begin(ClusterLeave.Condition.NONE);
        advance(Duration.ZERO);
        await().until(() -> events.contains("cluster.leave done"));
    }

    @Test
    void closingCancelsALeaveThatHasNotReachedTheHost() {
        leave.begin(ClusterLeave.Condition.NONE);
        leave.close(Duration.ZERO);
        advance(DELAY);
        assertThat(events).containsExactly("drained", "cluster.leave begun");
    }

    @Test
    void closeWaitsForAHungHostOnlyUntilItsTimeout() {
        host.hanging = true;
        leave.begin(ClusterLeave.Condition.NONE);
        advance(DELAY);
        await().until(() -> events.contains("left on outrigger-leave"));
        leave.close(Duration.ofMillis(1));
        assertThat(leave.isLeavingOrLeft()).isTrue();
        assertThat(leave.hasFailed()).isFalse();
    }

    private void advance(Duration duration) {
        clock.advance(duration);
        loop.runDue();
    }

    private final class FakeHost implements ClusterProvider {

        private final CountDownLatch goOn = new CountDownLatch(1);
        private volatile boolean failing;
        private volatile boolean hanging;

        @Override
        public ClusterState state() {
            return ClusterState.standalone(Member.of("a:1", 1, MemberStatus.UP));
        }

        @Override
        public void leave() throws Exception {
            events.add("left on " + Thread.currentThread().getName());
            if (hanging) {
                goOn.await();
            }
            if (failing) {
                throw new IllegalStateException("cannot");
            }
        }

        @Override
        public void down(NodeAddress address) {
            throw new IllegalStateException("not asked for");
        }
    }
}
