package dev.outrigger.netty;

import static dev.outrigger.netty.SidecarClient.get;
import static dev.outrigger.netty.SidecarClient.statusCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.testing.LogCapture;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** While a backup had the engine closed, the last copy of a shard was called safe, and could leave. */
@Tag("slow")
final class ClosedEngineInClusterTest {

    private static final String SAFETY = "/cluster/restart-safety";

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger.cluster", Level.INFO);

    private final FakeCluster cluster = new FakeCluster();
    private final JobPauses pauses = new JobPauses();
    private final AtomicLong skippedNanos = new AtomicLong();
    private final AtomicInteger failsForLeave = new AtomicInteger();
    private volatile int remoteInSync = 2;

    @Test
    void afterFiveSecondsNothingCallsARestartSafeAndALeaveIsRefused() {
        try (OpsSidecar sidecar = start(member())) {
            HostCalls.Pause closed = closeEngine();
            remoteInSync = 0;
            assertThat(statusCode(sidecar, SAFETY)).as("during a brief pause").isEqualTo(200);
            skip(5);

            HttpResponse<String> safety = get(sidecar, SAFETY);
            assertThat(safety.statusCode()).isEqualTo(503);
            assertThat(safety.body())
                    .contains("\"safe\":false", "\"recovered_percent\":0.0", "\"reason\":\"engine_closed\"")
                    .contains("since backup job b1 has closed the engine");
            assertThat(leave(sidecar, "").body()).contains("engine_closed", "backup job b1", "\"status\":409");
            awaitText(sidecar, "/metrics", "\noutrigger_restart_safe 0\n");
            assertThat(get(sidecar, "/cluster/summary").body()).contains("\"shards_allow_restart\":false");
            assertThat(get(sidecar, "/api/v1/status").body())
                    .contains("\"restart_safe\":false")
                    .doesNotContain("\"restart_safe\":true");
            assertThat(get(sidecar, "/?verbose").body()).contains("not safe to restart (this node)");

            skip(20);
            closed.end();
            assertThat(get(sidecar, SAFETY).body()).contains("\"offline\":[0]").doesNotContain("engine_closed");
            await().until(sidecar::isReady);
            assertThat(get(sidecar, "/metrics").body()).doesNotContain("\noutrigger_restart_safe 1\n");
            assertThat(cluster.calls).isEmpty();
        }
    }

    @Test
    void aNodeWithoutAClusterIsNotSafeEither() {
        try (OpsSidecar sidecar = start(node().singleNode(true))) {
            closeEngine();
            skip(5);

            assertThat(get(sidecar, SAFETY).body()).contains("\"safe\":false", "engine_closed");
            assertThat(get(sidecar, "/metrics").body()).contains("\noutrigger_restart_safe 0\n");
        }
    }

    @Test
    void aNodeThatStopsIsNotCalledSafeOnOldReplicas() throws InterruptedException {
        try (OpsSidecar sidecar = start(member())) {
            sidecar.drainAndWait();
            skip(16);

            assertThat(statusCode(sidecar, SAFETY)).isEqualTo(503);
            assertThat(leave(sidecar, "").statusCode()).isEqualTo(503);
            await().until(() -> !get(sidecar, "/metrics").body().contains("\noutrigger_restart_safe "));
        }
    }

    @Test
    void anAcceptedLeaveWaitsForTheOpenAction() {
        try (OpsSidecar sidecar = start(member())) {
            HostCalls.Pause closed = closeEngine();
            awaitWaitingLeave(sidecar, "");

            closed.end();
            await().until(() -> cluster.calls.equals(List.of("leave")));
        }
    }

    @Test
    void aLeaveThatHasWaitedAsksAgainIfTheProviderDoesNotAnswerAtOnce() {
        try (OpsSidecar sidecar = start(member())) {
            HostCalls.Pause closed = closeEngine();
            awaitWaitingLeave(sidecar, "");
            failsForLeave.set(1);

            closed.end();

            await().until(() -> cluster.calls.equals(List.of("leave")));
            assertThat(failsForLeave).hasValue(0);
        }
    }

    @Test
    void aLeaveThatHasWaitedFailsIfTheOtherReplicasAreGoneUnlessItIsForced() {
        try (OpsSidecar sidecar = start(member())) {
            HostCalls.Pause closed = closeEngine();
            awaitWaitingLeave(sidecar, "");
            remoteInSync = 0;
            closed.end();

            awaitText(sidecar, "/api/v1/status", "\"lifecycle\":\"leave_failed\"");
            assertThat(cluster.calls).isEmpty();

            closed = closeEngine();
            skip(5);
            awaitWaitingLeave(sidecar, "?force=true");
            closed.end();
            await().until(() -> cluster.calls.equals(List.of("leave")));
        }
    }

    @Test
    void closingTheSidecarCancelsALeaveThatWaits() {
        try (OpsSidecar sidecar = start(member())) {
            closeEngine();
            awaitWaitingLeave(sidecar, "");
        }
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .doesNotContain("outrigger-leave");
        assertThat(cluster.calls).isEmpty();
    }

    @Test
    void noMemberIsDeclaredDeadThroughAClosedEngine() {
        try (OpsSidecar sidecar = start(member().enable(OptionalRoute.CLUSTER_DOWN))) {
            closeEngine();

            assertThat(SidecarClient.sendJson(sidecar, "POST", "/cluster/down", "{\"address\":\"b:1\"}")
                            .body())
                    .contains("while its engine is closed", "\"status\":503");
            assertThat(cluster.calls).isEmpty();
        }
    }

    @Test
    void oldMembersShowTheirAge() {
        try (OpsSidecar sidecar = start(member().statusLine("keys", () -> "7 keys"))) {
            assertThat(get(sidecar, "/?verbose").body()).contains("7 keys\n");
            HostCalls.Pause closed = closeEngine();
            skip(100);

            assertThat(get(sidecar, "/cluster/members").body()).containsPattern("\"age_seconds\":1\\d\\d}");
            assertThat(get(sidecar, "/cluster/leader").body()).containsPattern("\"age_seconds\":1\\d\\d}");
            assertThat(get(sidecar, "/api/v1/status").body()).containsPattern("\"members_age_seconds\":1\\d\\d}");
            assertThat(get(sidecar, "/?verbose").body())
                    .contains("this list of members is 1m old")
                    .containsPattern("7 keys \\(1\\d\\ds old\\)");
            assertThat(get(sidecar, "/metrics").body())
                    .containsPattern("\noutrigger_cluster_members_age_seconds 1\\d\\d\\b");
            awaitText(sidecar, "/health/checks/cluster-up", "\"members_age_seconds\":1");

            closed.end();
            assertThat(get(sidecar, "/cluster/members").body()).doesNotContain("age_seconds");
            assertThat(get(sidecar, "/api/v1/status").body()).doesNotContain("members_age_seconds");
        }
    }

    @Test
    void theMembersOfAProviderThatFailsShowTheirAgeToo() {
        try (OpsSidecar sidecar = start(member())) {
            cluster.fail(true);
            await().until(() -> !sidecar.isReady());
            skip(100);

            assertThat(get(sidecar, "/api/v1/status").body()).containsPattern("\"members_age_seconds\":1\\d\\d}");
        }
    }

    private OpsSidecarBuilder node() {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .clocks(() -> System.nanoTime() + skippedNanos.get(), InstantSource.system())
                .shards(ShardProvider.named(this::shards))
                .routes(new LibraryRegistrar.Routes(sidecar -> List.of(), pauses));
    }

    private List<NamedShard> shards() {
        if (failsForLeave.get() > 0 && !Thread.currentThread().getName().contains("check")) {
            failsForLeave.decrementAndGet();
            throw new IllegalStateException("recovering");
        }
        return List.of(NamedShard.of("orders").replicas(remoteInSync, 1));
    }

    private OpsSidecarBuilder member() {
        return node().cluster(cluster).enable(OptionalRoute.CLUSTER_LEAVE);
    }

    private static OpsSidecar start(OpsSidecarBuilder builder) {
        OpsSidecar sidecar = builder.start();
        await().until(sidecar::isReady);
        awaitText(sidecar, "/metrics", "\noutrigger_restart_safe 1\n");
        return sidecar;
    }

    /** Like a job, lets the running calls end first. */
    private HostCalls.Pause closeEngine() {
        HostCalls.Pause pause = pauses.pauseCalls(new JobPauses.Job("backup job", "b1"), HostCalls.Scope.ENGINE);
        await().until(() -> !pause.calls().areRunning());
        return pause;
    }

    private void skip(int seconds) {
        skippedNanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    private void awaitWaitingLeave(OpsSidecar sidecar, String query) {
        long before = waits();
        assertThat(leave(sidecar, query).statusCode()).isEqualTo(200);
        await().until(() -> waits() > before);
        assertThat(cluster.calls).isEmpty();
    }

    private long waits() {
        return log.text()
                .lines()
                .filter(line -> line.contains("once its engine is open again"))
                .count();
    }

    private static HttpResponse<String> leave(OpsSidecar sidecar, String query) {
        return SidecarClient.send(sidecar, "POST", "/cluster/leave" + query);
    }

    private static void awaitText(OpsSidecar sidecar, String path, String text) {
        await().untilAsserted(() -> assertThat(get(sidecar, path).body()).contains(text));
    }
}
