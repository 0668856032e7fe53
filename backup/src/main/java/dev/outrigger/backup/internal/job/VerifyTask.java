package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.operation.verify.BackupVerifier;
import dev.outrigger.backup.internal.operation.verify.VerificationRecorder;
import dev.outrigger.backup.internal.operation.verify.VerifyAll;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Verifies one backup, the newest of this writer, or all at a location. A damaged backup is a result of the task, not a failure. */
public final class VerifyTask extends StoredBackupTask {

    /** The type of the tasks that verify one backup. If the request names none, that is the newest good one. */
    public static final JobType<StoredBackupTaskPayload> JOB = type("verify", "verification", JobType.Start.AT_ONCE);

    /** The type of the tasks that verify all backups. */
    public static final JobType<StoredBackupTaskPayload> JOB_OF_ALL =
            type("scrub", "verification", JobType.Start.AFTER_SIDECAR);

    /** The result of a job is bounded. The log has the complete list. */
    private static final int MAX_FINDINGS = 200;

    /** The number of damaged backups that get a warning. The remedy is the same for the others. */
    private static final int MAX_WARNED = 3;

    /** How often the newest backup is chosen, if retention deletes it during its verification. */
    private static final int MAX_TRIES = 3;

    private final Consumer<Location> repair;

    /** @param repair called once at the end if there is new damage */
    public VerifyTask(JobServices services, JobContext task, Consumer<Location> repair) {
        super(services, task);
        this.repair = repair;
    }

    @Override
    TaskResult attempt(BackupRepository repository) throws IOException, RejectedRequestException {
        if (request instanceof StoredBackupTaskPayload.One one) {
            return verify(one.id(), repository);
        }
        return JOB.matches(control.task()) ? verifyNewest(repository) : verifyAll(repository);
    }

    private TaskResult verifyNewest(BackupRepository repository) throws IOException, RejectedRequestException {
        for (int tries = 1; ; tries++) {
            Optional<BackupId> newest = newest(repository);
            if (newest.isEmpty()) {
                services.missing().requireNoMissingBackup(repository);
                control.log("there is no good backup to verify");
                return TaskResult.none();
            }
            try {
                return verify(newest.get(), repository);
            } catch (RejectedRequestException e) {
                if (e.reason() != RejectedRequestException.Reason.NOT_FOUND || tries == MAX_TRIES) {
                    throw e;
                }
                control.log("backup " + newest.get() + " was deleted meanwhile");
            }
        }
    }

    /** Prefers a backup with all tables in the newest series. A later one by hand may share none with the series. */
    private Optional<BackupId> newest(BackupRepository repository) throws IOException {
        WriterBackups backups = new WriterBackups(context, repository, context.writer());
        AtomicReference<Optional<SeriesId>> current = new AtomicReference<>(Optional.empty());
        Optional<BackupId> whole = backups.newestGood(backup -> {
            Optional<SeriesId> series = current.updateAndGet(newer -> newer.or(backup::series));
            return series.isPresent() && series.equals(backup.series()) && backup.isOfAllTables();
        });
        if (whole.isPresent()) {
            return whole;
        }
        Optional<BackupId> incremental =
                backups.newestGood(backup -> backup.series().isPresent());
        return incremental.isPresent() ? incremental : backups.newestGood();
    }

    private TaskResult verify(BackupId backup, BackupRepository repository)
            throws IOException, RejectedRequestException {
        BackupVerifier verifier = new BackupVerifier(context, repository, control);
        verifier.announceTotal(backup);
        BackupVerifier.Verified verified = verifier.verify(backup);
        record(verified);
        if (verified.result().decrypted() && !services.hasRate()) { // Otherwise a restore has another speed.
            control.recordRate(summary, false);
        }
        if (verified.newDamage()) {
            JobServices.followUp(request.location(), repair);
        }
        return TaskResult.of(json -> {
            verified.result().write(json, MAX_FINDINGS);
            json.field("stored", verified.stored());
            warn(json, repository, List.of(verified.result()));
        });
    }

    private TaskResult verifyAll(BackupRepository repository) throws IOException, RejectedRequestException {
        List<BackupVerifier.Verified> verified = new ArrayList<>();
        try {
            VerifyAll verifyAll = new VerifyAll(context, repository, verified::add, control);
            VerifyAll.Result result = runOrResume(verifyAll);
            if (result.backups() == 0) {
                services.missing().requireNoMissingBackup(repository);
            }
            if (!services.hasRate()) {
                summary.recordRead(result.unpackedBytes(), result.unpackTime(), false);
            }
            summary.recordAllVerified(result.damaged(), result.archived());
            return TaskResult.of(json -> {
                write(json, result);
                warn(json, repository, result.damaged());
            });
        } finally {
            // Also after a failure of the store: to the next attempt this damage is not new.
            verified.forEach(this::record);
            if (verified.stream().anyMatch(BackupVerifier.Verified::newDamage)) {
                JobServices.followUp(request.location(), repair);
            }
        }
    }

    /** Resumes from the start time that the first attempt has saved. An operator's retry starts over, since files may have been repaired. */
    private VerifyAll.Result runOrResume(VerifyAll verifyAll) throws IOException {
        Instant now = context.clock().instant();
        Optional<String> began = control.task().saved();
        if (began.isPresent()) {
            return verifyAll.resume(Instant.parse(began.get()), now);
        }
        control.save(now.toString());
        return verifyAll.run();
    }

    /** Writes the warnings. An unreadable backup gets none, because its findings have their own remedy. */
    private static void warn(JsonWriter json, BackupRepository repository, List<VerificationResult> results) {
        List<String> warnings = new ArrayList<>();
        repository
                .files()
                .keyFault()
                .ifPresent(fault -> warnings.add(
                        Sentences.join("Nothing was decrypted, since the private keys are unusable", fault)));
        results.stream()
                .filter(result -> result.outcome() == Outcome.DAMAGED)
                .limit(MAX_WARNED)
                .forEach(result -> warnings.add(VerificationRecorder.describeDamage(result, repository.location())));
        if (!warnings.isEmpty()) {
            json.strings("warnings", warnings);
        }
    }

    private void record(BackupVerifier.Verified verified) {
        summary.recordVerified(verified.result());
        verified.others().forEach(summary::recordDamage);
    }

    private static void write(JsonWriter json, VerifyAll.Result result) {
        int maxFindings = MAX_FINDINGS / Math.max(1, Math.min(result.damaged().size(), MAX_FINDINGS));
        json.field("backups", result.backups())
                .field("fine", result.fine())
                .field("missing", result.missing())
                .field("corrupt", result.corrupt())
                .objects(
                        "damaged",
                        result.damaged().stream().limit(MAX_FINDINGS).toList(),
                        (fields, damaged) -> damaged.write(fields, maxFindings))
                .field("stored", result.stored());
        if (!result.decrypted()) {
            json.field("depth", VerificationResult.STORED);
        }
        if (result.hashed() > 0) {
            json.field("hashed_backups", result.hashed());
        }
        if (!result.archived().isEmpty()) {
            json.strings("archived", BackupId.firstClientIds(result.archived()))
                    .field("archived_backups", result.archived().size());
        }
    }
}
