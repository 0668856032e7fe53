package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.context.JobPrecedence.Activity;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Limits the disk space that the snapshots of all backups of a node hold together. A backup opens a snapshot only while all other backups
 * wait, and their snapshots leave room. So the host takes one snapshot at a time, and is asked for sizes only while a backup waits.
 *
 * <p>Safe for use by many threads. The host is never called under the lock of this object.
 *
 * <p>Backups that wait for their stores give up their snapshots if together they hold too much. A backup cannot do that
 * while one of its requests hangs.
 */
public final class SnapshotSpaceLimit {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Backups that wait for their stores may together hold the free space divided by this number. */
    static final int MAX_PART = 10;

    /** The size of a snapshot is unknown in advance. Another one fits if the others hold at most the free space divided by this number. */
    static final int FURTHER_PART = 2;

    /** A backup overlaps its tables only to save time, so it does so only while they hold at most the free space divided by this number. */
    static final int OVERLAP_PART = 100;

    /** The time between two measurements. Measuring a snapshot can mean looking at each of its files. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Callable<Long> usableBytes;
    private final Ticker ticker;

    /** The shares of the backups that have opened a snapshot, and have not left yet. Guarded by this. */
    private final Set<Share> shares = new LinkedHashSet<>();

    /** One measurement: how many snapshots were open, when, and whether they left room for another. */
    private record Look(int snapshots, long nanoTime, boolean hasRoom) {}

    public SnapshotSpaceLimit(Callable<Long> usableBytes, Ticker ticker) {
        this.usableBytes = usableBytes;
        this.ticker = ticker;
    }

    /** Returns the share of a backup that has the disk to itself. */
    public static Share unlimited() {
        return new SnapshotSpaceLimit(() -> Long.MAX_VALUE, () -> 0).newShare(() -> {});
    }

    /**
     * Returns the share of one backup.
     *
     * @param makeRoom closes the snapshots of backups that do not run; called if a further one does not fit
     */
    public Share newShare(Runnable makeRoom) {
        return new Share(makeRoom);
    }

    private synchronized List<Share> others(Share own) {
        return shares.stream().filter(share -> !share.equals(own)).toList();
    }

    private boolean fitsBeside(List<Share> holders) {
        try {
            return heldBy(holders) <= usableBytes.call() / FURTHER_PART;
        } catch (Exception e) { // The host or its file system fails.
            LOG.debug("The size of the open snapshots is unknown", e);
            return false;
        }
    }

    private static long heldBy(List<Share> holders) throws IOException {
        long bytes = 0;
        for (Share share : holders) {
            bytes += share.exclusiveBytes();
        }
        return bytes;
    }

    /** The open snapshots of one backup. Used by one thread at a time, but measured by any. */
    public final class Share {

        private final Runnable makeRoom;

        /** The open snapshots, each with the length of its files. Guarded by itself, so that none is closed while it is measured. */
        private final IdentityHashMap<TableSnapshot, Long> open = new IdentityHashMap<>();

        private volatile JobControl job = JobControl.NONE;
        private volatile boolean waitsForRoom;
        private volatile int count;

        private volatile boolean hasFailedToClose;

        /** The last measurement. It is reused for a while, since a backup can have thousands of tables. */
        private Look lastLook = new Look(0, 0, true);

        private Share(Runnable makeRoom) {
            this.makeRoom = makeRoom;
        }

        /** Begins an attempt. Its requests wait in place only while the snapshots keep to the limit, until the result is closed. */
        public Retries.Condition begin(TaskId id, JobControl control) {
            job = control;
            return control.retries().onlyWithin(INTERVAL, () -> mayWait(id, "stops waiting for its store", ""));
        }

        /**
         * Waits until the backup may open a snapshot.
         *
         * @throws JobStoppedException if the job must stop
         */
        public void awaitRoom() {
            // The host may block this snapshot until another is closed, so the job of that one must be able to go on.
            try {
                job.storeWaits().await(job, () -> {
                    job.storeWaits().releaseSlot(); // Each time, since a table that still runs takes it again.
                    return tryEnter();
                });
            } finally {
                waitsForRoom = false;
            }
        }

        /**
         * Tells whether the backup may open a further snapshot now, while it still writes others.
         *
         * @param bytes the length of their files
         */
        public boolean hasRoomBeside(long bytes) {
            List<Share> others = others(this);
            try {
                if (bytes > usableBytes.call() / OVERLAP_PART) {
                    return false;
                }
            } catch (Exception | LinkageError | AssertionError e) { // The host or its file system fails.
                LOG.debug("The free space is unknown", e);
                return false;
            }
            return others.stream().allMatch(Share::waits) && leaveRoom(others);
        }

        private boolean tryEnter() {
            List<Share> others = others(this);
            boolean fits = others.stream().allMatch(Share::waits) && leaveRoom(others);
            synchronized (SnapshotSpaceLimit.this) {
                waitsForRoom =
                        !(fits && others(this).equals(others) && others.stream().allMatch(Share::waits));
                if (!waitsForRoom) {
                    shares.add(this);
                }
                return !waitsForRoom;
            }
        }

        /** Tells whether other backups need not yield to this one. */
        private boolean waits() {
            return !JobPrecedence.NEW_SNAPSHOT_TO_OTHER_BACKUP.yieldsWhile(
                    waitsForRoom ? Activity.WAITS_FOR_SPACE : job.storeWaits().activity());
        }

        private boolean leaveRoom(List<Share> others) {
            // If all holders wait for room, none would ever close a snapshot.
            if (others.stream().allMatch(other -> other.count == 0 || (other.waitsForRoom && count > 0))) {
                return true;
            }
            int snapshots = others.stream().mapToInt(other -> other.count).sum();
            if (snapshots != lastLook.snapshots() || ticker.nanoTime() - lastLook.nanoTime() >= INTERVAL.toNanos()) {
                boolean hasRoom = fitsBeside(others);
                if (!hasRoom && lastLook.hasRoom()) {
                    job.log(
                            "the next snapshot may not fit on the disk, so it waits until other backups have released theirs");
                }
                lastLook = new Look(snapshots, ticker.nanoTime(), hasRoom);
            }
            if (!lastLook.hasRoom()) {
                makeRoom.run();
            }
            return lastLook.hasRoom();
        }

        /**
         * Counts an open snapshot.
         *
         * @param bytes the length of its files, which counts unless the snapshot reports its exclusive bytes
         */
        public void add(TableSnapshot snapshot, long bytes) {
            synchronized (open) {
                open.put(snapshot, bytes);
                count = open.size();
            }
        }

        /** Closes a snapshot. A failure is only a {@linkplain #closeWarning warning}, because the data that was read is correct. */
        public void close(TableSnapshot snapshot) {
            synchronized (open) {
                try {
                    snapshot.close();
                } catch (Exception e) {
                    LOG.warn("A snapshot could not be closed", e);
                    hasFailedToClose = true;
                } finally {
                    open.remove(snapshot);
                    count = open.size();
                }
            }
        }

        /** Warns of snapshots that the host has failed to close. They are no leftovers of a check, since nobody can tell when they are gone. */
        public Optional<String> closeWarning() {
            return hasFailedToClose
                    ? Optional.of("The application could not close a snapshot, so its files may still take space."
                            + " Repair the cause that the node's log names.")
                    : Optional.empty();
        }

        /** Called when all snapshots are closed. The backup may open others later. */
        public void leave() {
            synchronized (SnapshotSpaceLimit.this) {
                shares.remove(this);
            }
        }

        private long exclusiveBytes() throws IOException {
            synchronized (open) {
                long bytes = 0;
                for (Map.Entry<TableSnapshot, Long> snapshot : open.entrySet()) {
                    bytes += snapshot.getKey().exclusiveBytes().orElse(snapshot.getValue());
                }
                return bytes;
            }
        }

        /** Tells whether the job may keep its snapshots for its next attempt. */
        public boolean mayKeep(TaskId id) {
            return mayWait(id, "releases its snapshots while it waits", ". It writes the incomplete tables again");
        }

        private boolean mayWait(TaskId id, String reaction, String consequence) {
            try {
                long own = exclusiveBytes();
                long held = own == 0
                        ? 0
                        : own
                                + heldBy(others(this).stream()
                                        .filter(Share::waits)
                                        .toList());
                long usable = usableBytes.call();
                if (held <= usable / MAX_PART) {
                    return true;
                }
                LOG.warn(
                        "Backup job {} {}: the snapshots hold {} bytes, and {} are free{}",
                        id,
                        reaction,
                        held,
                        usable,
                        consequence);
            } catch (Exception | OutOfMemoryError e) { // The host or its file system fails.
                LOG.warn("Backup job {} {}, since the size of the snapshots is unknown", id, reaction, e);
            }
            return false;
        }
    }
}
