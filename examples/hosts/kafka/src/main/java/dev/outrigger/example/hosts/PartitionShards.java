package dev.outrigger.example.hosts;

import static dev.outrigger.shard.ShardStatus.DEGRADED;
import static dev.outrigger.shard.ShardStatus.UNAVAILABLE;
import static org.apache.kafka.metadata.LeaderConstants.NO_LEADER;

import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.NamedShard;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kafka.server.BrokerServer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.TopicsImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/**
 * The partitions of which a broker has a replica. One is unavailable if its log directory is offline or it has no
 * leader, and degraded if one of its replicas, here or on another broker, is not in sync.
 */
record PartitionShards(BrokerServer broker) {

    List<NamedShard> list() {
        TopicsImage topics = broker.metadataCache().currentImage().topics();
        List<NamedShard> shards = new ArrayList<>();
        broker.replicaManager().allPartitions().keySet().forEach(name -> {
            TopicImage topic = topics.getTopic(name.topic());
            PartitionRegistration known =
                    topic == null ? null : topic.partitions().get(name.partition());
            // While a topic is being created or deleted, its partitions lack the metadata or the log.
            // They also lack the log if its directory has failed, even before Kafka marks them as offline.
            boolean hasLog = broker.logManager().getLog(name).isPresent();
            if (known != null && (hasLog || broker.logManager().hasOfflineLogDirs())) {
                shards.add(shard(name, hasLog, known));
            }
        });
        return shards;
    }

    private NamedShard shard(TopicPartition name, boolean hasLog, PartitionRegistration known) {
        NamedShard shard = NamedShard.of(name.toString()).leadership(leadership(known));
        if (known.replicas.length > 1) {
            int remoteInSync =
                    (int) Arrays.stream(known.isr).filter(id -> id != self()).count();
            shard = shard.replicas(
                    known.leader == NO_LEADER ? 0 : remoteInSync, Math.min(minInSync(name), known.replicas.length));
        }
        if (!hasLog) {
            return shard.status(UNAVAILABLE, "its log directory is offline");
        }
        if (known.leader == NO_LEADER) {
            return shard.status(UNAVAILABLE, "it has no leader");
        }
        if (!Replicas.contains(known.isr, self())) {
            return shard.status(DEGRADED, "this replica is behind the leader");
        }
        if (known.isr.length < known.replicas.length) {
            return shard.status(DEGRADED, known.isr.length + " of " + known.replicas.length + " replicas are in sync");
        }
        return shard;
    }

    private Leadership leadership(PartitionRegistration known) {
        if (known.leader == NO_LEADER) {
            return Leadership.NONE;
        }
        return known.leader == self() ? Leadership.LOCAL : Leadership.REMOTE;
    }

    /** An offline partition has no log, which would know the setting of its topic. */
    private int minInSync(TopicPartition name) {
        return broker.logManager()
                .getLog(name)
                .map(log -> log.config().minInSyncReplicas)
                .orElseGet(() -> broker.config().minInSyncReplicas());
    }

    private int self() {
        return broker.config().brokerId();
    }
}
