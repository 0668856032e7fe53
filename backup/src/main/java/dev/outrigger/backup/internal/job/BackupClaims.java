package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The stored claims of backups. The members of a cluster share them, so every change is a compare-and-set. Safe for use by many threads. */
public final class BackupClaims {

    /** Ends the loop if the store rejects every change without an error. */
    private static final int MAX_ATTEMPTS = 100;

    private final PlanStore store;

    public BackupClaims(PlanStore store) {
        this.store = store;
    }

    /** Returns the claims of all members, the oldest first. */
    public List<BackupClaim> list() throws IOException {
        return store.list().stream()
                .flatMap(stored -> BackupClaim.decode(stored).stream())
                .sorted(Comparator.comparing(BackupClaim::job))
                .toList();
    }

    Optional<BackupClaim> read(TaskId job) throws IOException {
        return store.read(BackupClaim.name(job)).flatMap(BackupClaim::decode);
    }

    /** Stores a claim unless its job has a readable one, and tells whether it has done so. */
    public boolean create(BackupClaim claim) throws IOException {
        RestoreId name = BackupClaim.name(claim.job());
        Optional<PlanStore.StoredPlan> stored = store.read(name);
        long version = stored.map(PlanStore.StoredPlan::version).orElse(PlanStore.ABSENT);
        return stored.flatMap(BackupClaim::decode).isEmpty()
                && store.write(name, version, claim.encode()).isPresent();
    }

    /** Gives a claim a new version, unless it has changed since it was read. Tells whether it has done so. */
    public boolean write(BackupClaim claim) throws IOException {
        return store.write(BackupClaim.name(claim.job()), claim.version(), claim.encode())
                .isPresent();
    }

    /** Changes a claim, unless it is gone or revoked. */
    public void update(TaskId job, UnaryOperator<BackupClaim> step) throws IOException {
        for (int tries = 0; tries < MAX_ATTEMPTS; tries++) {
            Optional<BackupClaim> claim = read(job).filter(found -> found.state() != BackupClaim.State.REVOKED);
            Optional<BackupClaim> next = claim.map(step);
            if (next.equals(claim) || write(next.orElseThrow())) {
                return;
            }
        }
        throw new ExplainedException("The plan store has rejected " + MAX_ATTEMPTS + " changes for job " + job
                + " in a row. If this goes on, the application's developer must check the versions in its PlanStore.");
    }

    /** Keeps a backup from committing. */
    void revoke(TaskId job) throws IOException {
        update(job, claim -> claim.with(BackupClaim.State.REVOKED));
    }

    public void remove(TaskId job) throws IOException {
        store.remove(BackupClaim.name(job));
    }
}
