package dev.outrigger.internal.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.internal.admin.ThreadSnapshot.Entry;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.json.JsonWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads as many threads as fit into a number of bytes of JSON, beginning with those that most likely explain a hang: deadlocked ones, the
 * owners of locks that others wait for, those others, and running ones.
 *
 * <p>All stacks of 2,000 threads would take tens of MiB of a heap that may be full. So the stacks are read in batches, and only while
 * there is room for them. They are therefore not all from the same instant, which does not matter for threads that hang.
 *
 * <p>An instance is for one use by one thread.
 */
final class SuspectThreads {

    /** The frames that are kept of a thread that is deadlocked or owns a wanted lock. */
    static final int CULPRIT_FRAMES = 128;

    static final int OTHER_FRAMES = 32;

    /** Ends a stack that is not whole. */
    static final String CUT = "...";

    /** A batch has one thread for each so many bytes of the limit. Larger batches need fewer pauses, and more heap. */
    private static final int BYTES_PER_BATCH_THREAD = 4096;

    private static final int MAX_TEXT_CHARS = 512;

    /** About the size of a thread that waits for a lock, without its stack. */
    private static final int BARE_THREAD_BYTES = 256;

    private final ThreadMXBean bean = ManagementFactory.getThreadMXBean();
    private final Set<Long> deadlocked = ThreadSnapshot.deadlocked(bean);
    private final Set<Long> owners = new HashSet<>();
    private final Map<List<String>, Long> firstWithStack = new HashMap<>();
    private final List<Entry> kept = new ArrayList<>();
    private int bytesLeft;
    private int stackBytesLeft;
    private int ended;

    /** What decides the place of a thread. It takes a small part of the heap that a {@link ThreadInfo} does. */
    private record Candidate(long id, String name, boolean waits, boolean runs) {}

    /** @param omitted how many threads have found no room */
    record Result(ThreadSnapshot snapshot, int omitted) {

        static final Result NONE = new Result(new ThreadSnapshot(List.of()), 0);
    }

    private SuspectThreads(int maxBytes) {
        this.bytesLeft = maxBytes;
    }

    /** @throws SecurityException if a security manager forbids it */
    static Result read(int maxBytes) {
        return new SuspectThreads(maxBytes).read();
    }

    private Result read() {
        int batch = Math.max(1, bytesLeft / BYTES_PER_BATCH_THREAD);
        List<Candidate> all = candidates(batch);
        all.sort(Comparator.comparingInt(this::rank)
                .thenComparing(Candidate::name)
                .thenComparingLong(Candidate::id));
        // Stacks leave room to name every thread, but get at least half.
        stackBytesLeft = (int) Math.max(bytesLeft / 2, bytesLeft - (long) all.size() * BARE_THREAD_BYTES);
        for (int i = 0; i < all.size() && bytesLeft > 0; i += batch) {
            addBatch(all.stream().skip(i).limit(batch).mapToLong(Candidate::id).toArray());
        }
        return new Result(new ThreadSnapshot(List.copyOf(kept)), all.size() - kept.size() - ended);
    }

    /** Also finds the owners. Without stacks, this does not pause the process. */
    private List<Candidate> candidates(int batch) {
        long[] ids = bean.getAllThreadIds();
        List<Candidate> all = new ArrayList<>();
        for (int i = 0; i < ids.length; i += batch) {
            for (ThreadInfo thread : bean.getThreadInfo(Arrays.copyOfRange(ids, i, Math.min(ids.length, i + batch)))) {
                if (thread != null) {
                    Thread.State state = thread.getThreadState();
                    boolean waits = thread.getLockOwnerId() >= 0 || state == Thread.State.BLOCKED;
                    all.add(new Candidate(
                            thread.getThreadId(), thread.getThreadName(), waits, state == Thread.State.RUNNABLE));
                    owners.add(thread.getLockOwnerId());
                }
            }
        }
        return all;
    }

    private int rank(Candidate thread) {
        boolean isOwner = owners.contains(thread.id);
        if (deadlocked.contains(thread.id)) {
            return isOwner ? 0 : 1; // The JVM also reports some threads that only wait for a member of the cycle.
        }
        if (isOwner) {
            return thread.waits ? 3 : 2; // The end of a chain comes first.
        }
        if (thread.waits) {
            return 4;
        }
        return thread.runs ? 5 : 6;
    }

    private void addBatch(long[] ids) {
        // One more frame tells whether a stack is whole. Culprits come first, so the first thread needs the most.
        for (ThreadInfo thread : bean.getThreadInfo(ids, stackBytesLeft > 0 ? maxFrames(ids[0]) + 1 : 0)) {
            if (thread == null) {
                ended++;
            } else {
                Entry entry = entry(thread);
                add(entry.withStack(stackBytesLeft > 0 ? shorten(entry, maxFrames(entry.id())) : List.of(CUT)));
            }
        }
    }

    private int maxFrames(long id) {
        return owners.contains(id) || deadlocked.contains(id) ? CULPRIT_FRAMES : OTHER_FRAMES;
    }

    private Entry entry(ThreadInfo thread) {
        Entry whole = ThreadSnapshot.entry(thread, deadlocked.contains(thread.getThreadId()));
        return new Entry(
                whole.id(),
                Excerpt.of(whole.name(), MAX_TEXT_CHARS),
                whole.state(),
                whole.daemon(),
                whole.deadlocked(),
                whole.lock(),
                whole.lockOwner(),
                whole.stack());
    }

    private List<String> shorten(Entry thread, int maxFrames) {
        List<String> stack = innermost(thread.stack(), maxFrames);
        // The threads of a pool mostly stand at the same place.
        Long first = stack.isEmpty() ? null : firstWithStack.putIfAbsent(stack, thread.id());
        if (first != null && !owners.contains(thread.id())) {
            return List.of("the same place as #" + first);
        }
        for (int i = 0; i < stack.size(); i++) {
            stackBytesLeft -= stack.get(i).getBytes(UTF_8).length + "\"\",".length();
            if (stackBytesLeft <= 0) {
                return innermost(stack, i);
            }
        }
        return stack;
    }

    /** Returns the first frames of a stack, and marks it if there are more. */
    static List<String> innermost(List<String> stack, int maxFrames) {
        List<String> frames = new ArrayList<>();
        stack.stream().limit(maxFrames).forEach(frame -> frames.add(Excerpt.of(frame, MAX_TEXT_CHARS)));
        if (stack.size() > maxFrames) {
            frames.add(CUT);
        }
        return frames;
    }

    private void add(Entry thread) {
        bytesLeft -= JsonWriter.object(json -> ThreadsRoute.write(json, thread)).length + ",".length();
        if (bytesLeft >= 0) {
            kept.add(thread);
        }
    }
}
