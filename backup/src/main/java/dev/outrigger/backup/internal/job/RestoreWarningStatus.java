package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.result.BackupResult;
import dev.outrigger.health.HealthResult;
import dev.outrigger.json.JsonFormatException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Shows on the status page what the latest backup of each table has said about its restore. Never changes the health of the node. The
 * records of jobs are the source, so a restart changes nothing. Safe for use by many threads.
 */
public final class RestoreWarningStatus {

    static final int MAX_SHOWN = 3;

    private final Supplier<Collection<Job>> jobs;

    /** The backups that {@link #warnings} is from. Guarded by this. */
    private List<Job> known = List.of();

    private volatile List<String> warnings = List.of();

    /** @param jobs returns all jobs of this node, the newest first */
    public RestoreWarningStatus(Supplier<Collection<Job>> jobs) {
        this.jobs = jobs;
    }

    /** Adds the warnings to the result of a check, where the status page finds them. */
    public HealthResult addTo(HealthResult result) {
        List<String> current = update();
        return current.isEmpty() ? result : result.withDetail("restore_warnings", current);
    }

    /** Returns the line of {@code GET /?verbose} as of the last check; empty if there is nothing to say. Does not block. */
    public String line() {
        return String.join("; ", warnings);
    }

    private synchronized List<String> update() {
        List<Job> backups = jobs.get().stream()
                .filter(job -> BackupTask.JOB.matches(job) && job.state() == TaskState.COMPLETED)
                .filter(job -> job.result().json().isPresent())
                .toList();
        if (!backups.equals(known)) {
            known = backups;
            warnings = collect(backups);
        }
        return warnings;
    }

    /** Collects warnings back to the last backup of all tables. Tables that only older backups contain no longer exist. */
    private static List<String> collect(List<Job> newestFirst) {
        List<String> found = new ArrayList<>();
        Set<String> seenTables = new HashSet<>();
        for (Job job : newestFirst) {
            try {
                BackupResult result = BackupResult.read(job.result()).orElseThrow();
                for (BackupWarning warning : result.warnings()) {
                    if (warning.table().isPresent()
                            && !seenTables.contains(warning.table().get())) {
                        found.add(warning.text());
                    }
                }
                result.tables().listed().stream()
                        .filter(table -> table.error().isEmpty())
                        .forEach(table -> seenTables.add(table.name().value()));
                if (BackupTask.JOB.inputOf(job).tables().isEmpty()) {
                    break;
                }
            } catch (JsonFormatException | IllegalArgumentException | DateTimeException e) {
                break; // Written by another version.
            }
        }
        return found.stream().limit(MAX_SHOWN).toList();
    }
}
