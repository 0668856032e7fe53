package dev.outrigger.backup.internal.context;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Tells the library's own source when the job that calls it must stop. Jobs are never interrupted, and the interface of a source has no
 * parameter for that. A thread-local variable also passes through a source that the host has wrapped. It is set only during the call.
 */
public final class CurrentJobStopSignal {

    private static final ThreadLocal<@Nullable JobControl> CONTROL = new ThreadLocal<>();

    private CurrentJobStopSignal() {}

    /** Calls the source on behalf of a job. */
    public static <T> T call(JobControl control, Callable<T> source) throws Exception {
        CONTROL.set(control);
        try {
            return source.call();
        } finally {
            CONTROL.remove();
        }
    }

    /** Throws {@link JobStoppedException} if this thread works for a job that must stop. */
    public static void throwIfStopped() {
        JobControl control = CONTROL.get();
        if (control == null) {
            CONTROL.remove(); // get() has created an entry.
        } else {
            control.throwIfStopped();
        }
    }
}
