package dev.outrigger.internal.probe;

import dev.outrigger.http.Problem;
import dev.outrigger.http.Query;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.shard.ShardStatus;
import java.util.Optional;

/**
 * Selects shards: {@code ?shard_status=unavailable&limit=100&after=41}. Immutable.
 *
 * @param status the status of the selected shards; empty for any
 * @param condition their condition; empty for any
 * @param after selects only shards with a higher id
 */
record ShardPageQuery(Optional<ShardStatus> status, Optional<ShardCondition> condition, int limit, int after) {

    static final ShardPageQuery ALL = new ShardPageQuery(Optional.empty(), Optional.empty(), Integer.MAX_VALUE, -1);

    /** The highest limit of a short page. Such a page is sent in one piece, and can be written without the rest of the list. */
    static final int MAX_SHORT_LIMIT = 1_000;

    /**
     * @throws dev.outrigger.http.ProblemException with 400 if a parameter is not valid
     */
    static ShardPageQuery of(Query query) {
        return new ShardPageQuery(
                query.first("shard_status").map(ShardPageQuery::status),
                query.first("shard_condition").map(ShardPageQuery::condition),
                query.number("limit", 0, Integer.MAX_VALUE).orElse(Integer.MAX_VALUE),
                query.number("after", -1, Integer.MAX_VALUE).orElse(-1));
    }

    boolean isShort() {
        return limit <= MAX_SHORT_LIMIT;
    }

    /** Tells whether a shard in this condition passes both filters. */
    boolean selects(ShardCondition actual) {
        return status.orElse(actual.status) == actual.status && condition.orElse(actual) == actual;
    }

    private static ShardStatus status(String label) {
        return TypedValues.constant(label, ShardStatus.values())
                .orElseThrow(() -> Problem.badRequest(
                                "Query parameter shard_status: expected healthy, degraded or unavailable")
                        .asException());
    }

    private static ShardCondition condition(String label) {
        return TypedValues.constant(label, ShardCondition.values())
                .orElseThrow(() -> Problem.badRequest(
                                "Query parameter shard_condition: expected unavailable, recovering, degraded, leaderless or healthy")
                        .asException());
    }
}
