package dev.outrigger.backup.internal.node.cluster.engine;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.operation.create.SnapshotAttempts;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.SnapshotEngine;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Turns the commits of all members into one restore by the engine. Each member gives its part to the engine. The first member waits for all
 * parts, and calls the engine. The others wait for that call. It is always the same member, so no two calls overlap. Safe for use by many threads.
 */
public final class EngineTarget implements RestoreTarget {

    /** A commit that waits longer throws, so that operators see what it waits for, and can cancel it. It is then called again. */
    private static final int MAX_POLLS = 100;

    /** Exists in the staged table once the engine has restored it. */
    private static final String RESTORED = "restored";

    private final SnapshotEngine engine;
    private final MemberParts members;
    private final PartDirectory directory;
    private final EngineRestoreRegister register;
    private final RestorePlans plans;
    private final Duration pollInterval;

    public EngineTarget(
            SnapshotEngine engine,
            MemberParts members,
            PartDirectory directory,
            PlanStore plans,
            Duration pollInterval) {
        this.engine = engine;
        this.members = members;
        this.directory = directory;
        this.register = new EngineRestoreRegister(plans);
        this.plans = new RestorePlans(plans);
        this.pollInterval = pollInterval;
    }

    /** The engine may have data at any time, so each restore needs the mode {@code overwrite}. */
    @Override
    public boolean exists(TableName table) {
        return table.equals(MemberParts.TABLE);
    }

    @Override
    public long usableBytes() throws IOException {
        return directory.usableBytes();
    }

    @Override
    public Path stage(RestoreId restore, TableName table, int shard) throws IOException {
        return directory.staging().stage(restore, table, shard);
    }

    /** Refuses a table that another source has backed up. */
    @Override
    public void validate(StagedTable staged) throws TableException {
        if (!SnapshotAttempts.isName(staged.description().description())) {
            throw new TableException(
                    "The table in this backup is no snapshot of the engine. Restore a backup that was made with ClusterSnapshots.");
        }
    }

    @Override
    public void commit(StagedTable staged) throws Exception {
        RestoreId restore = staged.restore();
        shareRestored(restore, staged.table());
        if (register.read().isRestored(restore)) {
            return;
        }
        validate(staged);
        String name = staged.description().description();
        directory.publish(staged, name);
        register.recordPublished(members.self(), restore);
        if (members.ownShard() > 0) {
            if (!await(restore, state -> state.isRestored(restore))) {
                throw new TableException("The engine has not restored its snapshot yet. Member "
                        + members.owners().getFirst().value()
                        + " does that for the whole cluster. Wait for it, or look for an error in its log.");
            }
            return;
        }
        if (!await(restore, state -> awaited(state, restore).isEmpty())) {
            throw new TableException(
                    "The engine needs the parts of all members, and lacks those of " + awaited(register.read(), restore)
                            + ". Check that these members are running, and look for errors in their logs.");
        }
        replaceData(restore, name);
        // The plan store may not answer right after a restore, and a second restore would discard new writes.
        DurableFile.commit(restoredMarker(restore, staged.table()), new byte[0]);
        shareRestored(restore, staged.table());
    }

    /** Records the change before it begins, so that after a crash no member takes what is left for its old table. */
    private void replaceData(RestoreId restore, String name) throws IOException {
        boolean wasChanged = register.read().mayHaveChanged(restore);
        try {
            engine.checkSnapshot(name);
        } catch (Exception e) {
            throw failure("checkSnapshot", e, wasChanged);
        }
        try {
            register.recordChanging(restore, true);
        } catch (IOException | RuntimeException e) {
            if (!wasChanged) { // The write may have been stored all the same.
                recordUnchanged(restore, e);
            }
            throw e;
        }
        boolean isChanged;
        try {
            isChanged = engine.dropData() || wasChanged;
        } catch (Exception e) {
            throw failure("dropData", e, true);
        }
        try {
            engine.restoreSnapshot(name);
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            throw failure("restoreSnapshot", e, isChanged || !recordUnchanged(restore, e));
        }
    }

    /** Tells whether the record is stored. The plan store may fail too, and the first error must not be lost. */
    private boolean recordUnchanged(RestoreId restore, Exception first) {
        try {
            register.recordChanging(restore, false);
            return true;
        } catch (IOException | RuntimeException e) {
            first.addSuppressed(e);
            return false;
        }
    }

    private static TableException failure(String step, Exception e, boolean isChanged) throws IOException {
        Interrupts.throwIfInterrupted(e);
        return new TableException(
                "The engine has failed in " + step + " (" + e.getClass().getSimpleName()
                        + "). The log of this member has the error."
                        + (isChanged
                                ? " The old data may be gone, so only a restore makes the members ready again."
                                : ""),
                e);
    }

    private List<String> awaited(EngineRestoreRegister.State state, RestoreId restore) {
        return members.owners().stream()
                .filter(member -> !state.hasPublished(member, restore))
                .map(NodeAddress::value)
                .toList();
    }

    /** Does not wait for a canceled restore, because a member can give up only while no commit runs. */
    private boolean await(RestoreId restore, Predicate<EngineRestoreRegister.State> condition)
            throws IOException, InterruptedException {
        for (int i = 0; i < MAX_POLLS; i++) {
            if (condition.test(register.read())) {
                return true;
            }
            if (plans.read(restore).filter(RestorePlan::isCanceled).isPresent()) {
                return false;
            }
            Thread.sleep(pollInterval);
        }
        return false;
    }

    @Override
    public boolean isInPlace(RestoreId restore, TableName table) throws IOException {
        shareRestored(restore, table);
        EngineRestoreRegister.State state = register.read();
        if (state.mayHaveChanged(restore)) { // False would let a cancellation put the members back into traffic.
            throw new TableException("The engine may have dropped its data, and has not restored the snapshot yet.");
        }
        return state.isRestored(restore);
    }

    private void shareRestored(RestoreId restore, TableName table) throws IOException {
        Path marker = restoredMarker(restore, table);
        if (Files.exists(marker)) {
            register.recordRestored(restore);
            Files.deleteIfExists(marker); // So that it cannot overwrite the record of a later restore.
            DurableFile.forceDirectory(directory.staging().table(restore, table));
        }
    }

    private Path restoredMarker(RestoreId restore, TableName table) {
        return directory.staging().table(restore, table).resolve(RESTORED);
    }

    @Override
    public void drop(RestoreId restore, TableName table) throws IOException {
        directory.release(restore, table);
    }

    @Override
    public void abort(RestoreId restore, TableName table) throws IOException {
        directory.release(restore, table);
    }

    @Override
    public Set<Staging> staged() throws IOException {
        return directory.staging().list();
    }
}
