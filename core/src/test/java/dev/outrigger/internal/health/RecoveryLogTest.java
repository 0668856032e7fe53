package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.cluster.MemberDetails;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A recovery that advances, and a rebalance, cause neither warnings nor many lines. */
@Tag("newest") // With slf4j 1.7, the pairs take the place of these messages.
class RecoveryLogTest {

    private static final NamedShard ORDERS = NamedShard.of("orders");
    private static final NamedShard USERS = NamedShard.of("users");

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger.health", Level.INFO);

    private List<NamedShard> shards = List.of();
    private final ManualMonitor monitor =
            new ManualMonitor(HealthMonitor.builder().member("n1").shards(ShardProvider.named(() -> shards)));

    private void report(Duration time, NamedShard... current) {
        shards = List.of(current);
        monitor.advanceAndRun(time);
    }

    private void start() {
        report(Duration.ofSeconds(2));
        log.clear();
    }

    private List<String> warnings() {
        return log.messages().stream().filter(line -> !line.startsWith("INFO")).toList();
    }

    @Test
    void aLongRecoveryThatKeepsTheNodeUnreadyIsLoggedAtItsBeginningAndItsEnd() {
        start();

        for (int minute = 0; minute < 20; minute++) {
            report(Duration.ofMinutes(1), ORDERS.recovering(minute, 20));
            assertThat(monitor.report().isReady()).isFalse();
        }
        report(Duration.ofSeconds(2), ORDERS);

        assertThat(warnings()).isEmpty();
        assertThat(log.messages()).hasSize(6).endsWith("INFO n1: the node takes traffic");
    }

    @Test
    void aFaultThatComesAndGoesBesideARecoveryIsWarnedAboutOnce() {
        start();

        for (int round = 0; round < 6; round++) {
            report(Duration.ofSeconds(2), ORDERS.recovering(round, 20), USERS);
            report(Duration.ofSeconds(2), ORDERS.recovering(round, 20), USERS.leadership(Leadership.NONE));
        }

        assertThat(warnings()).singleElement().asString().contains("Shard users is without a leader");
    }

    @Test
    void aRecoveryThatOutlastsTheStartGetsNoWarning() {
        report(StartGrace.LIMIT.multipliedBy(2), ORDERS.recovering(1, 20));

        assertThat(warnings()).isEmpty();
    }

    @Test
    void aRecoveryThatStallsIsWarnedAboutOnce() {
        start();
        report(ShardRecovery.STALLED_AFTER.minusSeconds(2), USERS, ORDERS.recovering(1, 20));
        assertThat(warnings()).isEmpty();

        monitor.advanceAndRun(Duration.ofMinutes(5));

        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("orders has made no progress for 15 minutes", BuiltInProblem.RECOVERY_STALLED.action());
    }

    @Test
    void aRecoveryThatStallsAgainIsWarnedAboutAgain() {
        start();

        report(ShardRecovery.STALLED_AFTER.plusSeconds(5), USERS, ORDERS.recovering(1, 20));
        report(ShardRecovery.STALLED_AFTER.plusSeconds(5), USERS, ORDERS.recovering(2, 20));

        assertThat(warnings()).hasSize(2);
    }

    @Test
    void aRecoveryHidesNoOtherFault() {
        start();
        report(Duration.ofSeconds(2), USERS, ORDERS.recovering(1, 20));

        report(Duration.ofSeconds(2), USERS.status(ShardStatus.DEGRADED), ORDERS.recovering(2, 20));

        assertThat(warnings()).singleElement().asString().contains("users is degraded");
    }

    @Test
    void theOtherMembersAreToldToExpectARecoveryUntilItStalls() {
        report(Duration.ofSeconds(2), USERS, ORDERS.recovering(1, 20));
        assertThat(MemberDetails.isFaultExpected(monitor.report())).isTrue();

        monitor.advanceAndRun(ShardRecovery.STALLED_AFTER);

        assertThat(MemberDetails.isFaultExpected(monitor.report())).isFalse();
    }

    @Test
    void theOtherMembersAreToldToExpectASlowProviderUntilItsStatesExpire() {
        report(Duration.ofSeconds(2), USERS);
        assertThat(MemberDetails.isFaultExpected(monitor.report())).isFalse();

        monitor.advance(Duration.ofSeconds(5));
        assertThat(MemberDetails.isFaultExpected(monitor.report())).isTrue();

        monitor.advance(Duration.ofNanos(ShardPoller.MAX_AGE));
        assertThat(MemberDetails.isFaultExpected(monitor.report())).isFalse();
    }

    @Test
    void shardsThatArriveOneByOneAreLoggedOnceInAWhile() {
        start();

        for (int i = 0; i < 100; i++) {
            NamedShard arriving = NamedShard.of("shard-" + i);
            report(Duration.ofSeconds(2), USERS, arriving.recovering(1, 2));
            report(Duration.ofSeconds(2), USERS, arriving);
        }

        assertThat(log.messages())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("INFO n1: the node is degraded but ready: shards:"),
                        line -> assertThat(line).isEqualTo("INFO n1: the node is healthy"));
    }

    @Test
    void aRecoveryThatGoesOnAfterTheGateOpensIsTheLastLineAboutHealth() {
        ReadinessGate engine = ReadinessGate.closed("engine", "starting");
        ManualMonitor gated = new ManualMonitor(HealthMonitor.builder()
                .member("n1")
                .gate(engine)
                .shards(ShardProvider.named(() -> List.of(ORDERS.recovering(1, 20)))));
        gated.advanceAndRun(Duration.ofSeconds(2));

        engine.open();
        gated.advanceAndRun(Duration.ofSeconds(2));

        assertThat(log.messages())
                .filteredOn(line -> line.contains("is healthy") || line.contains("is degraded"))
                .last()
                .asString()
                .startsWith("INFO n1: the node is degraded");
    }

    @Test
    void aRecoveryThatWasNotLoggedIsStillWarnedAboutWhenItFails() {
        start();
        report(Duration.ofSeconds(2), USERS.recovering(1, 2));
        report(Duration.ofSeconds(2), USERS);
        report(Duration.ofSeconds(2), USERS, ORDERS.recovering(1, 2));
        log.clear();

        report(Duration.ofSeconds(2), USERS, ORDERS.status(ShardStatus.UNAVAILABLE));
        report(Duration.ofSeconds(2), USERS, ORDERS);

        assertThat(log.messages())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("WARN").contains("orders is unavailable"),
                        line -> assertThat(line).isEqualTo("INFO n1: the node is healthy"));
    }
}
