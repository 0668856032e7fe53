package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a {@link NewMember} asks its host and the other members. The defaults are those of a node that is on its own. */
public interface NewMemberQuery {

    NewMemberQuery NONE = new NewMemberQuery() {};

    /** Blocks until each member has answered or failed. The result leaves out those that have failed, and has empty for one that is not new. */
    default Map<NodeAddress, Optional<NewMember>> ask(Set<NodeAddress> members) {
        return Map.of();
    }

    default boolean isSelf(NodeAddress member) {
        return false;
    }

    default Set<NodeAddress> members() throws IOException {
        return Set.of();
    }

    default Set<Integer> shards(TableName table) throws IOException {
        return Set.of();
    }

    default Set<NodeAddress> replicas(TableName table, int shard) throws IOException {
        return Set.of();
    }
}
