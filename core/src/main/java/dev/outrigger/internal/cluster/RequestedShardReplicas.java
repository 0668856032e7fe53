package dev.outrigger.internal.cluster;

import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.internal.health.NamedShardListener;
import dev.outrigger.internal.health.ReportFlaws;
import dev.outrigger.internal.health.ShardFacts;
import dev.outrigger.internal.health.ShardReader;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ReplicaLocation;
import dev.outrigger.shard.ReplicaRole;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardVisitor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The leaders and the replicas of the shards that a request names: {@code ?shards=0,1,7}. For one request, used by one thread at a time. */
final class RequestedShardReplicas implements ReplicaVisitor, NamedShardListener {

    static final int MAX_SHARDS = 200;

    /** The number of replicas in each state, by the id of the shard. */
    private final NavigableMap<Integer, int[]> counts = new TreeMap<>();

    private final NavigableMap<Integer, Leadership> leaderships = new TreeMap<>();
    private final Set<Integer> reported = new HashSet<>();
    private final Map<Integer, ShardFacts> facts = new HashMap<>();
    private ShardFacts nextFacts = ShardFacts.NONE;

    /** The id of the entry that the host is passing. */
    private int currentId;

    /** Its numbers of replicas; null if the request does not name it. */
    private int @Nullable [] current;

    private RequestedShardReplicas() {}

    /**
     * Returns the empty table of a request; none if it names no shards.
     *
     * @throws dev.outrigger.http.ProblemException with 400 if the parameter is not valid
     */
    static Optional<RequestedShardReplicas> of(Request request) {
        String[] ids = request.query().first("shards").orElse("").split(",", -1);
        if (ids.length == 1 && ids[0].isEmpty()) {
            return Optional.empty();
        }
        RequestedShardReplicas table = new RequestedShardReplicas();
        for (String id : ids) {
            if (ids.length > MAX_SHARDS || !id.matches("[0-9]{1,10}") || Long.parseLong(id) > Integer.MAX_VALUE) {
                throw Problem.badRequest("Query parameter shards: expected up to " + MAX_SHARDS + " ids, such as 0,1,7")
                        .asException();
            }
            table.counts.put(Integer.valueOf(id), new int[ReplicaState.values().length]);
        }
        return Optional.of(table);
    }

    /** Asks the host. */
    void fill(ShardProvider provider) throws Exception {
        provider.visitReplicas(this);
        finishShard();
        ShardVisitor leaders = (id, name, status, leadership, term, commitIndex, lastApplied) -> {
            if (counts.containsKey(id)) {
                leaderships.put(id, leadership);
            }
            return true;
        };
        ShardReader.read(provider, new ReportFlaws(), () -> leaders);
    }

    @Override
    public void nextShard(ShardFacts next) {
        nextFacts = next;
    }

    @Override
    public boolean shard(int id, String name, int minInSync) {
        finishShard();
        currentId = id;
        current = counts.containsKey(id) ? new int[ReplicaState.values().length] : null;
        if (current != null) {
            facts.put(id, nextFacts);
        }
        return true; // Even after the highest id, since the host's order may be wrong.
    }

    @Override
    public void replica(ReplicaLocation place, ReplicaRole role, @Nullable ReplicaState state) {
        if (current != null) {
            current[(state == null ? ReplicaState.OFFLINE : state).ordinal()]++;
        }
    }

    /** Of two entries with the same id, keeps the one with fewer replicas in sync. */
    private void finishShard() {
        int inSync = ReplicaState.IN_SYNC.ordinal();
        int[] earlier = counts.get(currentId);
        if (current != null && earlier != null && (reported.add(currentId) || current[inSync] < earlier[inSync])) {
            counts.put(currentId, current);
        }
    }

    /**
     * Writes the field {@code shards}.
     *
     * @param leaders returns the other member that leads a shard, if that is known
     */
    void write(JsonWriter json, IntFunction<Optional<String>> leaders) {
        json.objects("shards", counts.entrySet(), (fields, shard) -> {
            int id = shard.getKey();
            Leadership leadership = leaderships.get(id);
            fields.field("id", id)
                    .field(
                            "leadership",
                            leadership == null ? null : leadership.name().toLowerCase(Locale.ROOT))
                    .field(
                            "leader",
                            leadership == Leadership.REMOTE ? leaders.apply(id).orElse(null) : null)
                    .field("in_sync", shard.getValue()[ReplicaState.IN_SYNC.ordinal()])
                    .field("behind", shard.getValue()[ReplicaState.BEHIND.ordinal()])
                    .field("offline", shard.getValue()[ReplicaState.OFFLINE.ordinal()]);
            ShardFacts named = facts.getOrDefault(id, ShardFacts.NONE);
            if (named.isReplicated()) { // It does not tell how many replicas are not in sync.
                fields.field("partial", true);
            }
            if (named.movable()) {
                fields.field("movable", true);
            }
        });
    }

    /** The schema of one shard. */
    static JsonSchema schema() {
        return JsonSchema.object()
                .field("id", JsonSchema.integer())
                .field(
                        "leadership",
                        JsonSchema.enumOf("local", "remote", "none").nullable(),
                        "Whether this node leads the shard (local), another one does (remote), or none does. Null if"
                                + " the host does not report the shard.")
                .field(
                        "leader",
                        JsonSchema.string().nullable(),
                        "The address of the leader if it is remote and known. Otherwise null.")
                .field("in_sync", JsonSchema.integer(), "The number of replicas that are in sync.")
                .field("behind", JsonSchema.integer(), "The number of replicas that lag behind.")
                .field("offline", JsonSchema.integer(), "The number of replicas that are offline.")
                .optional(
                        "partial",
                        JsonSchema.bool(),
                        "True if the host does not tell how many replicas are not in sync.")
                .optional("movable", JsonSchema.bool(), "True if another member can take over the shard.")
                .named("ShardReplicas");
    }
}
