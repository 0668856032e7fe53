package dev.outrigger.internal.admin;

import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The threads of the process at one moment. Deadlocked threads come first. Immutable.
 *
 * @param threads never virtual ones
 */
record ThreadSnapshot(List<Entry> threads) {

    /**
     * One thread.
     *
     * @param state the state in lower case
     * @param daemon whether the thread is a daemon
     * @param deadlocked whether the thread is part of a deadlock
     * @param lock the object that the thread waits for
     * @param lockOwner the id of the thread that owns this object
     * @param stack the stack, innermost call first
     */
    record Entry(
            long id,
            String name,
            String state,
            boolean daemon,
            boolean deadlocked,
            Optional<String> lock,
            OptionalLong lockOwner,
            List<String> stack) {

        Entry withStack(List<String> newStack) {
            return new Entry(id, name, state, daemon, deadlocked, lock, lockOwner, newStack);
        }
    }

    /** Reads all threads, and sorts them by name. This pauses the process for a moment. */
    static ThreadSnapshot take() {
        ThreadMXBean bean = ManagementFactory.getThreadMXBean();
        Set<Long> deadlocked = deadlocked(bean);
        List<Entry> entries = new ArrayList<>();
        for (ThreadInfo info : bean.dumpAllThreads(false, false)) {
            entries.add(entry(info, deadlocked.contains(info.getThreadId())));
        }
        entries.sort(Comparator.comparing(Entry::deadlocked)
                .reversed()
                .thenComparing(Entry::name)
                .thenComparingLong(Entry::id));
        return new ThreadSnapshot(List.copyOf(entries));
    }

    static Set<Long> deadlocked(ThreadMXBean bean) {
        long[] ids = bean.isSynchronizerUsageSupported()
                ? bean.findDeadlockedThreads()
                : bean.findMonitorDeadlockedThreads();
        return ids == null ? Set.of() : LongStream.of(ids).boxed().collect(Collectors.toUnmodifiableSet());
    }

    static Entry entry(ThreadInfo info, boolean deadlocked) {
        return new Entry(
                info.getThreadId(),
                info.getThreadName(),
                info.getThreadState().name().toLowerCase(Locale.ROOT),
                info.isDaemon(),
                deadlocked,
                Optional.ofNullable(info.getLockInfo()).map(LockInfo::toString),
                info.getLockOwnerId() < 0 ? OptionalLong.empty() : OptionalLong.of(info.getLockOwnerId()),
                Arrays.stream(info.getStackTrace())
                        .map(StackTraceElement::toString)
                        .toList());
    }

    /** Returns the ids of the deadlocked threads. */
    List<Long> deadlockedIds() {
        return threads.stream().filter(Entry::deadlocked).map(Entry::id).toList();
    }
}
