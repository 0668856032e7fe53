package dev.outrigger.internal.health;

import dev.outrigger.shard.ShardStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Remembers from poll to poll when each recovery has last advanced. Only a new maximum of {@code done} is progress. A shard that has not begun
 * may be waiting for its turn, so any progress on this node counts for it, and so does the end of another recovery.
 *
 * <p>Used by one poll after the other.
 */
final class RecoveryTracker {

    private final PauseAwareClock clock;

    /** By the id of the shard. */
    private Map<Integer, Maximum> maxima = Map.of();

    private long lastProgressAt;

    RecoveryTracker(PauseAwareClock clock) {
        this.clock = clock;
        this.lastProgressAt = clock.activeNanos();
    }

    private record Maximum(long done, long reachedAt) {}

    private record Recovering(String name, ShardFacts facts, Maximum maximum) {}

    /** Receives the shards of one poll. A poll that fails changes nothing. */
    final class Poll {

        private final long now = clock.activeNanos();
        private final Map<Integer, Maximum> next = new HashMap<>();
        private final List<Recovering> recovering = new ArrayList<>();
        private boolean progress;

        void shard(int id, String name, ShardStatus status, ShardFacts facts) {
            Maximum maximum = maxima.isEmpty() ? null : maxima.get(id);
            if (facts.isRecovering()) {
                if (maximum == null || facts.done() > maximum.done()) {
                    maximum = new Maximum(facts.done(), now);
                    progress |= facts.done() > 0;
                }
                next.put(id, maximum);
                recovering.add(new Recovering(ShardCounter.shownName(id, name), facts, maximum));
            } else if (maximum != null && status == ShardStatus.UNAVAILABLE) {
                next.put(id, maximum); // The recovery has failed, and may start over.
            } else {
                progress |= maximum != null;
            }
        }

        ShardRecovery complete() {
            maxima = next;
            lastProgressAt = progress ? now : lastProgressAt;
            if (recovering.isEmpty()) {
                return ShardRecovery.NONE;
            }
            Recovering longest = recovering.get(0);
            for (Recovering shard : recovering) {
                longest = stalledNanos(shard) > stalledNanos(longest) ? shard : longest;
            }
            List<String> first = recovering.stream()
                    .sorted(Comparator.comparing(shard -> shard.facts().done() == 0))
                    .limit(ShardsAtFault.MAX_NAMED)
                    .map(RecoveryTracker::describe)
                    .toList();
            return new ShardRecovery(
                    recovering.size(), first, TimeUnit.NANOSECONDS.toSeconds(stalledNanos(longest)), longest.name());
        }

        private long stalledNanos(Recovering shard) {
            long own = now - shard.maximum().reachedAt();
            return shard.maximum().done() == 0 ? Math.min(own, now - lastProgressAt) : own;
        }
    }

    /** Never says 100%, since the shard is still recovering, and its total may be an estimate. */
    private static String describe(Recovering shard) {
        ShardFacts facts = shard.facts();
        String progress = facts.total() == 0
                ? facts.done() + " done"
                : Math.min(99, (long) (100.0 * facts.done() / facts.total())) + "%";
        return shard.name() + " (" + progress + ")";
    }
}
