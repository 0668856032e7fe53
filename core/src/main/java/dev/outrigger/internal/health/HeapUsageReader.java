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
import org.jspecify.annotations.Nullable;

/** Reads the {@link HeapUsage} of this JVM, and knows how the collectors differ. For one thread at a time. */
class HeapUsageReader implements Supplier<Optional<HeapUsage>> {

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

    /** A collection that frees less of the heap was in vain. G1's young generation has at least this share while there is room for it. */
    private static final double LEAST_GAIN = 0.05;

    private List<GarbageCollectorMXBean> collectors = List.of();
    private long[] counts = new long[0];
    private List<MemoryPoolMXBean> pools = List.of();
    private boolean isG1;
    private boolean isOldGeneration;
    private long maxBytes;
    private long collections;
    private long leastUsedBytes;
    private long usableBytes;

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
        // The first counts cover the whole life of the JVM, and say nothing about the present.
        boolean forced = isG1 && collections > 0;
        for (int i = 0; i < counts.length; i++) {
            long own = collectors.get(i).getCollectionCount();
            // Failed allocations cause series of young and full collections. A histogram or System.gc() causes one.
            forced &= own - counts[i] >= 2;
            counts[i] = own;
            count += own;
        }
        if (count != collections) {
            if (isOldGeneration) {
                // The first full collection may come when the JVM thrashes, and then has no time to load the many
                // classes of a GcInfo.
                readPools();
            } else {
                try {
                    readLastCollections(forced);
                } catch (LinkageError e) {
                    readPools(); // A class of GcInfo whose initialization has lacked memory stays broken.
                }
            }
            collections = count;
        }
        // A concurrent collection also leaves what was allocated while it ran, and other collections may have freed
        // more since.
        leastUsedBytes = Math.min(leastUsedBytes, usedNow());
        HeapUsage.Part part = isOldGeneration
                ? HeapUsage.Part.OLD_GENERATION
                : usableBytes < maxBytes ? HeapUsage.Part.USABLE : HeapUsage.Part.WHOLE_HEAP;
        return Optional.of(new HeapUsage(collections, leastUsedBytes, usableBytes, part));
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
        isG1 = known.get(0).getName().startsWith("G1");
        usableBytes = maxBytes;
        counts = new long[known.size()];
        collectors = known;
    }

    /** Reads what each pool had after its last collection. That needs little memory, but shows no gaps, and lags behind with G1. */
    private void readPools() {
        long used = 0;
        for (MemoryPoolMXBean pool : pools) {
            MemoryUsage usage = pool.getCollectionUsage();
            used += usage == null ? 0 : usage.getUsed();
        }
        leastUsedBytes = used;
        usableBytes = maxBytes;
    }

    /**
     * G1 counts the gap at the end of a region as free, so large objects can exhaust a heap that seems two thirds full. If
     * failed allocations have forced collections in vain, the heap holds no more than was in use before them. Shenandoah has such gaps too,
     * but its beans do not tell failed allocations from many.
     */
    private void readLastCollections(boolean forced) {
        GcInfo last = null;
        long mostBefore = 0;
        boolean inVain = forced;
        for (GarbageCollectorMXBean collector : collectors) {
            GcInfo info = lastOf(collector);
            if (info != null && inVain) {
                long before = used(info.getMemoryUsageBeforeGc());
                mostBefore = Math.max(mostBefore, before);
                inVain = before - used(info.getMemoryUsageAfterGc()) < LEAST_GAIN * maxBytes;
            }
            if (info != null && (last == null || info.getEndTime() >= last.getEndTime())) {
                last = info;
            }
        }
        leastUsedBytes = last == null ? 0 : used(last.getMemoryUsageAfterGc());
        boolean hasGaps = inVain && leastUsedBytes > maxBytes / 2 && mostBefore < (1 - LEAST_GAIN) * maxBytes;
        usableBytes = hasGaps ? mostBefore : maxBytes;
    }

    @Nullable
    GcInfo lastOf(GarbageCollectorMXBean collector) {
        return collector.getLastGcInfo();
    }

    private long used(Map<String, MemoryUsage> usages) {
        long used = 0;
        for (MemoryPoolMXBean pool : pools) {
            MemoryUsage usage = usages.get(pool.getName());
            used += usage == null ? 0 : usage.getUsed();
        }
        return used;
    }

    private long usedNow() {
        Runtime runtime = Runtime.getRuntime();
        return isOldGeneration ? pools.get(0).getUsage().getUsed() : runtime.totalMemory() - runtime.freeMemory();
    }
}
