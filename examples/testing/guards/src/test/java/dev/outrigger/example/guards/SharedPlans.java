package dev.outrigger.example.guards;

import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** A plan store in memory, for members that run in one process. */
final class SharedPlans implements PlanStore {

    private final Map<RestoreId, StoredPlan> plans = new HashMap<>(); // guarded by this

    @Override
    public synchronized List<StoredPlan> list() {
        return new ArrayList<>(plans.values());
    }

    @Override
    public synchronized Optional<StoredPlan> read(RestoreId restore) {
        return Optional.ofNullable(plans.get(restore));
    }

    @Override
    public synchronized OptionalLong write(RestoreId restore, long expectedVersion, byte[] content) {
        if (read(restore).map(StoredPlan::version).orElse(ABSENT) != expectedVersion) {
            return OptionalLong.empty();
        }
        plans.put(restore, new StoredPlan(restore, expectedVersion + 1, content));
        return OptionalLong.of(expectedVersion + 1);
    }

    @Override
    public synchronized void remove(RestoreId restore) {
        plans.remove(restore);
    }
}
