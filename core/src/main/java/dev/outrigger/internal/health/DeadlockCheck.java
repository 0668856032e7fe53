package dev.outrigger.internal.health;

import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.runtime.Log;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds platform threads that wait for each other's locks. Its reading is their number.
 *
 * <p>A search pauses the process, so only few calls make one. It also finds cycles that pass, because a thread waits with a timeout. A cycle
 * therefore counts only if a later call finds each of its threads in the very same wait. That needs no pause.
 */
public final class DeadlockCheck extends JvmFaultCheck {

    public static final Duration SEARCH_INTERVAL = Duration.ofSeconds(45);
    public static final Duration CONFIRMATION_DELAY = Duration.ofSeconds(5);

    /** The detail that lists the threads. */
    public static final String THREADS_DETAIL = "deadlocked_threads";

    static final int MAX_LISTED_THREADS = 20;
    static final int MAX_FRAMES = 64;

    /** The frames of all listed threads. With their other fields, they stay below the limit of the details. */
    private static final int MAX_FRAMES_IN_ALL = 800;

    private static final Log LOG = Log.of("outrigger.health");

    private final LongSupplier nanoTime;

    /** The threads in cycles, by id. Guarded by this, as are the next fields. */
    private Map<Long, Wait> waits = Map.of();

    private @Nullable ThreadMXBean bean;
    private long searchedAt;
    private Set<Long> deadlocked = Set.of();
    private HealthResult result = HealthResult.healthy();
    private volatile Duration interval = CONFIRMATION_DELAY;

    /** One wait of a thread. The JVM counts each new one, so a thread with the same count has not run in between. */
    private record Wait(long owner, long count, long seenAt) {

        static Wait of(ThreadInfo thread, long now) {
            return new Wait(thread.getLockOwnerId(), thread.getBlockedCount() + thread.getWaitedCount(), now);
        }

        boolean continues(Wait earlier) {
            return owner == earlier.owner && count == earlier.count;
        }
    }

    public DeadlockCheck(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    @Override
    public Duration interval() {
        return interval;
    }

    @Override
    HealthResult examine() {
        if (bean == null && DescriptorCheck.areExhausted()) {
            return result;
        }
        long now = nanoTime.getAsLong();
        ThreadMXBean threads = bean == null ? ManagementFactory.getThreadMXBean() : bean;
        if (bean == null || hasPassed(SEARCH_INTERVAL, searchedAt, now)) {
            follow(threads, search(threads), now);
            searchedAt = now;
            bean = threads;
        } else if (!waits.isEmpty()) {
            follow(threads, toArray(waits.keySet()), now);
        }
        Set<Long> confirmed = confirmed(now);
        if (!confirmed.equals(deadlocked)) {
            result = confirmed.isEmpty() ? HealthResult.healthy() : describe(threads, confirmed);
            deadlocked = confirmed;
        }
        setReading(deadlocked.size());
        interval = waits.isEmpty() ? SEARCH_INTERVAL.minusNanos(now - searchedAt) : CONFIRMATION_DELAY;
        return result;
    }

    private static long[] search(ThreadMXBean threads) {
        long[] ids = threads.isSynchronizerUsageSupported()
                ? threads.findDeadlockedThreads()
                : threads.findMonitorDeadlockedThreads();
        return ids == null ? new long[0] : ids;
    }

    /** Replaces the known waits by the present ones of these threads. A wait that continues keeps its age. */
    private void follow(ThreadMXBean threads, long[] ids, long now) {
        Map<Long, Wait> present = new LinkedHashMap<>();
        for (ThreadInfo thread : threads.getThreadInfo(ids)) {
            if (thread != null) {
                Wait wait = Wait.of(thread, now);
                Wait earlier = waits.get(thread.getThreadId());
                present.put(thread.getThreadId(), earlier != null && wait.continues(earlier) ? earlier : wait);
            }
        }
        keepCycles(present);
        waits = present;
    }

    private Set<Long> confirmed(long now) {
        Map<Long, Wait> old = new LinkedHashMap<>(waits);
        old.values().removeIf(wait -> !hasPassed(CONFIRMATION_DELAY, wait.seenAt(), now));
        keepCycles(old);
        return old.keySet();
    }

    /** Removes the threads for which none of the others waits, until only cycles are left. The JVM also reports some of their victims. */
    private static void keepCycles(Map<Long, Wait> waits) {
        Set<Long> owners = new HashSet<>();
        do {
            owners.clear();
            waits.values().forEach(wait -> owners.add(wait.owner()));
        } while (waits.keySet().retainAll(owners));
    }

    private static HealthResult describe(ThreadMXBean threads, Set<Long> ids) {
        int listed = Math.min(ids.size(), MAX_LISTED_THREADS);
        int frames = Math.min(MAX_FRAMES, MAX_FRAMES_IN_ALL / listed);
        List<String> names = new ArrayList<>();
        List<Map<String, @Nullable Object>> details = new ArrayList<>();
        for (ThreadInfo thread : threads.getThreadInfo(Arrays.copyOf(toArray(ids), listed), frames)) {
            if (thread != null) {
                names.add("'" + thread.getThreadName() + "'");
                details.add(describe(thread));
                log(thread);
            }
        }
        String others = listed < ids.size() ? " and " + (ids.size() - listed) + " more" : "";
        return HealthResult.unhealthy(
                        ids.size() + " threads are deadlocked: " + String.join(", ", names) + others + ".")
                .withDetail(THREADS_DETAIL, details)
                .withAction(BuiltInProblem.DEADLOCK.action());
    }

    private static Map<String, @Nullable Object> describe(ThreadInfo thread) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("id", thread.getThreadId());
        fields.put("name", thread.getThreadName());
        fields.put("lock", thread.getLockName());
        fields.put("lock_owner", thread.getLockOwnerId());
        fields.put("lock_owner_name", thread.getLockOwnerName());
        fields.put("stack", thread.getStackTrace());
        return fields;
    }

    /** Not every operator may see the stacks in the result, and a restart destroys them. */
    private static void log(ThreadInfo thread) {
        Exception where = new Exception("The thread waits here for " + thread.getLockName());
        where.setStackTrace(thread.getStackTrace());
        LOG.warn(
                "The thread '{}' is in a deadlock with '{}'.",
                thread.getThreadName(),
                thread.getLockOwnerName(),
                where);
    }

    private static long[] toArray(Set<Long> ids) {
        return ids.stream().mapToLong(Long::longValue).sorted().toArray();
    }
}
