package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ExplainedException;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreFullException;
import dev.outrigger.log.Log;
import dev.outrigger.text.Sentences;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the tables of one {@link BackupAttempt}. A table that fails costs only itself. Used by one thread, once. */
final class BackupTables {

    private static final Log LOG = Log.of("outrigger.backup");

    private final TableWriter writer;
    private final AttemptContext attempt;
    private final BackupRequest request;
    private final BackupSnapshots snapshots;
    private final JobControl control;

    BackupTables(TableWriter writer, AttemptContext attempt) {
        this.writer = writer;
        this.attempt = attempt;
        this.request = attempt.request();
        this.snapshots = attempt.snapshots();
        this.control = attempt.control();
    }

    /** Returns the requested tables, each complete or failed. */
    List<ManifestTable> write() throws IOException, BackupConflictException {
        control.throwIfStopped(); // A canceled job only has to clean up.
        List<TableName> requested = requestedTables();
        if (request.tables().isEmpty()) {
            TableLayout.of(attempt.context().source()).warnings().forEach(attempt::warn);
        }
        attempt.size().expect(requested);
        Map<TableName, ManifestTable> done = completedTables(requested);
        done.values()
                .forEach(table -> attempt.size()
                        .add(table.name(), table.rawBytes(), table.shards().size()));
        List<TableName> missing =
                requested.stream().filter(table -> !done.containsKey(table)).toList();
        writer.begin(missing, attempt);
        done.values().forEach(this::close);
        expect(missing);
        while (done.size() < requested.size()) {
            writeMissing(requested, done);
        }
        control.phase("committing", 0, 0);
        return requested.stream().map(done::get).toList();
    }

    private void expect(List<TableName> tables) throws IOException {
        for (TableName table : tables) {
            attempt.lock().expect(table, writer.expectedShards(table, attempt));
        }
    }

    private void close(ManifestTable table) {
        snapshots.close(table);
        attempt.lock().markDone(table);
    }

    /** Writes the tables that are not done, until a snapshot is stale. */
    private void writeMissing(List<TableName> requested, Map<TableName, ManifestTable> done)
            throws IOException, BackupConflictException {
        for (TableName table : requested) {
            control.throwIfStopped();
            if (done.containsKey(table)) {
                continue;
            }
            try {
                ManifestTable written = backUpTable(table);
                close(written);
                done.put(table, written);
                attempt.size().add(table, 0, 0); // It has failed if its size is still unknown.
                attempt.lock().recordIfDue(requested.size());
            } catch (StaleSnapshotException e) {
                attempt.warn(Sentences.join(
                        "Table " + table
                                + " needed a second snapshot, which copies all files except unchanged immutable ones",
                        String.valueOf(e.getMessage())));
                // What was written stays until the backup is decided: a later attempt may have taken it over.
                List<TableName> again = snapshots.retake(table, attempt.context());
                again.forEach(done::remove);
                expect(again);
                return;
            }
        }
    }

    private List<TableName> requestedTables() throws IOException {
        if (!request.tables().isEmpty()) {
            return request.tables().stream().distinct().toList();
        }
        try {
            return writer.tables(attempt.context()).stream().sorted().distinct().toList();
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new ExplainedException(TableException.explain("The application cannot list its tables", e), e);
        }
    }

    /** Returns the requested tables that earlier attempts have completed, if all their files are intact. */
    private Map<TableName, ManifestTable> completedTables(List<TableName> requested) throws IOException {
        ResumedTableVerifier verifier = new ResumedTableVerifier(attempt);
        Map<TableName, ManifestTable> recorded = new HashMap<>();
        attempt.lock().completedTables().forEach(table -> recorded.put(table.name(), table));
        Map<TableName, ManifestTable> kept = new LinkedHashMap<>();
        for (TableName name : requested) {
            Optional<ManifestTable> own = snapshots.completed(name);
            ManifestTable other = recorded.get(name);
            if (own.isPresent()) {
                control.phase(
                        "table " + name,
                        own.get().rawBytes(),
                        own.get().shards().size());
                kept.put(name, own.get());
            } else if (other != null && !snapshots.isOpen(name)) { // An open snapshot is newer.
                control.throwIfStopped();
                if (verifier.isIntact(other)) {
                    kept.put(name, other);
                }
            }
        }
        return kept;
    }

    private ManifestTable backUpTable(TableName table) throws IOException, BackupConflictException {
        try {
            return writer.write(table, attempt);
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

    private ManifestTable failTable(TableName table, Throwable e) throws IOException {
        Interrupts.throwIfInterrupted(e);
        String error = describe(table, e);
        LOG.warn("Backup {}: table {} failed. {}", request.id(), table, error, e);
        control.log(Sentences.join("Table " + table + " failed", error));
        ManifestTable failed = ManifestTable.failed(table, error);
        writer.discard(failed, attempt);
        if (e instanceof MemberFailedException) {
            attempt.lock().restoreIfReplaced();
        }
        return failed;
    }

    /** Returns a failure's text for clients. It contains no path of this machine; the log has the details. */
    private static String describe(TableName table, Throwable failure) {
        if (failure instanceof StoreFullException full) {
            return full.describe();
        }
        return failure instanceof MemberFailedException
                ? String.valueOf(failure.getMessage())
                : TableException.explain("Cannot take or read the snapshot of table " + table, failure);
    }
}
