package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.node.cluster.ClusterTableBackup;
import dev.outrigger.backup.internal.operation.create.AttemptGuards;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.ClearTextGuard;
import dev.outrigger.backup.internal.operation.create.CrossAttemptState;
import dev.outrigger.backup.internal.operation.create.LocalTableWriter;
import dev.outrigger.backup.internal.operation.create.RestoreFence;
import dev.outrigger.backup.internal.operation.deletion.LockOwnerState;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import java.util.List;
import java.util.Optional;

/** Writes a backup. The last attempt removes the files. */
final class BackupJob extends SimulatedJob {

    private final BackupRequest request;
    private final Simulation simulation;
    private final EmbeddingChecks embedding;
    private boolean cancelsAtCommit;
    private Optional<LineageStamp> stamp = Optional.empty();
    private Boot boot;
    private BackupContext process;
    private CrossAttemptState snapshots;
    private EmbeddingChecks.Readings readings;

    /** Those of the last attempt. */
    private List<KeyPair> recipients = List.of();

    BackupJob(SimulatedNode node, BackupRequest request, Simulation simulation, EmbeddingChecks embedding) {
        super(node, "job-" + request.token());
        this.request = request;
        this.simulation = simulation;
        this.embedding = embedding;
    }

    BackupId backup() {
        return request.id();
    }

    /** Lets a user cancel the job when it has read all files. */
    void cancelAtCommit() {
        cancelsAtCommit = true;
    }

    /** Returns the same job on a node with a copy of the volume. */
    BackupJob on(SimulatedNode copy) {
        return new BackupJob(copy, request, simulation, embedding);
    }

    @Override
    SimulatedProcess.Work attempt(MemoryStore store, boolean last) {
        if (process != null && !keys.recipients().equals(recipients)) {
            simulation.note(this + " continues with other recipients");
        }
        recipients = keys.recipients();
        if (inNewProcess) {
            // The coordinator of a cluster writes no shard.
            boot = node.writer.isCluster()
                    ? node.boot()
                    : node.boot().forWriting(() -> node.stateOf(id) == LockOwnerState.RUNNING);
            process = node.newProcess(boot);
            snapshots = new CrossAttemptState();
            readings = new EmbeddingChecks.Readings();
            embedding.addBudget(request.id(), process.pieces().embeddedBytes());
        }
        Optional<ClearTextGuard> guard = simulation.lostRecipients().guard(this, store);
        // A node aborts a backup that spans a restore, so a backup that has begun under a notice stays an interim one.
        stamp = simulation
                .losses()
                .stamp(node.writer.name(), request.tables().isEmpty())
                .or(() -> stamp);
        BackupAttempt attempt = new BackupAttempt(
                process,
                node.writer.isCluster()
                        ? ClusterTableBackup.writer(new SimulatedMembers(simulation, node, embedding))
                        : new LocalTableWriter(),
                request,
                boot.retrying(keys.repository(store), control()),
                new StoreCapabilities(true, true),
                id,
                control(),
                new AttemptGuards(guard, job -> false, stamp, RestoreFence.NONE));
        return last
                ? attempt::abort
                : () -> {
                    simulation.active().writesIn(boot);
                    embedding.begin(simulation.active(), readings);
                    attempt.run(snapshots);
                };
    }

    /** The lock may have complete tables now, which a process with other recipients or another policy must not use. */
    @Override
    void begin(String phase) {
        simulation.lostRecipients().writes(this);
        if (phase.equals("committing") && cancelsAtCommit) {
            cancel();
            control().throwIfStopped();
        } else if (phase.equals("committing")) {
            simulation.mayKillForOtherSettings();
        }
    }

    @Override
    void endShard() {
        embedding.shardDone(simulation.active());
    }

    @Override
    boolean isFinal(Throwable failure) {
        return failure instanceof BackupConflictException;
    }

    @Override
    public String toString() {
        return "back up " + request.id() + (request.tables().isEmpty() ? "" : " with " + request.tables())
                + request.rule().map(rule -> " for rule " + rule).orElse("");
    }
}
