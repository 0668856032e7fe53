package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.health.HostCalls;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.Lock;

/**
 * Work under the host's write lock that may have to close a table. Before a table is closed, the running checks and scrapes must end. But they
 * may need that lock, and all writes would wait as long as they do. So if a call is running, the section gives the lock back, waits
 * while no further call can begin, and starts over.
 *
 * <p>The whole section is recorded as a pause of the host. Used by one thread, once.
 */
final class LockedSection {

    /** A second attempt finds running calls only if it has waited long for the lock, or has closed many tables. */
    private static final int MAX_ATTEMPTS = 3;

    private final Optional<Lock> lock;
    private final TableActions actions;
    private final boolean hasSeveralTables;
    private final HostPauseRecorder job = HostPauseRecorder.current();

    /** Keeps calls from beginning during one close. */
    private Optional<HostCalls.Pause> pause = Optional.empty();

    /** Keeps calls from beginning after a wait. It lapses by itself if the attempt takes long. */
    private Optional<HostCalls.Pause> sinceWait = Optional.empty();

    private int attempts;
    private boolean hasClosedInAttempt;

    /** @param lock empty if the host has none */
    LockedSection(Optional<Lock> lock, TableActions actions, boolean hasSeveralTables) {
        this.lock = lock;
        this.actions = actions;
        this.hasSeveralTables = hasSeveralTables;
    }

    /** Work that can be done again from its start, unless it has caught a {@link Restart}. */
    @FunctionalInterface
    interface Work<T> {

        T run(LockedSection section) throws Exception;
    }

    /** Leaves the lock. The work must let it pass. */
    static final class Restart extends RuntimeException {

        private static final long serialVersionUID = 1;

        private Restart() {
            super(null, null, false, false);
        }
    }

    <T> T run(Work<T> work) throws Exception {
        try {
            return job.during(() -> repeat(work));
        } finally {
            pause.ifPresent(HostCalls.Pause::end);
            sinceWait.ifPresent(HostCalls.Pause::end);
        }
    }

    private <T> T repeat(Work<T> work) throws Exception {
        while (true) {
            attempts++;
            hasClosedInAttempt = false;
            lock.ifPresent(Lock::lock);
            try {
                return work.run(this);
            } catch (Restart e) {
                // The wait follows below, without the lock.
            } finally {
                lock.ifPresent(Lock::unlock);
            }
            sinceWait.ifPresent(HostCalls.Pause::end);
            sinceWait = pause;
            pause = Optional.empty();
            sinceWait.orElseThrow().calls().awaitRunning(System.nanoTime());
        }
    }

    /**
     * Returns when no call of the host is running, and none can begin. The caller then closes the table, and calls {@link #afterClose}.
     *
     * @throws Restart if that needs a wait, and this thread holds the host's lock
     * @throws JobStoppedException if the node has stopped, so that the table could not be opened again
     */
    void beforeClose(TableName table) throws IOException, InterruptedException {
        if (actions.mayBeOpen(table)) {
            endCalls();
        }
        TableActions.requireRunningNode();
    }

    private void endCalls() throws InterruptedException {
        HostCalls.Pause next = job.pauseCalls(HostCalls.Scope.TABLE);
        pause.ifPresent(HostCalls.Pause::end);
        pause = Optional.of(next);
        HostCalls calls = next.calls();
        if (lock.isEmpty()) {
            calls.awaitRunning(System.nanoTime());
            return;
        }
        // A call that has begun since an earlier table was closed may just wait for this lock. That is not worth
        // closing them again.
        if (hasClosedInAttempt ? calls.areRunningUnblocked() : calls.areRunning()) {
            if (attempts < MAX_ATTEMPTS) {
                throw new Restart();
            }
            calls.giveUpWaiting();
        }
    }

    /** Lets calls begin again. Not at once in a repeated attempt with several tables, since the same calls would make it start over again. */
    void afterClose() {
        hasClosedInAttempt = true;
        pause.ifPresent(HostCalls.Pause::end);
        if (!hasSeveralTables) {
            sinceWait.ifPresent(HostCalls.Pause::end);
        }
    }
}
