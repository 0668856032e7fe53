package dev.outrigger.backup.internal.store;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Records the requests to a {@link MemoryStore}, and answers them in rounds. A round ends when no thread of the library can go on without an
 * answer. So the number of rounds is the longest chain of requests that wait for each other. A busy machine can add a few rounds.
 */
public final class RequestRounds implements MemoryStore.Hook, AutoCloseable {

    /** A bucket gets one request for a small file, when it is committed. */
    private static final Set<Operation> LOCAL = EnumSet.of(Operation.CREATE, Operation.WRITE, Operation.ABORT);

    /** A thread that was just woken still looks as if it waited. */
    private static final int QUIET_LOOKS = 5;

    private static final Pattern SOCKET_WAIT = Pattern.compile("(?i)poll|kqueue|selector|uring|watch");

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final List<List<Request>> rounds = new CopyOnWriteArrayList<>();
    private final Thread answerer = new Thread(this::answerAll, "request-rounds");
    private final List<Request> open = new ArrayList<>(); // guarded by this
    private Semaphore answers = new Semaphore(0); // guarded by this
    private volatile boolean closed;

    /** One request. */
    public record Request(Operation operation, String name) {
        @Override
        public String toString() {
            return operation + " " + name;
        }
    }

    private RequestRounds() {}

    /** Records until it is closed. From now on, the store takes as many requests at once as a bucket does. */
    public static RequestRounds at(MemoryStore store) {
        RequestRounds recorder = new RequestRounds();
        store.allowParallelRequests(32);
        store.setHook(recorder);
        recorder.answerer.setDaemon(true);
        recorder.answerer.start();
        return recorder;
    }

    public List<Request> requests() {
        return rounds.stream().flatMap(List::stream).toList();
    }

    public List<List<Request>> rounds() {
        return List.copyOf(rounds);
    }

    @Override
    public void before(Operation operation, String name) {
        Semaphore answer;
        synchronized (this) {
            if (closed || LOCAL.contains(operation)) {
                return;
            }
            open.add(new Request(operation, name));
            answer = answers;
        }
        answer.acquireUninterruptibly();
    }

    private void answerAll() {
        List<String> before = List.of();
        int quiet = 0;
        while (!closed) {
            LockSupport.parkNanos(1_000_000);
            List<String> now = states();
            quiet = now.equals(before) && !now.contains("working") ? quiet + 1 : 0;
            before = now;
            if (quiet >= QUIET_LOOKS) {
                answer();
                quiet = 0;
            }
        }
    }

    private List<String> states() {
        return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds(), 1))
                .filter(Objects::nonNull)
                .filter(thread -> thread.getThreadName().startsWith("outrigger-") && !waitsForSockets(thread))
                .map(thread -> thread.getThreadState() == Thread.State.RUNNABLE ? "working" : thread.getThreadName())
                .toList();
    }

    private static boolean waitsForSockets(ThreadInfo thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> SOCKET_WAIT.matcher(frame.getClassName()).find());
    }

    private synchronized void answer() {
        if (!open.isEmpty()) {
            rounds.add(List.copyOf(open));
            answers.release(open.size());
            answers = new Semaphore(0);
            open.clear();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        answer();
    }

    @Override
    public String toString() {
        return rounds.stream().map(List::toString).collect(Collectors.joining("\n"));
    }
}
