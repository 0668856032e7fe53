package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import dev.outrigger.backup.internal.repository.VerificationRecords;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Copies damage that only the records of jobs know to the backups' location, where verifications now store their results. That happens when a
 * location is opened, and so before a listing, a restore or a retention rule could take a damaged backup for a good one. Safe for use by many
 * threads.
 */
public final class DamageRecordMigration {

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupContext context;

    /** The damage that is not yet stored at its location. */
    private final Map<Backup, Finding> findings = new ConcurrentHashMap<>();

    private final Set<Backup> logged = ConcurrentHashMap.newKeySet();

    public DamageRecordMigration(BackupContext context) {
        this.context = context;
    }

    private record Backup(Location location, BackupId id) {}

    private record Finding(VerificationResult result, Instant time) {}

    /** Reads the results of verifications. Called before any location is opened. */
    public void readHistory(TaskQueue queue) {
        Stream.concat(queue.tasks(VerifyTask.JOB), queue.tasks(VerifyTask.JOB_OF_ALL))
                .sorted(Comparator.comparing(Job::updatedAt))
                .forEach(job -> {
                    try {
                        unstoredResults(job).ifPresent(results -> add(job, results));
                    } catch (RuntimeException e) {
                        LOG.warn("The result of {} cannot be read", job, e);
                    }
                });
    }

    /** Reads the findings of a job from a release that did not store them at the location; empty for all other jobs. */
    private static Optional<List<VerificationResult>> unstoredResults(Job job) {
        return job.result()
                .object()
                .filter(json -> json.optionalBoolean("stored").isEmpty())
                .map(json -> VerifyTask.JOB_OF_ALL.matches(job) ? json.objects("damaged") : List.of(json))
                .map(backups -> backups.stream()
                        .map(json -> VerificationResult.read(json, new BackupId(json.string("backup_id"))))
                        .toList());
    }

    private void add(Job job, List<VerificationResult> results) {
        Location location =
                job.input(StoredBackupTaskPayload.class).orElseThrow().location();
        if (VerifyTask.JOB_OF_ALL.matches(job)) {
            findings.keySet().removeIf(backup -> backup.location().equals(location));
        }
        for (VerificationResult result : results) {
            findings.put(new Backup(location, result.id()), new Finding(result, job.updatedAt()));
        }
        findings.values().removeIf(finding -> finding.result().isFine());
    }

    /** Stores what is known about the backups at a location that was just opened. */
    public void store(BackupRepository repository) {
        findings.forEach((backup, finding) -> {
            if (backup.location().equals(repository.location())) {
                store(backup, finding, repository);
            }
        });
    }

    /** A location that can only be read must still serve restores. So a failure is only logged, and the next use tries again. */
    private void store(Backup backup, Finding finding, BackupRepository repository) {
        try {
            record(finding.result(), finding.time(), repository);
            findings.remove(backup);
        } catch (IOException | RuntimeException e) {
            if (logged.add(backup)) {
                LOG.warn(
                        "Backup {} at {} was found damaged, but is not listed as damaged until that can be stored there",
                        backup.id(),
                        backup.location(),
                        e);
            }
        }
    }

    /** Does nothing if a later result exists, or the id now belongs to another backup or to none. */
    private void record(VerificationResult result, Instant foundAt, BackupRepository repository) throws IOException {
        Optional<String> token;
        try {
            token = repository.manifests().backup(result.id()).map(Manifest::token);
        } catch (BadManifestException e) {
            return; // Each node sees for itself that the manifest is corrupt.
        }
        Instant second = foundAt.truncatedTo(ChronoUnit.SECONDS);
        VerificationRecords records = repository.verifications();
        if (token.isPresent()
                && token.equals(result.token())
                && records.of(result.id()).results().stream()
                        .allMatch(name -> name.outcome() == Outcome.UNREADABLE
                                || name.time().isBefore(second))) {
            records.add(new VerificationRecord(foundAt, context.nodeId(), result), Outcome.DAMAGED, context.random());
        }
    }
}
