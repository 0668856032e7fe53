package dev.outrigger.internal.health;

import dev.outrigger.shard.ShardStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Remembers from poll to poll when each recovery has last advanced. Only a new maximum of {@code done} is progress. A shard that has not begun
 * may be waiting for its turn, so any progress on this node counts for it, and so does the end of another recovery.
 *
 * <p>Used by one poll after the other.
 */
final class RecoveryTracker {

    private final PauseAwareClock clock;

    private Maxima maxima = new Maxima(0);
    private long lastProgressAt;

    RecoveryTracker(PauseAwareClock clock) {
        this.clock = clock;
        this.lastProgressAt = clock.activeNanos();
    }

    /** The highest progress of shards and when they reached it, by ascending id. A map would need three objects for each shard. */
    private static final class Maxima {

        private int[] ids;
        private long[] done;
        private long[] reachedAt;
        private int size;

        Maxima(int capacity) {
            ids = new int[capacity];
            done = new long[capacity];
            reachedAt = new long[capacity];
        }

        void add(int id, long newDone, long newReachedAt) {
            if (size == ids.length) {
                int more = size + size / 2 + 1;
                ids = Arrays.copyOf(ids, more);
                done = Arrays.copyOf(done, more);
                reachedAt = Arrays.copyOf(reachedAt, more);
            }
            ids[size] = id;
            done[size] = newDone;
            reachedAt[size] = newReachedAt;
            size++;
        }
    }

    /** The first shard of a group that has made no progress for the longest time. */
    private static final class Slowest {

        private String name = "";

        /** Negative while the group is empty. */
        private long stalledNanos = -1;

        void offer(int id, String shardName, long nanos) {
            if (nanos > stalledNanos) {
                name = ShardCounter.shownName(id, shardName);
                stalledNanos = nanos;
            }
        }
    }

    /** Receives the shards of one poll, by ascending id. A poll that fails changes nothing. */
    final class Poll {

        private final long now = clock.activeNanos();
        private final Maxima last = maxima;
        private final Maxima next = new Maxima(last.size);
        private final Slowest ofBegun = new Slowest();
        private final Slowest ofWaiting = new Slowest();
        private final List<String> firstBegun = new ArrayList<>();
        private final List<String> firstWaiting = new ArrayList<>();

        /** The first of the last maxima whose id has not been passed. */
        private int position;

        private int recovering;
        private boolean progress;

        void shard(int id, String name, ShardStatus status, ShardFacts facts) {
            while (position < last.size && last.ids[position] < id) {
                position++;
            }
            boolean known = position < last.size && last.ids[position] == id;
            if (facts.isRecovering()) {
                boolean isMaximum = !known || facts.done() > last.done[position];
                long done = isMaximum ? facts.done() : last.done[position];
                long reachedAt = isMaximum ? now : last.reachedAt[position];
                progress |= isMaximum && done > 0;
                next.add(id, done, reachedAt);
                (done > 0 ? ofBegun : ofWaiting).offer(id, name, now - reachedAt);
                count(id, name, facts);
            } else if (known && status == ShardStatus.UNAVAILABLE) {
                // The recovery has failed, and may start over.
                next.add(id, last.done[position], last.reachedAt[position]);
            } else {
                progress |= known;
            }
        }

        private void count(int id, String name, ShardFacts facts) {
            recovering++;
            List<String> first = facts.done() > 0 ? firstBegun : firstWaiting;
            if (first.size() < ShardsAtFault.MAX_NAMED) {
                first.add(describe(ShardCounter.shownName(id, name), facts));
            }
        }

        ShardRecovery complete() {
            maxima = next;
            lastProgressAt = progress ? now : lastProgressAt;
            if (recovering == 0) {
                return ShardRecovery.NONE;
            }
            ofWaiting.stalledNanos = Math.min(ofWaiting.stalledNanos, now - lastProgressAt);
            Slowest slowest = ofWaiting.stalledNanos > ofBegun.stalledNanos ? ofWaiting : ofBegun;
            List<String> first = Stream.concat(firstBegun.stream(), firstWaiting.stream())
                    .limit(ShardsAtFault.MAX_NAMED)
                    .toList();
            return new ShardRecovery(
                    recovering, first, TimeUnit.NANOSECONDS.toSeconds(slowest.stalledNanos), slowest.name);
        }
    }

    /** Never says 100%, since the shard is still recovering, and its total may be an estimate. */
    private static String describe(String name, ShardFacts facts) {
        String progress = facts.total() == 0
                ? facts.done() + " done"
                : Math.min(99, (long) (100.0 * facts.done() / facts.total())) + "%";
        return name + " (" + progress + ")";
    }
}
