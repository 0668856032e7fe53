package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.cluster.ClusterHealth;
import dev.outrigger.internal.cluster.MemberHealth;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.cluster.ShardIdSet;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.internal.health.LibraryCheck;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.internal.health.SwitchableCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeStatusTest {

    private final SwitchableCheck engine = new SwitchableCheck();
    private final SwitchableCheck disk = new SwitchableCheck();
    private final HealthMonitorBuilder builder = HealthMonitor.builder()
            .check("engine", CheckOptions.readiness(), engine)
            .check("disk", CheckOptions.readiness(), new LibraryCheck(disk));
    private final List<MemberHealth> notWell = new ArrayList<>();
    private Optional<String> headline = Optional.empty();
    private ShardIdSet missing = ShardIdSet.NONE;
    private ShardIdSet reduced = ShardIdSet.NONE;

    @Test
    void aHeadlineReplacesAllIsWell() {
        headline = Optional.of("Data is lost");
        NodeStatus status = status();

        assertThat(status.message()).isEqualTo("Data is lost");
        assertThat(status.firstLine()).isEqualTo("Data is lost (see 'note' below)");
        assertThat(status.shortMessage(status.problems())).isEmpty();
    }

    @Test
    void aNodeBehindAClosedGateDoesNotSayThatAllIsWell() {
        ReadinessGate gate = ReadinessGate.opened("recovery");
        builder.gate(gate);
        gate.close("restoring");
        NodeStatus status = status();

        assertThat(status.message()).isEqualTo("All checks pass, but the node takes no traffic");
        assertThat(status.shortMessage(status.problems())).isEqualTo(status.message());
    }

    @Test
    void theCheckOfAHeadlineIsNotNamedAfterItWhateverItSays() {
        headline = Optional.of("Data is lost");
        disk.setResult(HealthResult.unhealthy("The disk is new."));

        assertThat(status().message()).isEqualTo("Data is lost");
    }

    @Test
    void aHeadlineHidesNoOtherCheckAndNoMember() {
        headline = Optional.of("Data is lost");
        disk.setResult(HealthResult.unhealthy("The disk is new."));
        engine.setResult(HealthResult.unhealthy("Data is lost"));
        addMember("n1", MemberStatus.UP);
        addMember("n2", MemberStatus.UP);
        NodeStatus status = status();

        assertThat(status.message()).isEqualTo("Data is lost; Failing check: engine; n2: Failing check: disk");
        assertThat(status.shortMessage(status.problems())).isEmpty();
    }

    @Test
    void theShortMessageLeavesOutOnlyTheMembersThatTheReaderSees() {
        addMember("n2", MemberStatus.UNREACHABLE);
        reduced = shard(0);
        NodeStatus status = status();

        assertThat(status.shortMessage(status.problems())).isEqualTo("1 shard has lost a replica");
        assertThat(status.shortMessage(List.of())).isEqualTo("n2 is unreachable; 1 shard has lost a replica");
    }

    @Test
    void missingShardsHideLostReplicasInTheShortMessage() {
        addMember("n2", MemberStatus.UNREACHABLE);
        reduced = shard(0);
        missing = shard(1);
        NodeStatus status = status();

        assertThat(status.health()).isEqualTo(OverallStatus.ERROR);
        assertThat(status.shortMessage(status.problems())).isEqualTo("1 shard is available on no member that answers");
    }

    @Test
    void missingShardsThatAreListedAsAProblemAreNotInTheShortMessage() {
        missing = shard(1);
        NodeStatus status = status();

        assertThat(status.shortMessage(status.problems())).isEmpty();
    }

    private static ShardIdSet shard(int id) {
        return ShardIdSet.parse(String.valueOf(id));
    }

    private void addMember(String address, MemberStatus status) {
        notWell.add(new MemberHealth(
                address,
                status,
                true,
                OverallStatus.DEGRADED,
                "Failing check: disk",
                Optional.empty(),
                Optional.empty()));
    }

    private NodeStatus status() {
        ManualMonitor monitor = new ManualMonitor(builder);
        monitor.runDueChecks();
        return new NodeStatus(
                new NodeStatus.Sources(
                        new StatusText.Node("n1", "1.2", ""),
                        Map.of(
                                "note",
                                new LibraryRegistrar.Line(
                                        () -> "Restore a backup.", () -> headline, Optional.of("disk"))),
                        monitor::report,
                        () -> Optional.of(new ClusterHealth(2, "n1", notWell, missing, reduced, Map.of(), List.of())),
                        ProblemTimes.of(monitor.healthMonitor, monitor.clock),
                        () -> false),
                DetailLevel.FULL);
    }
}
