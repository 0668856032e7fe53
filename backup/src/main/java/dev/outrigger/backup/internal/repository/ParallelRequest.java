package dev.outrigger.backup.internal.repository;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.disk.IoAction;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A step of {@link ParallelRequests#all} that has a result. */
public final class ParallelRequest<T> implements IoAction {

    private final StoreWaitTracker.Call<T, IOException> request;
    private volatile @Nullable T value;

    public ParallelRequest(StoreWaitTracker.Call<T, IOException> request) {
        this.request = request;
    }

    @Override
    public void run() throws IOException {
        value = request.run();
    }

    /** Returns the result, after the step has run. */
    public T get() {
        return requireNonNull(value);
    }
}
