package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.disk.IoAction;
import dev.outrigger.backup.internal.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Sends requests that need not wait for each other, on threads that end with the call. They may reach the store in any order. After a
 * failure, no further request is begun, and the call throws when the open ones have ended.
 *
 * <p>Each call has threads of its own. So the work for one of many items must not send many requests through another call. Immutable.
 */
public final class ParallelRequests {

    private final int limit;

    private ParallelRequests(int limit) {
        this.limit = limit;
    }

    /** Asks the store about one item. */
    @FunctionalInterface
    public interface Query<T, R> {
        R ask(T item) throws IOException;
    }

    /** Sends the requests for one item. */
    @FunctionalInterface
    public interface Action<T> {
        void run(T item) throws IOException;
    }

    static ParallelRequests of(ObjectStore store) {
        return new ParallelRequests(store.parallelRequests());
    }

    /** Returns how many requests are open at most. */
    public int limit() {
        return limit;
    }

    /** Returns a copy with a lower limit, for requests whose responses may need much memory. */
    public ParallelRequests atMost(long requests) {
        return new ParallelRequests((int) Math.max(1, Math.min(limit, requests)));
    }

    /** Returns the answers in the order of the items. */
    public <T, R> List<R> map(Collection<? extends T> items, Query<T, R> query) throws IOException {
        List<Callable<R>> work = new ArrayList<>();
        for (T item : items) {
            work.add(() -> query.ask(item));
        }
        return new ParallelCalls("lookup", limit > 1 && work.size() > 1 ? limit : 0).runIo(work);
    }

    public <T> void forEach(Collection<? extends T> items, Action<T> action) throws IOException {
        map(items, (T item) -> {
            action.run(item);
            return true;
        });
    }

    /** Runs a few steps of different kinds. */
    public void all(IoAction... steps) throws IOException {
        forEach(List.of(steps), IoAction::run);
    }
}
