package dev.outrigger.backup.internal.repository;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.base.disk.IoAction;
import dev.outrigger.backup.internal.repository.context.StoreWatch;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A step of {@link ParallelRequests#all} that has a result. */
public final class Answer<T> implements IoAction {

    private final StoreWatch.Call<T, IOException> request;
    private volatile @Nullable T value;

    public Answer(StoreWatch.Call<T, IOException> request) {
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
