package dev.outrigger.backup;

import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Stores plans in memory. They survive the simulated death of a process. */
public final class MemoryPlanStore implements PlanStore {

    private final Map<RestoreId, StoredPlan> plans;
    private volatile StepListener listener = StepListener.NONE;

    /** Creates an empty store. */
    public MemoryPlanStore() {
        this(new ConcurrentHashMap<>());
    }

    private MemoryPlanStore(Map<RestoreId, StoredPlan> plans) {
        this.plans = plans;
    }

    /** Returns another client of the same store, for another member. */
    public MemoryPlanStore newClient() {
        return new MemoryPlanStore(plans);
    }

    /** Notifies a listener of each later operation. */
    public void setListener(StepListener steps) {
        this.listener = steps;
    }

    /** Lists all entries but those that a cluster always has. */
    public List<StoredPlan> ofJobs() throws IOException {
        return list().stream()
                .filter(plan -> !Set.of("clock-lineage", "clock-deadlines", "clock-expected", "clock-latest-backups")
                        .contains(plan.restore().value()))
                .toList();
    }

    @Override
    public List<StoredPlan> list() throws IOException {
        return listener.call("list plans", () -> List.copyOf(plans.values()));
    }

    @Override
    public Optional<StoredPlan> read(RestoreId restore) throws IOException {
        return listener.call("read plan", () -> Optional.ofNullable(plans.get(restore)));
    }

    @Override
    public OptionalLong write(RestoreId restore, long expectedVersion, byte[] content) throws IOException {
        return listener.call("write plan", () -> {
            StoredPlan next = new StoredPlan(restore, expectedVersion + 1, content.clone());
            StoredPlan now = plans.compute(restore, (id, stored) -> {
                long version = stored == null ? ABSENT : stored.version();
                return version == expectedVersion ? next : stored;
            });
            boolean written =
                    next.equals(now); // Equal only if both have the same content array, which identifies this write.
            return written ? OptionalLong.of(next.version()) : OptionalLong.empty();
        });
    }

    @Override
    public void remove(RestoreId restore) throws IOException {
        listener.run("remove plan", () -> plans.remove(restore));
    }
}
