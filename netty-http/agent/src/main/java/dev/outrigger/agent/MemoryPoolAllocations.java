package dev.outrigger.agent;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.HashMap;
import java.util.Map;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * Adds up by how much each memory pool has grown, at each garbage collection. The collector of client_java for this series would start a thread
 * for exemplars, which no setting of its builder prevents, and look for the host's tracer.
 */
final class MemoryPoolAllocations implements Collector {

    /** Both by pool, and guarded by this. */
    private final Map<String, Long> allocatedBytes = new HashMap<>();

    private final Map<String, Long> lastUsedBytes = new HashMap<>();

    /** Returns an instance that the JVM tells of each collection. Needs the module {@code jdk.management}. */
    static MemoryPoolAllocations listening() {
        MemoryPoolAllocations allocations = new MemoryPoolAllocations();
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener((event, unused) -> allocations.handle(event), null, null);
            }
        }
        return allocations;
    }

    private void handle(Notification event) {
        if (event.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
            GcInfo collection = GarbageCollectionNotificationInfo.from((CompositeData) event.getUserData())
                    .getGcInfo();
            collection.getMemoryUsageBeforeGc().forEach(this::observe);
            collection.getMemoryUsageAfterGc().forEach(this::observe);
        }
    }

    /** A pool can also grow during a collection, which moves objects to it. */
    synchronized void observe(String pool, MemoryUsage usage) {
        long growth = usage.getUsed() - lastUsedBytes.getOrDefault(pool, 0L);
        lastUsedBytes.put(pool, usage.getUsed());
        if (growth > 0) {
            allocatedBytes.merge(pool, growth, Long::sum);
        }
    }

    @Override
    public synchronized CounterSnapshot collect() {
        CounterSnapshot.Builder counter = CounterSnapshot.builder()
                .name("jvm_memory_pool_allocated_bytes")
                .help("Bytes by which a memory pool has grown. Changes only after a garbage collection.");
        allocatedBytes.forEach((pool, bytes) -> counter.dataPoint(CounterDataPointSnapshot.builder()
                .labels(Labels.of("pool", pool))
                .value((double) bytes)
                .build()));
        return counter.build();
    }
}
