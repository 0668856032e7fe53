package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.context.JobPrecedence.Activity;
import dev.outrigger.backup.internal.context.JobStoppedException.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Gives restores priority over test restores on this node. A test restore stops and removes its files as soon as a restore is requested or downloads
 * a table. Safe for use by many threads.
 */
public final class TestRestorePreemption {

    /** Removing a large table takes some seconds. A host that is opening one can take longer, and cannot be interrupted. */
    private static final long MAX_WAIT_NANOS = Duration.ofSeconds(30).toNanos();

    private final List<StoreWaitTracker> restores = new ArrayList<>(); // guarded by this
    private final List<StoreWaitTracker> lackingSpace = new ArrayList<>(); // guarded by this
    private int testRestores; // guarded by this

    public synchronized void restoreBegins() {
        restores.add(StoreWaitTracker.current());
    }

    /** Called by the thread that has begun the restore. */
    public synchronized void restoreEnds() {
        restores.remove(StoreWaitTracker.current());
        notifyAll();
    }

    /**
     * Lets a restore that lacks space wait for those that it has overtaken. They may free space when they replace their tables.
     *
     * @param shortage for the log of the job
     * @throws JobStoppedException if the job must stop
     */
    public void awaitOtherRestores(JobControl job, String shortage) {
        StoreWaitTracker own = job.storeWaits();
        synchronized (this) {
            lackingSpace.add(own);
        }
        try {
            while (!allLackSpace() && !Thread.currentThread().isInterrupted()) {
                job.log("waits for another restore, which may free space. " + shortage);
                own.releaseSlot();
                own.await(job, this::allLackSpace);
                job.awaitSlot();
            }
        } finally {
            synchronized (this) {
                lackingSpace.remove(own);
            }
        }
    }

    private synchronized boolean allLackSpace() {
        return restores.stream()
                .map(restore -> lackingSpace.contains(restore) ? Activity.WAITS_FOR_SPACE : restore.activity())
                .noneMatch(JobPrecedence.RESTORE_WITHOUT_SPACE_TO_RESTORE::yieldsWhile);
    }

    /** Records that a test restore can have files on this node. */
    public synchronized void testRestoreBegins() {
        testRestores++;
    }

    /** Records that the files of a test restore are removed. */
    public synchronized void testRestoreEnds() {
        testRestores--;
        notifyAll();
    }

    /** Tells whether a test restore can have files on this node. */
    public synchronized boolean isTestRestoreRunning() {
        return testRestores > 0;
    }

    /** Stops a test restore that lacks space while a waiting restore or another test restore has files on this node. */
    public synchronized void throwIfSpaceIsShared() {
        if (yieldsToTestRestores(JobPrecedence.TEST_RESTORE_WITHOUT_SPACE_TO_TEST_RESTORE, testRestores - 1)
                || yieldsToRestores(JobPrecedence.TEST_RESTORE_WITHOUT_SPACE_TO_RESTORE)) {
            throw new JobStoppedException(Reason.RESTORING);
        }
    }

    /** Stops a test restore if a restore needs the node. */
    public synchronized void throwIfRestoring() {
        if (!isFree()) {
            throw new JobStoppedException(Reason.RESTORING);
        }
    }

    /** Lets the requests of a test restore wait for their store only while no restore needs the node, until the result is closed. */
    public Retries.Condition giveWay(JobControl testRestore) {
        return testRestore.retries().onlyWhile(Duration.ZERO, this::isFree);
    }

    private boolean isFree() {
        return !yieldsToRestores(JobPrecedence.TEST_RESTORE_TO_RESTORE);
    }

    private synchronized boolean yieldsToRestores(JobPrecedence rule) {
        return restores.stream().map(StoreWaitTracker::activity).anyMatch(rule::yieldsWhile);
    }

    /** A test restore counts as working for as long as it can have files. */
    private static boolean yieldsToTestRestores(JobPrecedence rule, int others) {
        return others > 0 && rule.yieldsWhile(Activity.WORKING);
    }

    /** Waits until stopped test restores have removed their files, or have taken too long for that. */
    synchronized void awaitTestRestores() throws InterruptedException {
        long end = System.nanoTime() + MAX_WAIT_NANOS;
        long left = MAX_WAIT_NANOS;
        while (!restores.isEmpty()
                && yieldsToTestRestores(JobPrecedence.RESTORE_WITHOUT_SPACE_TO_TEST_RESTORE, testRestores)
                && left > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
            left = end - System.nanoTime();
        }
    }
}
