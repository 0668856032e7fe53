package dev.outrigger.backup.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.disk.IoAction;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.job.BackupClaim;
import dev.outrigger.backup.internal.job.BackupClaims;
import dev.outrigger.backup.internal.job.BackupRestoreOrder;
import dev.outrigger.backup.internal.job.DamageRecordMigration;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.schedule.ScheduleMigration;
import dev.outrigger.backup.internal.job.schedule.ScheduleTable;
import dev.outrigger.backup.internal.operation.replacement.LineageFile;
import dev.outrigger.backup.internal.operation.replacement.LineageMigration;
import dev.outrigger.backup.internal.operation.replacement.LineageTracker;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Opens the state directory of any release, so that all other code knows only today's layout. Safe for use by many threads.
 *
 * <p>The node reads old state into memory, which works on a full disk. Before it runs jobs, it calls {@link #finish}. Each write is atomic and can be
 * repeated, and an old file goes only after its successor is durable. So a process that is killed at any step loses nothing.
 *
 * <p>Two parts need the location of a backup, which may be out of reach, and therefore run when it is first used: {@link DamageRecordMigration}, and
 * the {@code PlanMigration} of a restore.
 */
public final class StateMigration {

    private static final Log LOG = Log.of("outrigger.backup");

    private final Path directory;
    private final LineageMigration lineage;
    private final ScheduleMigration schedules;
    private final AtomicBoolean isPostponed = new AtomicBoolean();

    public StateMigration(Path directory, ConfiguredPolicies policies) {
        this.directory = directory;
        this.lineage = new LineageMigration(directory);
        this.schedules = new ScheduleMigration(directory, policies);
    }

    public ScheduleMigration schedules() {
        return schedules;
    }

    /** Returns the payload of a stored job in today's layout. Its record gets that with its next change. */
    String payload(Job stored) {
        return schedules.payload(stored);
    }

    /**
     * Moves the cache of known files out of the parts of uploads, where 0.7.0 has kept it. If that fails, the cache is dropped, which costs one full
     * read. The caller has locked the state directory.
     */
    public void moveKnownFiles(Leftovers leftovers) {
        Path old = directory.resolve(JobStateStores.PARTS).resolve("known-files");
        try {
            if (Files.exists(old)) {
                Files.move(old, JobStateStores.knownFiles(directory), StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            LOG.debug("The cache {} cannot be moved, so the next backup reads all files", old, e);
            leftovers.delete(old);
        }
    }

    /** Returns what the node knows of its data and its backups. */
    public LineageTracker openLineage(LineageFile file, Set<Location> locations, InstantSource clock) {
        return LineageTracker.open(file, lineage.read(file, locations, clock.instant()), locations, clock);
    }

    /**
     * Stores what has so far been converted only in memory.
     *
     * @return false if the disk is full or the plan store does not answer. Then no job may run, and the caller tries again
     */
    public boolean finish(JobServices services, ScheduleTable table) {
        try {
            replaceFiles(lineage.oldFiles(), services.toolRestores()::save);
            replaceFiles(schedules.oldFiles(), table::store);
            BackupClaims claims = new BackupClaims(services.restore().plans());
            for (Job job : services.order().unfinishedBackups().toList()) {
                claimIfBegun(job, services.order(), claims);
            }
            return true;
        } catch (IOException | RuntimeException e) {
            if (!isPostponed.getAndSet(true)) {
                LOG.warn(
                        "No job runs until the state of an earlier release is converted, which needs space in {} and a plan store that"
                                + " answers. The check {} tries it again",
                        directory,
                        StateDirectoryCheck.NAME,
                        e);
            }
            return false;
        }
    }

    /** Returns what the check of the state directory reports while that is writable, and {@link #finish} fails all the same. */
    public HealthResult postponed() {
        return HealthResult.unhealthy("No job runs, since the state that an earlier release has left in " + directory
                        + " cannot be converted.")
                .withAction("Look up the cause in the log. Check that the node may replace the files in that directory,"
                        + " and that its PlanStore answers.");
    }

    /** Removes old files once their successor is stored. Beside it they mean nothing, so one that cannot be removed does no harm. */
    public static void replaceFiles(List<Path> old, IoAction storeSuccessor) throws IOException {
        for (Path file : old.stream().filter(Files::exists).toList()) {
            storeSuccessor.run();
            try {
                Files.delete(file);
            } catch (IOException e) {
                LOG.debug("{} is no longer used, and the next start tries again to remove it", file, e);
            }
        }
    }

    /** Releases before 0.6.0 have recorded neither who has requested a backup, nor its claim. Without a claim, its work so far would be discarded. */
    private static void claimIfBegun(Job job, BackupRestoreOrder order, BackupClaims claims) throws IOException {
        if (job.fencingToken() > 0
                && !JsonReader.object(job.payload().getBytes(UTF_8)).has("scheduled")) {
            claims.create(order.newClaim(job));
            // A member may have claimed the job since its start, and has then noted the restores that came first.
            claims.update(job.id(), claim -> claim.after().isEmpty() ? claim.with(BackupClaim.State.BEGUN) : claim);
        }
    }
}
