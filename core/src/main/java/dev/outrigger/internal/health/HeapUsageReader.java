package dev.outrigger.internal.health;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Reads the {@link HeapUsage} of this JVM, and knows how the collectors differ. For one thread at a time. */
final class HeapUsageReader implements Supplier<Optional<HeapUsage>> {

    /**
     * The collectors whose results say what is alive. The young collections of Serial, Parallel and ZGC are missing, since old garbage can
     * outlast any number of them. Those of G1 count, because each starts the collection of an old generation that is nearly full. The beans
     * for pauses are missing too, since a pause frees nothing.
     */
    private static final Set<String> COLLECTORS = Set.of(
            "G1 Young Generation",
            "G1 Old Generation",
            "ZGC Cycles",
            "ZGC Major Cycles",
            "Shenandoah Cycles",
            "PS MarkSweep",
            "MarkSweepCompact");

    /** The old generations that cannot grow to the whole heap. Once they are full, each collection is a full one. */
    private static final Set<String> FIXED_OLD_GENERATIONS = Set.of("PS Old Gen", "Tenured Gen");

    private List<GarbageCollectorMXBean> collectors = List.of();
    private List<MemoryPoolMXBean> pools = List.of();
    private boolean isOldGeneration;
    private long maxBytes;
    private long collections;
    private long leastUsedBytes;

    /**
     * Returns nothing if the JVM cannot be asked yet.
     *
     * @throws UnsupportedOperationException if the JVM has none of the known collectors
     */
    @Override
    public Optional<HeapUsage> get() {
        if (collectors.isEmpty()) {
            if (DescriptorCheck.areExhausted()) {
                return Optional.empty();
            }
            JvmFaultCheck.requireJdkManagement();
            findBeans();
        }
        long count = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            count += collector.getCollectionCount();
        }
        if (count != collections) {
            leastUsedBytes = usedAfterLastCollection();
            collections = count;
        }
        // A concurrent collection also leaves what was allocated while it ran, and other collections may have freed more since.
        leastUsedBytes = Math.min(leastUsedBytes, usedNow());
        return Optional.of(new HeapUsage(collections, leastUsedBytes, maxBytes, isOldGeneration));
    }

    private void findBeans() {
        List<GarbageCollectorMXBean> known = new ArrayList<>();
        for (var bean : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (COLLECTORS.contains(bean.getName()) && bean instanceof GarbageCollectorMXBean collector) {
                known.add(collector);
            }
        }
        if (known.isEmpty()) {
            throw new UnsupportedOperationException("collector");
        }
        pools = new ArrayList<>();
        maxBytes = Runtime.getRuntime().maxMemory();
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (FIXED_OLD_GENERATIONS.contains(pool.getName())) {
                pools = List.of(pool);
                maxBytes = pool.getUsage().getMax();
                isOldGeneration = true;
                break;
            } else if (pool.getType() == MemoryType.HEAP) {
                pools.add(pool);
            }
        }
        collectors = known;
    }

    private long usedAfterLastCollection() {
        if (isOldGeneration) {
            // The first full collection may come when the JVM thrashes, and then has no time to load the many classes of a GcInfo.
            return pools.get(0).getCollectionUsage().getUsed();
        }
        GcInfo last = null;
        for (GarbageCollectorMXBean collector : collectors) {
            GcInfo info = collector.getLastGcInfo();
            if (info != null && (last == null || info.getEndTime() >= last.getEndTime())) {
                last = info;
            }
        }
        Map<String, MemoryUsage> after = last == null ? Map.of() : last.getMemoryUsageAfterGc();
        long used = 0;
        for (MemoryPoolMXBean pool : pools) {
            MemoryUsage usage = after.get(pool.getName());
            used += usage == null ? 0 : usage.getUsed();
        }
        return used;
    }

    private long usedNow() {
        Runtime runtime = Runtime.getRuntime();
        return isOldGeneration ? pools.get(0).getUsage().getUsed() : runtime.totalMemory() - runtime.freeMemory();
    }
}
