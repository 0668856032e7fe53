package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.host.ReplacedTables;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.internal.text.Bounds;

/**
 * The node that tables are restored to, and the settings of restores.
 *
 * @param product the name of the product whose backups are accepted
 * @param target puts restored tables in place
 * @param testRestoreThrottle replaces {@code throttle} in a test restore
 * @param parallelShards how many shards are fetched at once; 1 or more
 * @param damageListener receives the damage that a restore finds
 * @param priority stops test restores while a restore runs
 * @param knownFiles the immutable files that the node's backups have read; a restore removes the entries of its table
 * @param setAside the replaced tables, which go when a job needs their room
 * @param leftovers all that this node cannot remove, also after backups
 */
public record RestoreContext(
        String product,
        RestoreTarget target,
        PlanStore plans,
        Throttle throttle,
        Throttle testRestoreThrottle,
        int parallelShards,
        DamageListener damageListener,
        TestRestorePreemption priority,
        KnownFiles knownFiles,
        SetAsideTables setAside,
        Leftovers leftovers) {

    /** @throws IllegalArgumentException if {@code parallelShards} is less than 1 */
    public RestoreContext {
        Bounds.requireAtLeast(1, "parallel shards", parallelShards);
    }

    /** Returns the settings of a test restore, which stops when a restore needs the node. */
    public RestoreContext forTestRestore() {
        Throttle stopping = bytes -> {
            priority.throwIfRestoring();
            return testRestoreThrottle.delay(bytes);
        };
        return new RestoreContext(
                product,
                target,
                plans,
                stopping,
                stopping,
                parallelShards,
                damageListener,
                priority,
                knownFiles,
                setAside,
                leftovers);
    }

    /** Returns the free space. If that is less than the wanted bytes, adds what the removal of replaced tables would free. */
    public long obtainableBytes(long wanted) throws Exception {
        long usable = target.usableBytes();
        return usable < wanted ? usable + setAside.removableBytes() : usable;
    }

    /**
     * Removes replaced tables until the wanted bytes are free, unless that would not be enough. Returns the free space.
     *
     * @param job names the kind of job in the log
     */
    public long makeRoom(long wanted, String job) throws Exception {
        long usable = target.usableBytes();
        if (usable >= wanted || usable + setAside.removableBytes() < wanted) {
            return usable;
        }
        for (ReplacedTables directory : setAside.directories()) {
            if (usable < wanted) {
                directory.makeRoom(wanted - usable, job);
                usable = target.usableBytes();
            }
        }
        return usable;
    }

    /**
     * Checks that a restore could stage so many bytes. Removes nothing.
     *
     * @param largestTable how many of the needed bytes belong to the largest table
     * @throws RejectedRequestException with {@code NO_SPACE} if there is not enough space, even without the replaced tables
     * @throws Exception if the host cannot tell the free space
     */
    public void requireObtainableSpace(long needed, long largestTable) throws Exception {
        long usable = usableAfterTestRestores(needed);
        require(needed, largestTable, usable < needed ? obtainableBytes(needed) : usable);
    }

    /**
     * Checks that a restore can stage so many bytes of one table now.
     *
     * @param makesRoom whether replaced tables are removed for it
     * @throws RejectedRequestException with {@code NO_SPACE} if there is not enough space
     * @throws Exception if the host cannot tell the free space
     */
    public void requireSpace(long needed, boolean makesRoom) throws Exception {
        long usable = usableAfterTestRestores(needed);
        require(needed, needed, usable < needed && makesRoom ? makeRoom(needed, "a restore") : usable);
    }

    /** Returns the free space. If it is too little, first waits for stopped test restores to remove their files. */
    private long usableAfterTestRestores(long needed) throws Exception {
        long usable = target.usableBytes();
        if (usable < needed && priority.isTestRestoreRunning()) {
            priority.awaitTestRestores();
            usable = target.usableBytes();
        }
        return usable;
    }

    private static void require(long needed, long largestTable, long usable) throws RejectedRequestException {
        if (usable < needed) {
            throw new RejectedRequestException(
                    RejectedRequestException.Reason.NO_SPACE,
                    "The restore needs " + ReadableUnits.size(needed) + ", but the volume of this node's data has only "
                            + ReadableUnits.size(usable) + " free. Free " + ReadableUnits.size(needed - usable)
                            + " more there or enlarge it" + otherRemedy(needed, largestTable, usable));
        }
    }

    private static String otherRemedy(long needed, long largestTable, long usable) {
        if (largestTable <= usable) {
            return ", or name fewer tables in table_names. Tables that replace existing ones can be restored one by one.";
        }
        return (largestTable < needed ? ". The largest table alone needs " + ReadableUnits.size(largestTable) : "")
                + ". If a table to be replaced has a directory of its own, you can also stop the node, move that table to another volume,"
                + " and start with backup-paused=true, which pauses schedules and retention.";
    }
}
