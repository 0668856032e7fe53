import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.secrets.SecretValue;
import java.util.function.Supplier;

class ClusterTopology {

    static BackupsBuilder inCluster(BackupsBuilder backups, ShardPlacement placement, Supplier<SecretValue> token, PlanStore plans) {
        return backups.cluster(placement, PeerAccess.of(PeerCredentials.ofToken(token)))
                .plans(plans)
                .writer("orders-cluster");
    }
}
