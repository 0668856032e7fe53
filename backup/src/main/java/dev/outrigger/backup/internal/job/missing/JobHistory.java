package dev.outrigger.backup.internal.job.missing;

import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.job.missing.Expectation.Backup;
import dev.outrigger.backup.internal.job.missing.Expectations.State;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.store.Location;
import java.util.List;
import java.util.Optional;

/**
 * Derives expectations from the records of jobs, for a node that has stored none: it was upgraded, or a location has just got its policy.
 *
 * @param planned the locations where the last process has planned a backup
 * @param backups the jobs of backups, the newest first
 */
public record JobHistory(List<Location> planned, List<Job> backups) {

    Expectations schedules(String member) {
        Expectations found = Expectations.NONE;
        for (Location location : planned) {
            found = found.with(new Expectation.Schedule(member, location), State.PRESENT);
        }
        return found;
    }

    /** Adds the last completed backup at each of some locations, unless a backup of any writer is known there. */
    Expectations addLastBackups(Expectations known, List<Location> locations, WriterName writer) {
        Expectations next = known;
        for (Location location : locations) {
            if (known.all(Backup.class).noneMatch(each -> each.location().equals(location))) {
                Optional<Backup> last = lastBackup(location, writer);
                next = last.isPresent() ? next.with(last.get(), State.PRESENT) : next;
            }
        }
        return next;
    }

    private Optional<Backup> lastBackup(Location location, WriterName writer) {
        return backups.stream()
                .filter(job -> job.state() == TaskState.COMPLETED
                        && job.input(BackupRequest.class)
                                .orElseThrow()
                                .location()
                                .equals(location))
                .findFirst()
                .map(job -> {
                    BackupRequest request = job.input(BackupRequest.class).orElseThrow();
                    return new Backup(
                            location,
                            writer,
                            request.id(),
                            request.token(),
                            job.updatedAt().toEpochMilli());
                });
    }
}
