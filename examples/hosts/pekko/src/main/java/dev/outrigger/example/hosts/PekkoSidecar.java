package dev.outrigger.example.hosts;

import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;
import static org.apache.pekko.actor.CoordinatedShutdown.jvmExitReason;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.ShardRegion.ShardRegionStats;
import org.apache.pekko.pattern.Patterns;

/**
 * What the sidecar knows of a member of a Pekko cluster.
 *
 * <p>Pekko allocates a shard at its first message, so a member takes traffic as soon as it is up. The shards are
 * movable, so a restart is safe while another member is ready. After a crash, no restart is safe until the split brain
 * resolver has downed that member.
 *
 * <p>Only the shards that answer their region are listed, so a shard that hangs is missing.
 * {@code ShardRegionStats.getFailed()} names such shards, but also those that have just been handed over. A region that
 * hangs makes the node degraded after 15 seconds.
 *
 * <p>A shard is reported as recovering while it replays its journal. If it has many entities that load on demand, it
 * keeps serving, so pass an empty map as {@code replayed}. With several entity types, ask each region, and put the type
 * into the names of its shards.
 *
 * @param region the shard region of this member
 * @param replayed how much each shard that is loading its state has read so far
 * @param opsUrl gives the URL of a member's sidecar
 */
record PekkoSidecar(Cluster cluster, ActorRef region, Map<String, Long> replayed, Function<Address, String> opsUrl) {

    OpsSidecarBuilder builder() {
        return OpsSidecar.builder(cluster.selfAddress().hostPort())
                .check("member", liveness(), () -> cluster.isTerminated() ? unhealthy("downed or removed") : healthy())
                .cluster(this::state)
                .shards(ShardProvider.named(this::shards))
                .shardRule(ShardRule.none()) // A member forwards messages while its own shards recover.
                .whenDrained(this::stopMember);
    }

    /**
     * Runs Pekko's coordinated shutdown, and waits at most for the timeouts of all its phases.
     *
     * <p>With {@code exit-jvm = on}, the last task calls {@code System.exit}, which waits for this method. The shutdown
     * then never completes, and the callbacks of {@code whenTerminated()} may never run. So this method polls.
     */
    private void stopMember() throws InterruptedException {
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(cluster.system());
        var allPhases = shutdown.runAll(jvmExitReason()).toCompletableFuture();
        long deadline = System.nanoTime() + shutdown.totalTimeout().toNanos();
        while (!allPhases.isDone()
                && !cluster.system().whenTerminated().isCompleted()
                && System.nanoTime() - deadline < 0) {
            Thread.sleep(50);
        }
    }

    private List<NamedShard> shards() {
        var answer = Patterns.ask(region, ShardRegion.getRegionStatsInstance(), Duration.ofSeconds(5));
        var stats = (ShardRegionStats) answer.toCompletableFuture().join();
        return stats.getStats().keySet().stream().map(this::shard).toList();
    }

    private NamedShard shard(String name) {
        NamedShard shard = NamedShard.of(name).movable();
        Long done = replayed.get(name);
        return done == null ? shard : shard.recovering(done, 0);
    }

    private ClusterState state() {
        var state = cluster.state();
        List<Member> members = new ArrayList<>();
        state.getMembers().forEach(member -> members.add(member(member)));
        var leader = Optional.ofNullable(state.getLeader()).map(address -> new NodeAddress(address.toString()));
        return new ClusterState(member(cluster.selfMember()).uniqueAddress(), leader, members);
    }

    private Member member(org.apache.pekko.cluster.Member member) {
        MemberStatus status = switch (member.status().toString()) {
            case "Up" -> cluster.state().getUnreachable().contains(member) ? MemberStatus.UNREACHABLE : MemberStatus.UP;
            case "WeaklyUp" -> MemberStatus.WEAKLY_UP;
            case "PreparingForShutdown", "ReadyForShutdown" -> MemberStatus.LEAVING;
            default -> MemberStatus.valueOf(member.status().toString().toUpperCase(Locale.ROOT));
        };
        return Member.of(member.address().toString(), member.uniqueAddress().longUid(), status)
                .opsUrl(opsUrl.apply(member.address()));
    }
}
