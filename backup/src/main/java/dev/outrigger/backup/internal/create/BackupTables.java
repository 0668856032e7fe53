package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.create.BackupSnapshots.OpenTable;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreFullException;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the tables of one {@link BackupAttempt}. A table that fails costs only itself. Used by one thread, once. */
final class BackupTables {

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupContext context;
    private final Optional<TableWriter> cluster;
    private final BackupRequest request;
    private final BackupRepository repository;
    private final BackupLock lock;
    private final BackupSnapshots snapshots;
    private final JobControl control;
    private final String attemptId;
    private final TableLayout layout;

    BackupTables(
            BackupContext context,
            Optional<TableWriter> cluster,
            BackupRequest request,
            BackupRepository repository,
            BackupLock lock,
            BackupSnapshots snapshots,
            JobControl control,
            String attemptId) {
        this.context = context;
        this.cluster = cluster;
        this.request = request;
        this.repository = repository;
        this.lock = lock;
        this.snapshots = snapshots;
        this.control = control;
        this.attemptId = attemptId;
        this.layout = TableLayout.of(context.source());
    }

    /** Returns the requested tables, each complete or failed. */
    List<ManifestTable> write() throws IOException, BackupConflictException {
        control.throwIfStopped(); // A canceled job only has to clean up.
        List<TableName> requested = requestedTables();
        if (request.tables().isEmpty()) {
            layout.warnings().forEach(this::warn);
        }
        BackupSize size = new BackupSize(requested, control);
        Map<TableName, ManifestTable> done = completedTables(requested);
        done.values()
                .forEach(table ->
                        size.add(table.name(), table.rawBytes(), table.shards().size()));
        if (cluster.isEmpty()) {
            snapshots.openTogether(
                    requested.stream().filter(table -> !done.containsKey(table)).toList(), context);
            snapshots.listed().forEach(size::add);
        }
        done.values().forEach(snapshots::close);
        while (done.size() < requested.size()) {
            writeMissing(requested, done, size);
        }
        control.phase("committing", 0, 0);
        return requested.stream().map(done::get).toList();
    }

    /** Writes the tables that are not done, until a snapshot is stale. */
    private void writeMissing(List<TableName> requested, Map<TableName, ManifestTable> done, BackupSize size)
            throws IOException, BackupConflictException {
        for (TableName table : requested) {
            control.throwIfStopped();
            if (done.containsKey(table)) {
                continue;
            }
            try {
                ManifestTable written = backUpTable(table, size);
                snapshots.close(written);
                done.put(table, written);
                size.add(table, 0, 0); // It has failed if its size is still unknown.
            } catch (StaleSnapshotException e) {
                warn("table " + table + " needed a second snapshot, which copies all files: " + e.getMessage());
                // What was written stays until the backup is decided: a later attempt may have taken it over.
                snapshots.retake(table, context).forEach(done::remove);
                return;
            }
        }
    }

    private void warn(String warning) {
        if (snapshots.addWarning(warning)) {
            LOG.info("Backup {}: {}", request.id(), warning);
            control.log(warning);
        }
    }

    private List<TableName> requestedTables() throws IOException {
        if (!request.tables().isEmpty()) {
            return request.tables().stream().distinct().toList();
        }
        try {
            List<TableName> all = cluster.isPresent()
                    ? cluster.get().tables()
                    : context.source().tables();
            return all.stream().sorted().distinct().toList();
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("the tables cannot be listed", e);
        }
    }

    /** Returns the requested tables that earlier attempts have completed, if all their files are intact. */
    private Map<TableName, ManifestTable> completedTables(List<TableName> requested) throws IOException {
        ResumedTableVerifier verifier = new ResumedTableVerifier(request.id(), repository, context, control);
        Map<TableName, ManifestTable> kept = new HashMap<>();
        for (ManifestTable table : lock.completedTables()) {
            control.throwIfStopped();
            if (requested.contains(table.name()) && isComplete(table, verifier)) {
                kept.put(table.name(), table);
            }
        }
        return kept;
    }

    /** Tells whether the files of a table need not be written. Reads them if another process has written them. */
    private boolean isComplete(ManifestTable table, ResumedTableVerifier verifier) throws IOException {
        if (snapshots.hasCompleted(table)) {
            control.phase(
                    "table " + table.name(), table.rawBytes(), table.shards().size());
            return true;
        }
        // If the snapshot is open, the last attempt has not seen that it completed the table. It writes the metadata
        // again.
        return !snapshots.isOpen(table.name()) && verifier.isIntact(table, snapshots.writtenObjects());
    }

    private ManifestTable backUpTable(TableName table, BackupSize size) throws IOException, BackupConflictException {
        TableBackup tableBackup = new TableBackup(
                context,
                new BackupNames(request.id()),
                repository,
                lock,
                snapshots.writtenObjects(),
                control,
                request.requestedAt());
        try {
            return cluster.isPresent()
                    ? cluster.get()
                            .write(
                                    table,
                                    new TableWriter.Attempt(
                                            request, attemptId, tableBackup, snapshots.writtenObjects(), size, control))
                    : backUpLocally(table, tableBackup, size);
        } catch (JobStoppedException | BackupConflictException e) {
            throw e;
        } catch (StaleSnapshotException e) {
            if (snapshots.canRetake(table)) {
                throw e;
            }
            return failTable(table, e);
        } catch (StoreFullException e) {
            return failTable(table, e);
        } catch (StoreException | OutOfMemoryError e) {
            throw e; // This says nothing about the table. The next attempt continues.
        } catch (Exception | Error e) { // A bad block of a mapped file is an InternalError.
            return failTable(table, e);
        }
    }

    private ManifestTable backUpLocally(TableName table, TableBackup tableBackup, BackupSize size) throws Exception {
        Optional<OpenTable> open = snapshots.open(table, context);
        if (open.isEmpty()) {
            return ManifestTable.failed(table, "there is no such table");
        }
        size.add(open.get().files());
        layout.warnings(open.get().snapshot()).forEach(this::warn);
        return tableBackup.write(open.get());
    }

    private ManifestTable failTable(TableName table, Throwable e) throws IOException {
        Interrupts.throwIfInterrupted(e);
        LOG.warn("Backup {}: table {} failed", request.id(), table, e);
        control.log("table " + table + " failed: " + describe(e));
        ManifestTable failed = ManifestTable.failed(table, describe(e));
        if (cluster.isEmpty()) { // Members use their files again in the next attempt, even if this one is only paused.
            List<ObjectName> files = lock.ownFiles(table);
            // The store may fail while it removes them. Then the next attempt must not count on any of them.
            snapshots.writtenObjects().forget(files);
            snapshots.close(failed);
            repository.removal(JobControl.NONE).removeOwn(files);
        }
        return failed;
    }

    /** Returns a failure's text for clients. It contains no path of this machine; the log has the details. */
    private static String describe(Throwable failure) {
        if (failure instanceof StoreFullException) {
            return "there is no space left at the location";
        }
        return failure instanceof MemberFailedException
                ? String.valueOf(failure.getMessage())
                : TableException.describe(failure, "the table could not be read; the log has more");
    }
}
