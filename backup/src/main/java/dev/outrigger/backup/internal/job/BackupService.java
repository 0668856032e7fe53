package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.BackupRequest.Requester;
import dev.outrigger.backup.internal.operation.create.TableWriter;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ParallelRequest;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskRequest;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Submits backups: validates the request without side effects, and records the job. Safe for use by many threads. */
public final class BackupService {

    private static final Log LOG = Log.of("outrigger.backup");

    private final JobServices services;
    private final TableWriter writer;

    public BackupService(JobServices services, TableWriter writer) {
        this.services = services;
        this.writer = writer;
    }

    /** Returns an id for a backup that a client requests without one. */
    public BackupId newId() {
        return BackupId.generate(
                BackupId.MANUAL_PREFIX,
                services.backup().clock().instant(),
                services.backup().random());
    }

    /**
     * Submits a backup.
     *
     * @param tables in the requested order; empty for all tables
     * @param rule that may delete the backup; empty if only an operator may
     * @throws RejectedRequestException if the location is not allowed, the store is not suitable, the id is in use, or a table does not exist
     * @throws IOException if the store fails
     */
    public Job submit(BackupId id, Location location, List<TableName> tables, Optional<RuleName> rule)
            throws IOException, RejectedRequestException {
        BackupId unused = services.repositories().ask(location, repository -> {
            requireOutsideTables(location);
            services.repositories().capabilities(repository);
            if (isSubmitted(id, location)) {
                throw conflict(id, "is being written by a job of this node. Wait for that job, or choose another id.");
            }
            return unused(id, location, repository);
        });
        BackupRequest request = request(unused, location, tables, rule, Requester.OPERATOR);
        if (request.behindRestore().encode().length > TaskRequest.MAX_PAYLOAD_BYTES) {
            throw new RejectedRequestException(
                    Reason.MALFORMED,
                    "The " + tables.size() + " names in table_names are too long for one job."
                            + " Name fewer tables, or leave out table_names to back up all.");
        }
        requireTables(tables);
        services.order().update(); // Refuses the request if no other member could learn of the backup.
        Job job = enqueue(request);
        try {
            services.order().update(); // Before the response, so that a later restore waits on any member.
        } catch (IOException | RuntimeException e) {
            // The operator must not rely on a backup that a restore could overtake.
            services.queue().cancel(job.id());
            throw e;
        }
        return job;
    }

    /**
     * Submits a scheduled backup of all tables, unless that has happened. Does not ask the store: the id is new, and if the store does not
     * answer or refuses, the job waits or fails like any other.
     */
    public void submitScheduled(BackupId id, Location location, Optional<RuleName> rule) {
        if (services.queue()
                .tasks(BackupTask.JOB)
                .map(BackupTask.JOB::inputOf)
                .noneMatch(request -> request.id().equals(id))) {
            enqueue(request(id, location, List.of(), rule, Requester.SCHEDULE));
        }
    }

    /** Submits a scheduled backup in place of one that cannot continue. Its id differs in the random digits, and is the same in each call. */
    void submitAgain(BackupRequest stopped) {
        String id = stopped.id().value();
        String stem = id.substring(0, id.lastIndexOf('-') + 1);
        submitScheduled(
                new BackupId(stem
                        + String.format(Locale.ROOT, "%08x", stopped.token().hashCode())),
                stopped.location(),
                stopped.rule());
    }

    private BackupRequest request(
            BackupId id, Location location, List<TableName> tables, Optional<RuleName> rule, Requester requester) {
        return new BackupRequest(
                id,
                location,
                tables,
                services.backup().newToken(),
                services.backup().clock().instant(),
                rule,
                requester);
    }

    private Job enqueue(BackupRequest request) {
        return services.queue().enqueue(BackupTask.JOB.request(request));
    }

    private void requireOutsideTables(Location location) throws IOException, RejectedRequestException {
        Optional<TableName> table = TableLayout.of(services.backup().source()).tableAround(location);
        if (table.isPresent()) {
            throw new RejectedRequestException(
                    Reason.CONFLICT,
                    "The location " + location + " is within table " + table.get()
                            + ", so a restore of that table would remove the backups."
                            + " Choose a location outside the tables. If that table's directory holds nothing but backups,"
                            + " you can instead make the location a root of its own:"
                            + " list it together with the present roots in backup-roots, and restart the node.");
        }
    }

    private void requireTables(List<TableName> requested) throws RejectedRequestException {
        if (requested.isEmpty()) {
            return;
        }
        Set<TableName> existing;
        try {
            existing = Set.copyOf(writer.tables(services.backup()));
        } catch (Exception e) {
            LOG.warn("The host cannot list its tables now; the job will find out whether {} exist", requested, e);
            return;
        }
        for (TableName table : requested) {
            if (!existing.contains(table)) {
                throw RejectedRequestException.noTable(Reason.NOT_FOUND, table, "to back up", existing.stream());
            }
        }
    }

    /** Returns the id under which a new backup is stored. It differs from the client's if an earlier backup with that id was deleted. */
    private BackupId unused(BackupId clientId, Location location, BackupRepository repository)
            throws IOException, RejectedRequestException {
        StoredManifests manifests = repository.manifests();
        // One round of requests shows that an id is new, as most are. Only the job's lock reserves the id.
        ParallelRequest<BackupId> latest = new ParallelRequest<>(() -> manifests.latest(clientId));
        ParallelRequest<Boolean> isLocked =
                new ParallelRequest<>(() -> repository.locks().isLocked(clientId));
        ParallelRequest<Boolean> isDecided = new ParallelRequest<>(
                () -> repository.stat(new BackupNames(clientId).manifest()).isPresent());
        repository.requests().all(latest, isLocked, isDecided);
        BackupId last = latest.get();
        if (last.equals(clientId) && !isLocked.get() && !isDecided.get()) {
            return last;
        }
        // A commit between these two reads does no harm: the job itself never overwrites a manifest.
        try {
            Optional<Manifest> decided = manifests.read(last);
            if (decided.isEmpty()) {
                if (repository.locks().isLocked(last)) {
                    String delete = services.backup().request("DELETE", "/backups/" + clientId) + "?unfinished=true";
                    throw conflict(
                            clientId,
                            "is being written, or was left unfinished. Choose another id. If the node that wrote it is gone, "
                                    + RepositoryFactory.withLocation(delete, location) + " frees the id.");
                }
                return last;
            }
            if (decided.get().status().isBackup()) {
                throw conflict(clientId, "exists already at this location. Choose another id.");
            }
            if (last.use() == BackupId.MAX_USES) {
                throw conflict(clientId, "is gone, but its id has been used too often. Choose another id.");
            }
            return last.withUse(last.use() + 1);
        } catch (BadManifestException e) {
            throw conflict(
                    clientId, "exists already at this location, with an unreadable manifest. Choose another id.");
        }
    }

    private static RejectedRequestException conflict(BackupId id, String stateAndRemedy) {
        return new RejectedRequestException(Reason.CONFLICT, "Backup '" + id + "' " + stateAndRemedy);
    }

    /** Tells whether this node has a pending or running job for the backup. Such a job may not have locked the id yet. */
    private boolean isSubmitted(BackupId id, Location location) {
        return services.queue()
                .tasks(BackupTask.JOB)
                .filter(task -> !task.state().isFinal())
                .map(BackupTask.JOB::inputOf)
                .anyMatch(request -> request.id().clientId().equals(id.clientId())
                        && request.location().equals(location));
    }

    /** Returns the locations that recorded jobs of this node have written to. They may contain files of incomplete backups. */
    public Set<Location> locations() {
        return services.queue()
                .tasks(BackupTask.JOB)
                .map(job -> BackupTask.JOB.inputOf(job).location())
                .collect(Collectors.toSet());
    }
}
