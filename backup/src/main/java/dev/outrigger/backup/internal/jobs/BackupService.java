package dev.outrigger.backup.internal.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.create.BackupRequest;
import dev.outrigger.backup.internal.create.TableWriter;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.manifest.BadManifestException;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.RuleName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskRequest;
import java.io.IOException;
import java.util.List;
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

    /**
     * Submits a backup.
     *
     * @param tables in the requested order; empty for all tables
     * @param rule that may delete the backup; empty if only an operator may
     * @return the job
     * @throws RejectedRequestException if the location is not allowed, the store is not suitable, the id is in use, or a table does not exist
     * @throws IOException if the store fails
     */
    public Task submit(BackupId id, Location location, List<TableName> tables, Optional<RuleName> rule)
            throws IOException, RejectedRequestException {
        BackupId unused;
        try (BackupRepository repository = services.repositories().open(location)) {
            requireOutsideTables(location);
            services.repositories().capabilities(repository);
            if (isSubmitted(id, location)) {
                throw conflict(id, "that is not being written", "wait for its job");
            }
            unused = unused(id, repository);
        }
        byte[] request = request(unused, location, tables, rule);
        if (request.length > TaskRequest.MAX_PAYLOAD_BYTES) {
            throw new RejectedRequestException(
                    Reason.MALFORMED, "table_names: " + tables.size() + " (expected: fewer, or all by naming none)");
        }
        requireTables(tables);
        return enqueue(request);
    }

    /**
     * Submits a scheduled backup of all tables, unless that has happened. Does not ask the store: the id is new, and if the store does not
     * answer or refuses, the job waits or fails like any other.
     */
    public void submitScheduled(BackupId id, Location location, Optional<RuleName> rule) {
        if (services.queue()
                .tasks(BackupTask.TYPE)
                .map(task -> BackupRequest.decode(task.payload()))
                .noneMatch(request -> request.id().equals(id))) {
            enqueue(request(id, location, List.of(), rule));
        }
    }

    private byte[] request(BackupId id, Location location, List<TableName> tables, Optional<RuleName> rule) {
        return new BackupRequest(
                        id,
                        location,
                        tables,
                        services.backup().newToken(),
                        services.backup().clock().instant(),
                        rule)
                .encode();
    }

    private Task enqueue(byte[] request) {
        return services.queue().enqueue(TaskRequest.of(BackupTask.TYPE, new String(request, UTF_8)));
    }

    private void requireOutsideTables(Location location) throws IOException, RejectedRequestException {
        Optional<TableName> table = TableLayout.of(services.backup().source()).tableAround(location);
        if (table.isPresent()) {
            throw new RejectedRequestException(
                    Reason.CONFLICT,
                    "location: '" + location + "' is within table " + table.get()
                            + ", which a restore would replace (expected: one outside the tables, or a root of its own)");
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
                throw RejectedRequestException.noTable(Reason.NOT_FOUND, table, "that exists", existing.stream());
            }
        }
    }

    /** Returns the id under which a new backup is stored. It differs from the client's if an earlier backup with that id was deleted. */
    private BackupId unused(BackupId clientId, BackupRepository repository)
            throws IOException, RejectedRequestException {
        StoredManifests manifests = repository.manifests();
        BackupId last = manifests.latest(clientId);
        try {
            Optional<Manifest> decided = manifests.read(last);
            if (decided.isEmpty()) {
                if (repository.locks().isLocked(last)) {
                    throw conflict(
                            clientId,
                            "that is not being written",
                            "if its node is gone, delete it with unfinished=true");
                }
                return last;
            }
            if (decided.get().status().isBackup() || last.use() == BackupId.MAX_USES) {
                throw conflict(clientId, "that is not there", "delete that backup first");
            }
            return last.withUse(last.use() + 1);
        } catch (BadManifestException e) {
            throw conflict(clientId, "that is not there: its manifest is unreadable", "delete that backup first");
        }
    }

    private static RejectedRequestException conflict(BackupId id, String expected, String otherRemedy) {
        return new RejectedRequestException(
                Reason.CONFLICT,
                "backup_id: '" + id + "' (expected: one " + expected + "). Choose another id, or " + otherRemedy);
    }

    /** Tells whether this node has a pending or running job for the backup. Such a job may not have locked the id yet. */
    private boolean isSubmitted(BackupId id, Location location) {
        return services.queue()
                .tasks(BackupTask.TYPE)
                .filter(task -> !task.state().isFinal())
                .map(task -> BackupRequest.decode(task.payload()))
                .anyMatch(request -> request.id().clientId().equals(id.clientId())
                        && request.location().equals(location));
    }

    /** Returns the locations that recorded jobs of this node have written to. They may contain files of incomplete backups. */
    public Set<Location> locations() {
        return services.queue()
                .tasks(BackupTask.TYPE)
                .map(task -> BackupRequest.decode(task.payload()).location())
                .collect(Collectors.toSet());
    }
}
