package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.cluster.NodeAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asks other members of the cluster whether each of them is a {@link NewMember}. */
@FunctionalInterface
public interface NewMemberQuery {

    /** For a node that is on its own. */
    NewMemberQuery NONE = members -> Map.of();

    /** Blocks until each member has answered or failed. The result leaves out those that have failed, and has empty for one that is not new. */
    Map<NodeAddress, Optional<NewMember>> ask(Set<NodeAddress> members);
}
