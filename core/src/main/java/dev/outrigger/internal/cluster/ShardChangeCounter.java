package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.ShardObserver;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardStatus;
import java.util.Arrays;

/** Counts the shards that were opened and closed on this node. Updated by one poll at a time, read by any thread. */
final class ShardChangeCounter implements ShardObserver {

    private volatile Known known = new Known(new int[0], 0);

    /** The ascending ids of the last poll, and how many shards have been opened up to it. */
    private record Known(int[] ids, long arrived) {}

    long arrived() {
        return known.arrived();
    }

    long left() {
        Known current = known;
        return current.arrived() - current.ids().length;
    }

    @Override
    public Visit beginVisit() {
        return new Comparison();
    }

    /** Copies the ids only when one differs, so that most polls allocate nothing for them. */
    private final class Comparison implements Visit {

        private final int[] before = known.ids();
        private int[] ids = before;
        private boolean copied;
        private int size;
        private int arrived;

        @Override
        public boolean shard(
                int id,
                String name,
                ShardStatus status,
                Leadership leadership,
                long term,
                long commitIndex,
                long lastApplied) {
            if (copied || size == ids.length || ids[size] != id) {
                if (!copied || size == ids.length) {
                    ids = Arrays.copyOf(ids, Math.max(before.length, size + size / 2 + 1));
                    copied = true;
                }
                ids[size] = id;
                arrived += Arrays.binarySearch(before, id) < 0 ? 1 : 0;
            }
            size++;
            return true;
        }

        @Override
        public void complete(int totalShards) {
            known = new Known(size == ids.length ? ids : Arrays.copyOf(ids, size), known.arrived() + arrived);
        }
    }
}
