package dev.outrigger.internal.probe;

import static dev.outrigger.internal.health.FakeShardProvider.shard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.cluster.ClusterHealth;
import dev.outrigger.internal.cluster.MemberDetails;
import dev.outrigger.internal.cluster.MemberHealth;
import dev.outrigger.internal.cluster.MemberRow;
import dev.outrigger.internal.cluster.MemberSummary;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.cluster.ShardIdSet;
import dev.outrigger.internal.health.FakeShardProvider;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.internal.health.SwitchableCheck;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatusTextTest {

    private final SwitchableCheck disk = new SwitchableCheck();
    private final FakeShardProvider shards = FakeShardProvider.of(shard(0, ShardStatus.HEALTHY));
    private final ReadinessGate recovery = ReadinessGate.closed("recovery", "reading the log");
    private final ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder()
            .check("disk", CheckOptions.readiness(), disk)
            .gate(recovery)
            .shards(shards));
    private Optional<ClusterHealth> cluster = Optional.empty();
    private final StatusText text =
            text("/ops", monitor, false, Map.of("backup", () -> "the last one was completed 20 h ago"));

    private StatusText text(
            String prefix, ManualMonitor node, boolean leaveHasFailed, Map<String, Supplier<String>> lines) {
        ProblemTimes times = ProblemTimes.of(node.healthMonitor, node.clock);
        return StatusText.of(new NodeStatus.Sources(
                new StatusText.Node("n1", "1.2", prefix),
                lines,
                node::report,
                () -> cluster,
                times,
                () -> leaveHasFailed));
    }

    private String get(FakeRequest request) {
        monitor.runDueChecks();
        return ProbeClient.responseText(text.handle(request));
    }

    private String get() {
        return get(FakeRequest.get("/?verbose"));
    }

    @Test
    void anActionForManyMembersStandsOnce() {
        recovery.open();
        List<MemberHealth> away = IntStream.rangeClosed(2, 8)
                .mapToObj(n -> new MemberHealth(
                        "n" + n,
                        MemberStatus.UNREACHABLE,
                        false,
                        OverallStatus.UNKNOWN,
                        "does not answer",
                        Optional.empty(),
                        Optional.empty()))
                .toList();
        cluster = Optional.of(new ClusterHealth(8, "n1", away, ShardIdSet.NONE, ShardIdSet.NONE, Map.of(), List.of()));

        assertThat(get())
                .containsOnlyOnce("Start the member.")
                .contains("n2, n3, n4, n5, n6 and 2 more: Start the member.");
    }

    @Test
    void theVerdictComesFirstThenWhatToDo() {
        recovery.open();
        MemberSummary lacksReplicas = new MemberSummary(
                OverallStatus.DEGRADED,
                "Not all shards are healthy",
                true,
                Optional.empty(),
                Optional.of(new MemberDetails(
                        true, true, 1, Optional.of(false), List.of(), ShardIdSet.NONE, Optional.empty(), false)));
        MemberHealth away = new MemberHealth(
                "n2",
                MemberStatus.UNREACHABLE,
                false,
                OverallStatus.UNKNOWN,
                "does not answer",
                Optional.empty(),
                Optional.empty());
        cluster = Optional.of(new ClusterHealth(
                3,
                "n1",
                List.of(away),
                ShardIdSet.NONE,
                ShardIdSet.NONE,
                Map.of(),
                List.of(
                        new MemberRow("n1", MemberStatus.UP, true, Optional.of(lacksReplicas)),
                        new MemberRow("n2", MemberStatus.UNREACHABLE, false, Optional.empty()),
                        new MemberRow("n3", MemberStatus.DOWN, true, Optional.empty()))));
        assertThat(get()).isEqualTo("""
                200 DEGRADED  n2 does not answer
                do        n2: Start the member. If it is already running, check its log and the network between the members.

                node      n1, version 1.2, up for 0s, ready
                members   n1 is healthy and ready, leads 1 shard, not safe to restart (this node)
                          n2 does not answer
                          n3 is down
                checks    1, all healthy
                shards    1 here, all healthy
                backup    the last one was completed 20 h ago
                see       /ops/ready?verbose for the checks, and /ops/ for all routes
                """);
    }

    @Test
    void aNodeThatIsHealthyAndNotReadySaysWhy() {
        assertThat(get()).startsWith("""
                200 NOT READY starting: the node has not started yet
                do        n1: Wait. If there is no progress, look for the cause in the node's log.
                """);
    }

    @Test
    void aStepForSeveralProblemsIsSaidOnceAndALineThatFailsHidesNoOther() {
        disk.setResult(HealthResult.unhealthy("full").withAction("Free space"));
        ManualMonitor two = new ManualMonitor(HealthMonitor.builder()
                .check("disk", CheckOptions.readiness(), disk)
                .check("log", CheckOptions.readiness(), disk));
        two.runDueChecks();
        StatusText failing = text("", two, false, Map.of("jobs", () -> {
            throw new IllegalStateException("closed");
        }));
        assertThat(ProbeClient.responseText(failing.handle(FakeRequest.get("/?verbose"))))
                .startsWith("""
                        200 DEGRADED  Failing checks: disk, log
                        do        n1: Free space

                        """)
                .contains(
                        "\njobs      not known, because the code for this line has failed; the outrigger.health log has its error\n");
    }

    @Test
    void aLineWithoutTextIsLeftOut() {
        StatusText text = text("", monitor, false, Map.of("note", () -> "", "jobs", () -> "none running"));
        assertThat(ProbeClient.responseText(text.handle(FakeRequest.get("/?verbose"))))
                .contains("\njobs      none running\n")
                .doesNotContain("note");
    }

    @Test
    void aNodeThatCouldNotLeaveSaysSoAndNotThatItShutsDown() {
        recovery.open();
        get();
        monitor.healthMonitor.drain();
        StatusText failed = text("", monitor, true, Map.of());
        assertThat(ProbeClient.responseText(failed.handle(FakeRequest.get("/?verbose"))))
                .startsWith("""
                        200 NOT READY the node could not leave its cluster
                        do        n1: Check that the other members are running, and read the host's error in the outrigger.cluster log. Then send POST /cluster/leave again.""");
    }

    /** While the last states still count, the shards were "all healthy" below an error about them. */
    @Test
    void aShardProviderThatFailsIsNotAllWell() {
        recovery.open();
        get();
        shards.failWith(new IllegalStateException("the catalog is gone"));
        monitor.advanceAndRun(Duration.ofSeconds(1));
        assertThat(get())
                .startsWith("200 ERROR     The shard states cannot be read\n")
                .contains("\nshards    the shard provider fails: the catalog is gone\n");
    }

    @Test
    void callersWithoutPermissionSeeNamesAndVerdictsOnly() {
        recovery.open();
        disk.setResult(HealthResult.unhealthy("full: /var/data").withAction("Free space"));
        assertThat(get()).startsWith("""
                200 DEGRADED  Failing check: disk
                do        n1: Free space
                """).contains("checks    disk is unhealthy: full: /var/data\n");
        assertThat(get(FakeRequest.get("/?verbose").anonymous())).isEqualTo("""
                200 DEGRADED  details need read permission

                node      n1, version 1.2, up for 0s, not ready
                          /ops/health/quick answers 503: check:disk
                checks    disk is unhealthy
                see       /ops/ready?verbose
                """);
    }
}
