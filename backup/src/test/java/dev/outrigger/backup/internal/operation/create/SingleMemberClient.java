package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.node.cluster.MemberClient;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The client of one member that leads all shards and has no keys. Its time stands still, so no deadline passes. */
abstract class SingleMemberClient implements MemberClient {

    @Override
    public Optional<NodeAddress> leader(TableName table, int shard) {
        return Optional.of(new NodeAddress("n1"));
    }

    @Override
    public List<MemberEncryption> encryption(BackupRequest request) {
        return List.of();
    }

    @Override
    public void cancel(NodeAddress member, String job) {}

    @Override
    public Duration memberTimeout() {
        return Duration.ofMinutes(1);
    }

    @Override
    public Duration leaderDeadline() {
        return Duration.ofMinutes(1);
    }

    @Override
    public Instant now() {
        return Instant.EPOCH;
    }

    @Override
    public void pause() {}
}
