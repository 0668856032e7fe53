package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.operation.deletion.BackupExpiration;
import dev.outrigger.backup.internal.operation.deletion.BackupSelection;
import dev.outrigger.backup.internal.operation.deletion.CleanupResult;
import dev.outrigger.backup.internal.operation.deletion.LocationCleanup;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.CompletedTestRestore;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.repository.series.SeriesSize;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.StoreCaveat;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes the files of one deleted backup, or all expired backups at a location and what dead writers have left.
 *
 * <p>After a backup it looks only at the backups of this node's writer, since others may have a hundred thousand. Once a day it looks at all.
 *
 * <p>A cleanup runs at the start, on request, and after a failed backup has left files behind. It also follows each
 * backup that is incremental, or whose location has a retention rule. No timer starts one.
 */
public final class CleanupTask extends StoredBackupTask {

    public static final JobType<StoredBackupTaskPayload> JOB = type("gc", "cleanup", JobType.Start.AFTER_SIDECAR);

    static final Duration INTERVAL = Duration.ofDays(1);

    private final StoredBackupService storedBackups;

    public CleanupTask(JobServices services, JobContext task, StoredBackupService storedBackups) {
        super(services, task);
        this.storedBackups = storedBackups;
    }

    @Override
    TaskResult attempt(BackupRepository stored) throws IOException, RejectedRequestException {
        BackupRepository repository = request.dryRun() ? stored.dryRun() : stored;
        if (request instanceof StoredBackupTaskPayload.One one) {
            if (services.missing().hasMissingBackup(request.location())) {
                services.missing()
                        .lookAt(stored); // This one may have returned, and its last tombstone has another token.
            }
            return removeFiles(one.id(), repository);
        }
        Optional<BackupSelection> selection = request.selection();
        Optional<RetentionRule> rule = selection.isPresent()
                ? Optional.empty()
                : services.policies().active(request.location()).flatMap(RetentionRule::of);
        Long lastCleanup = null;
        if (!request.dryRun()) {
            services.repositories().probe(repository);
            services.missing().lookAt(repository);
            if (rule.isPresent()) {
                services.replacement().beforeRule(repository);
            }
            summary.recordLongestRestore(
                    storedBackups.markerCleanup(repository, control).run());
            // Without this entry the next cleanup is a full one, which removes what this job leaves if it fails.
            lastCleanup = storedBackups.lastCleanups.remove(request.location());
        }
        Optional<Long> recent = Optional.ofNullable(lastCleanup)
                .filter(last -> request instanceof StoredBackupTaskPayload.AfterBackup
                        && services.nanoTime().getAsLong() - last < INTERVAL.toNanos());
        BackupExpiration expiration = new BackupExpiration(context, repository, control);
        List<BackupId> expired = selection.isPresent() ? expiration.run(selection.get()) : expire(expiration);
        if (expiration.foundForeign() && !request.dryRun()) {
            services.replacement().foundForeign(repository);
        }
        CleanupResult collected;
        if (recent.isPresent() && expiration.skipped().isEmpty()) {
            summary.recordBackups(context.writer(), expiration.remaining());
            collected = finishOwn(expired, expiration.newestMember(), repository);
            storedBackups.lastCleanups.put(request.location(), recent.get());
        } else {
            collected = collect(expired, repository);
        }
        summary.recordAllVerified(stored.verifications().damaged(), List.of());
        CompletedTestRestore.read(stored, context.writer()).ifPresent(summary::recordTestRestore);
        return TaskResult.of(json -> {
            write(
                    json,
                    collected,
                    repository.caveats(),
                    expiration.skipped().filter(any -> rule.isPresent()).or(this::suspensionWarning));
            writeExpired(json, expired, rule);
        });
    }

    /** Sweeps the series only if a backup has expired, or the newest one has left unused pieces. The rest can wait for the daily cleanup. */
    private CleanupResult finishOwn(
            List<BackupId> expired, Optional<SeriesMarkName.Member> newest, BackupRepository repository)
            throws IOException {
        Optional<SeriesId> toSweep = newest.map(SeriesMarkName.Member::series);
        if (expired.isEmpty() && newest.isPresent()) {
            SeriesSize count = SeriesSize.of(repository, newest.get());
            summary.recordPieces(Map.of(newest.get().series(), count.bytes()));
            toSweep = toSweep.filter(any -> count.needsSweep());
        }
        SweepReadPolicy reading = storedBackups.sweeps.afterBackup(request.location(), context.writer());
        CleanupResult collected = new BackupDeletion(context, repository).finish(expired, toSweep, reading, control);
        summary.recordPieces(collected.pieceBytes());
        return collected;
    }

    private List<BackupId> expire(BackupExpiration expiration) throws IOException {
        Optional<BackupPolicy> policy = services.policies().active(request.location());
        return policy.isPresent() ? expiration.run(policy.get()) : expiration.run(Optional.empty());
    }

    private Optional<String> suspensionWarning() {
        return request.selection().isEmpty() ? services.policies().suspensionWarning() : Optional.empty();
    }

    private CleanupResult collect(List<BackupId> expired, BackupRepository repository) throws IOException {
        long begin = services.nanoTime().getAsLong();
        LocationCleanup cleanup = storedBackups.cleanup(repository, control);
        CleanupResult collected = cleanup.run(request.backup(), expired, listReading());
        summary.recordCleanup(cleanup.totals(), collected.orphans());
        if (!request.dryRun()) {
            services.metrics().recordAbortedUploads(collected.abortedUploads());
            summary.recordAllPieces(collected.pieceBytes());
            storedBackups.lastCleanups.put(request.location(), begin);
        }
        return collected;
    }

    private SweepReadPolicy listReading() {
        return request instanceof StoredBackupTaskPayload.AfterBackup
                        || request instanceof StoredBackupTaskPayload.Routine
                ? storedBackups.sweeps.routine(request.location(), context.writer())
                : storedBackups.sweeps.onRequest(request.location());
    }

    private TaskResult removeFiles(BackupId id, BackupRepository repository) throws IOException {
        BackupDeletion deletion = new BackupDeletion(context, repository);
        CleanupResult removed = request.dryRun()
                ? deletion.dryRun(id, control)
                : deletion.finish(List.of(id), Optional.empty(), listReading(), control);
        if (!request.dryRun()) {
            summary.recordDeleted(id);
            summary.recordPieces(removed.pieceBytes());
        }
        return TaskResult.of(json -> write(json, removed, repository.caveats(), Optional.empty()));
    }

    private static void write(
            JsonWriter json, CleanupResult collected, List<StoreCaveat> caveats, Optional<String> warning) {
        boolean isKept = caveats.contains(StoreCaveat.KEEPS_VERSIONS);
        json.strings("deleted", BackupId.firstClientIds(collected.deleted()))
                .strings("given_up", BackupId.firstClientIds(collected.givenUp()))
                .strings("left_alone", BackupId.firstClientIds(collected.leftAlone()))
                .field("files", collected.files())
                .field("bytes", isKept ? 0 : collected.bytes())
                .field("aborted_uploads", collected.abortedUploads())
                .field("orphans", collected.orphans());
        if (isKept) {
            json.field("noncurrent_bytes", collected.bytes());
        }
        List<String> warnings = Stream.concat(warning.stream(), caveats.stream().map(StoreCaveat::warning))
                .toList();
        if (!warnings.isEmpty()) {
            json.strings("warnings", warnings);
        }
    }

    /** Writes the backups that a rule or an operator has deleted, or would delete: {@code expired:[{backup_id, rule|null}]}. */
    private static void writeExpired(JsonWriter json, List<BackupId> expired, Optional<RetentionRule> rule) {
        json.objects(
                "expired",
                expired.stream().limit(BackupId.MAX_LISTED).toList(),
                (fields, id) -> fields.field("backup_id", id.clientId())
                        .field("rule", rule.map(known -> known.name().value()).orElse(null)));
    }
}
