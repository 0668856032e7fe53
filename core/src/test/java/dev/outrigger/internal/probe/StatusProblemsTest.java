package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.cluster.ClusterHealth;
import dev.outrigger.internal.cluster.MemberDetails;
import dev.outrigger.internal.cluster.MemberHealth;
import dev.outrigger.internal.cluster.MemberProblem;
import dev.outrigger.internal.cluster.MemberRow;
import dev.outrigger.internal.cluster.MemberSummary;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.cluster.PeerFault;
import dev.outrigger.internal.cluster.ShardIdSet;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.ExceptionText;
import dev.outrigger.internal.health.FakeShardProvider;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusProblemsTest {

    private final List<MemberHealth> notWell = new ArrayList<>();
    private final List<MemberRow> rows = new ArrayList<>();
    private HealthResult disk = HealthResult.healthy();
    private ShardStatus shard = ShardStatus.HEALTHY;
    private Leadership leadership = Leadership.LOCAL;

    private List<String> problems() {
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder()
                .check("disk", CheckOptions.readiness(), () -> disk)
                .shards(ShardProvider.of(1, () -> List.of(new ShardState(0, shard, leadership, 1, 1, 1)))));
        monitor.runDueChecks();
        ClusterHealth cluster = new ClusterHealth(3, "n1", notWell, ShardIdSet.NONE, ShardIdSet.NONE, Map.of(), rows);
        HealthReport report = monitor.healthMonitor.report();
        return StatusProblems.of(MemberProblem.in(report), report, "node-1", Optional.of(cluster), false).stream()
                .map(entry -> entry.member().orElse("all") + " "
                        + entry.problem().reason() + ": " + entry.problem().action())
                .toList();
    }

    /** The node told to restore its tables, and before that nothing. */
    @Test
    void aShardProviderThatFailsIsNoReasonToRestoreTables() {
        FakeShardProvider shards = FakeShardProvider.of(FakeShardProvider.shard(0, ShardStatus.HEALTHY));
        ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder().shards(shards));
        monitor.runDueChecks();
        shards.failWith(new IllegalStateException("disk is read-only"));
        for (String message : List.of("", "the shard states are too old; ")) {
            monitor.advanceAndRun(Duration.ofSeconds(10));
            assertThat(StatusProblems.of(
                            MemberProblem.in(monitor.report()), monitor.report(), "n1", Optional.empty(), false))
                    .extracting(StatusProblems.Entry::problem)
                    .containsExactly(new MemberProblem(
                            "shards",
                            message + "the shard provider fails: disk is read-only",
                            BuiltInProblem.SHARD_PROVIDER.action(),
                            "",
                            Optional.empty(),
                            Optional.of(message + "the shard provider fails: "
                                    + ExceptionText.redacted(new IllegalStateException()))));
        }
    }

    private void notWell(String address, boolean answers, MemberStatus status) {
        notWell.add(new MemberHealth(
                address,
                status,
                answers,
                OverallStatus.DEGRADED,
                "Failing check: disk",
                Optional.empty(),
                Optional.empty()));
    }

    private void tells(String address, MemberStatus status, MemberProblem... problems) {
        MemberDetails details = new MemberDetails(
                false, false, 0, Optional.of(true), List.of(problems), ShardIdSet.NONE, Optional.empty(), false);
        rows.add(new MemberRow(
                address,
                status,
                true,
                Optional.of(new MemberSummary(
                        OverallStatus.DEGRADED,
                        "Failing check: disk",
                        false,
                        Optional.empty(),
                        Optional.of(details)))));
    }

    @Test
    void aMemberThatDoesNotAnswerHasTheActionOfItsCause() {
        Optional<PeerFault> fault = Optional.of(new PeerFault("its certificate has expired", "Renew it."));
        notWell.add(new MemberHealth("n2", MemberStatus.UP, false, OverallStatus.UNKNOWN, "", Optional.empty(), fault));

        assertThat(problems()).containsExactly("n2 no_answer: Renew it.");
        assertThat(notWell.get(0).explain()).isEqualTo("n2 does not answer, because its certificate has expired");
    }

    @Test
    void theLongestMessageOfACheckStaysWhole() {
        disk = HealthResult.unhealthy("It is full. ".repeat(200));
        String message = disk.message().orElseThrow();

        assertThat(new MemberProblem("check:disk", message, message, ""))
                .extracting(MemberProblem::message, MemberProblem::action)
                .containsExactly(message, message);
    }

    @Test
    void aHealthyNodeHasNone() {
        assertThat(problems()).isEmpty();
    }

    @Test
    void aCheckOfThisNodeHasItsAction() {
        disk = HealthResult.unhealthy("nearly full").withAction("Free space");
        assertThat(problems()).containsExactly("n1 check:disk: Free space");
    }

    @Test
    void aMemberThatIsAwayIsTheCauseOfShardsThatMissAReplica() {
        shard = ShardStatus.DEGRADED;
        assertThat(problems()).containsExactly("n1 shards: " + BuiltInProblem.SHARDS_DEGRADED.action());
        notWell("n2", true, MemberStatus.UNREACHABLE);
        notWell("n3", false, MemberStatus.UNREACHABLE);
        assertThat(problems())
                .containsExactly(
                        "n2 unreachable: " + BuiltInProblem.UNREACHABLE.action(),
                        "n3 no_answer: " + BuiltInProblem.NO_ANSWER.action());
    }

    @Test
    void nobodyIsToldToStartAMemberThatWasDeclaredDead() {
        notWell("n2", true, MemberStatus.DOWN);
        notWell("n3", false, MemberStatus.DOWN);
        assertThat(problems())
                .containsExactly(
                        "n2 down: " + BuiltInProblem.DOWN.action(), "n3 down: " + BuiltInProblem.DOWN.action());
    }

    @Test
    void theNetworkIsNotTheOnlySuspectWhileAMemberStarts() {
        notWell("n2", true, MemberStatus.UNREACHABLE);
        tells(
                "n2",
                MemberStatus.UNREACHABLE,
                MemberProblem.of(BuiltInProblem.STARTING, "the node has not started yet"),
                new MemberProblem("check:replicas", "the data is of another cluster", "Move it away", ""),
                MemberProblem.of(BuiltInProblem.SHARDS, "4 of 4 here unavailable"));
        assertThat(problems())
                .containsExactly(
                        "n2 starting: " + BuiltInProblem.STARTING.action(),
                        "n2 check:replicas: Move it away",
                        "n2 unreachable: " + BuiltInProblem.UNREACHABLE.action());
    }

    @Test
    void shardsWithoutAMajorityAreNoReasonForARestore() {
        shard = ShardStatus.UNAVAILABLE;
        leadership = Leadership.NONE;
        notWell("n2", false, MemberStatus.UNREACHABLE);
        assertThat(problems()).containsExactly("n2 no_answer: " + BuiltInProblem.NO_ANSWER.action());
    }

    @Test
    void theNetworkIsNoSuspectIfAMajorityIsMissing() {
        MemberHealth alone = new MemberHealth(
                "n2",
                MemberStatus.UNREACHABLE,
                true,
                OverallStatus.ERROR,
                "No shard is available",
                Optional.empty(),
                Optional.empty());
        notWell.add(alone);
        assertThat(problems()).containsExactly("n2 unreachable: " + BuiltInProblem.UNREACHABLE.action());
        notWell("n3", false, MemberStatus.UNREACHABLE);
        assertThat(problems()).containsExactly("n3 no_answer: " + BuiltInProblem.NO_ANSWER.action());
    }

    @Test
    void anotherMemberTellsItsProblemsItself() {
        notWell("n2", true, MemberStatus.UP);
        assertThat(problems()).containsExactly("n2 health: ");
        tells("n2", MemberStatus.UP, new MemberProblem("check:disk", "nearly full", "Free space", ""));
        assertThat(problems()).containsExactly("n2 check:disk: Free space");
    }
}
