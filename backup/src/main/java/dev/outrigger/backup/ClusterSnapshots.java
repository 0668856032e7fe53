package dev.outrigger.backup;

import dev.outrigger.backup.internal.node.cluster.engine.EngineSource;
import dev.outrigger.backup.internal.node.cluster.engine.EngineTarget;
import dev.outrigger.backup.internal.node.cluster.engine.MemberParts;
import dev.outrigger.backup.internal.node.cluster.engine.PartDirectory;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.SnapshotEngine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/**
 * Backs up a cluster through the snapshots of a {@link SnapshotEngine}, in place of a source, a target and a placement of the host's own.
 *
 * <p>A backup has one table, {@code data}, with one shard for each member. All its shards are from one snapshot. A restore needs the mode
 * {@code overwrite}, and as many members as the backup had. The members get the shards in the order of their names. Immutable.
 */
public final class ClusterSnapshots {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    private final SnapshotEngine engine;
    private final MemberParts members;
    private final PlanStore plans;
    private final PeerAccess peers;

    private ClusterSnapshots(SnapshotEngine engine, MemberParts members, PlanStore plans, PeerAccess peers) {
        this.engine = engine;
        this.members = members;
        this.plans = Objects.requireNonNull(plans, "plans");
        this.peers = Objects.requireNonNull(peers, "peers");
    }

    /**
     * Describes one member of a cluster.
     *
     * @param self the name of this member, which is also its node id
     * @param sidecars maps the name of every member that has data, including this one, to the URL of its sidecar, such as
     *     {@code http://10.0.0.1:8080}. It must be the same on all members
     * @param plans shared by all members; a restore by the engine must leave it as it is
     * @param peers how to connect to the other members
     * @throws IllegalArgumentException if a name or a URL is malformed, or this member is not listed
     */
    public static ClusterSnapshots of(
            SnapshotEngine engine, String self, Map<String, String> sidecars, PlanStore plans, PeerAccess peers) {
        return new ClusterSnapshots(engine, new MemberParts(self, sidecars, engine.rebalances()), plans, peers);
    }

    /**
     * Returns the builder of this member's backups. It still needs a {@linkplain BackupsBuilder#writer(String) writer} and a
     * {@linkplain BackupsBuilder#root root}. The arguments are those of {@link Backups#builder}.
     *
     * @throws IllegalArgumentException if a name is malformed
     */
    public BackupsBuilder builder(String product, String productVersion, Path stateDirectory) {
        PartDirectory directory = new PartDirectory(engine.snapshotDirectory());
        EngineSource source = new EngineSource(engine, members, directory);
        EngineTarget target = new EngineTarget(engine, members, directory, plans, POLL_INTERVAL);
        return Backups.builder(members.self().value(), product, productVersion, source, target, stateDirectory)
                .cluster(members, peers)
                .plans(plans);
    }
}
