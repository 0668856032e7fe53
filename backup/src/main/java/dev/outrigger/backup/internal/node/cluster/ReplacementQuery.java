package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.operation.replacement.NewClusterQuery;
import dev.outrigger.backup.internal.operation.replacement.NewMember;
import dev.outrigger.backup.internal.operation.replacement.NewMemberQuery;
import dev.outrigger.backup.internal.operation.replacement.ReplacementState;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Asks other members for their route {@code /replacement}, which tells whether they have new state directories. Safe for use by many threads. */
final class ReplacementQuery implements NewMemberQuery {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final int OK = 200;

    private final ClusterContext cluster;

    /** The prefix of this node's admin API. All members have the same prefix. */
    private volatile String adminPrefix = "/api/v1";

    ReplacementQuery(ClusterContext cluster) {
        this.cluster = cluster;
    }

    void adminPrefix(String prefix) {
        adminPrefix = prefix;
    }

    /** Asks all other members for their {@link ReplacementState}. */
    NewClusterQuery.Answers states() {
        Map<NodeAddress, URI> others;
        try {
            others = otherMembers();
        } catch (IOException e) {
            LOG.debug("The members are unknown", e);
            return new NewClusterQuery.Answers(false, List.of(), true);
        }
        List<ReplacementState> states = new ArrayList<>();
        boolean hasOtherVersion = false;
        for (Map.Entry<NodeAddress, URI> member : others.entrySet()) {
            try {
                Optional<JsonObject> state = field(member.getValue(), "state");
                if (state.isEmpty()) {
                    return new NewClusterQuery.Answers(true, List.of(), false);
                }
                states.add(ReplacementState.read(state.get()));
            } catch (PeerException.OtherVersion e) {
                hasOtherVersion = true; // It runs, and may have the data, whatever the new members say.
            } catch (IOException | RuntimeException e) { // The host's supplier of the token may fail.
                LOG.debug("Member {} did not tell whether it is new", member.getKey(), e);
            }
        }
        return new NewClusterQuery.Answers(false, states, hasOtherVersion || (states.isEmpty() && !others.isEmpty()));
    }

    @Override
    public boolean isSelf(NodeAddress member) {
        return member.equals(cluster.placement().self());
    }

    @Override
    public Set<NodeAddress> members() throws IOException {
        return HttpMemberClient.callHost(cluster.placement()::members).keySet();
    }

    @Override
    public Set<Integer> shards(TableName table) throws IOException {
        return HttpMemberClient.callHost(() -> cluster.placement().shards(table));
    }

    @Override
    public Set<NodeAddress> replicas(TableName table, int shard) throws IOException {
        return HttpMemberClient.callHost(() -> cluster.placement().holders(table, shard));
    }

    @Override
    public Map<NodeAddress, Optional<NewMember>> ask(Set<NodeAddress> members) {
        Map<NodeAddress, Optional<NewMember>> answers = new HashMap<>();
        for (NodeAddress member : members) {
            try {
                URI sidecar = otherMembers().get(member);
                if (sidecar != null) {
                    answers.put(member, field(sidecar, "new_member").map(NewMember::read));
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("Member {} did not tell whether it is new", member, e);
            }
        }
        return answers;
    }

    private Map<NodeAddress, URI> otherMembers() throws IOException {
        Map<NodeAddress, URI> others = new TreeMap<>(HttpMemberClient.callHost(cluster.placement()::members));
        others.remove(cluster.placement().self());
        return others;
    }

    private Optional<JsonObject> field(URI sidecar, String name) throws IOException {
        PeerClient.Response response = cluster.send(sidecar, adminPrefix + "/replacement", new byte[0]);
        if (response.status() != OK) {
            throw new PeerException(response.error());
        }
        return response.json().optionalObject(name);
    }
}
