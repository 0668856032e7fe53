package dev.outrigger.ops.health;

import dev.outrigger.http.Problem;
import dev.outrigger.http.Query;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.text.TypedValues;
import java.util.Optional;

/**
 * Selects shards: {@code ?shard_status=unavailable&limit=100&after=41}. Immutable.
 *
 * @param status the status of the selected shards; empty for any
 * @param after selects only shards with a higher id
 */
record ShardPageQuery(Optional<ShardStatus> status, int limit, int after) {

    static final ShardPageQuery ALL = new ShardPageQuery(Optional.empty(), Integer.MAX_VALUE, -1);

    /**
     * @throws dev.outrigger.http.ProblemException with 400 if a parameter is not valid
     */
    static ShardPageQuery of(Query query) {
        return new ShardPageQuery(
                query.first("shard_status").map(ShardPageQuery::status),
                query.number("limit", 0, Integer.MAX_VALUE).orElse(Integer.MAX_VALUE),
                query.number("after", -1, Integer.MAX_VALUE).orElse(-1));
    }

    private static ShardStatus status(String label) {
        return TypedValues.constant(label, ShardStatus.values())
                .orElseThrow(() -> Problem.badRequest(
                                "Query parameter shard_status: expected healthy, degraded or unavailable")
                        .asException());
    }
}
