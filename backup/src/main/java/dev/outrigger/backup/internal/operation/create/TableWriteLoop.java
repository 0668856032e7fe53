package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Writes the tables of one {@link BackupAttempt}. A table that fails does not affect the others. Used by one thread, once. */
final class TableWriteLoop {

    private static final Log LOG = Log.of("outrigger.backup");

    private final TableWriter writer;
    private final AttemptContext attempt;
    private final BackupRequest request;
    private final CrossAttemptState snapshots;
    private final JobControl control;
    private final Map<TableName, ManifestTable> done = new HashMap<>();

    // The failures that concern other tables too. They are handled when no table runs.
    private final Map<TableName, StaleSnapshotException> stale = new LinkedHashMap<>();
    private final List<Unfit> unfit = new ArrayList<>();

    private List<TableName> requested = List.of();
    private boolean storeWasFull;

    /** A table that did not fit into the store. */
    private record Unfit(TableName table, long bytes, StoreFullException reason) {}

    TableWriteLoop(TableWriter writer, AttemptContext attempt) {
        this.writer = writer;
        this.attempt = attempt;
        this.request = attempt.request();
        this.snapshots = attempt.snapshots();
        this.control = attempt.control();
    }

    /** Returns the requested tables, each complete or failed. */
    List<ManifestTable> write() throws IOException, BackupConflictException {
        control.throwIfStopped(); // A canceled job only has to clean up.
        requested = requestedTables();
        if (request.tables().isEmpty()) {
            TableLayout.of(attempt.context().source()).warnings().forEach(attempt::warn);
        }
        attempt.size().expect(requested);
        done.putAll(completedTables());
        done.values()
                .forEach(table -> attempt.size()
                        .add(table.name(), table.rawBytes(), table.shards().size()));
        List<TableName> missing =
                requested.stream().filter(table -> !done.containsKey(table)).toList();
        writer.begin(missing, attempt);
        done.values().forEach(this::close);
        expect(missing);
        try (RunningTables running = new RunningTables(attempt)) {
            try {
                while (done.size() < requested.size()) {
                    writeMissing(running);
                    failLargestUnfit();
                    retakeStale();
                }
            } catch (Exception | Error e) {
                running.stop(e).forEach(this::keepForNextAttempt);
                throw e;
            }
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

    /** Writes the tables that are not done, until a snapshot is stale or the store is full. */
    private void writeMissing(RunningTables running) throws IOException, BackupConflictException {
        for (TableName table : requested) {
            if (!done.containsKey(table) && awaitTurn(running, table)) {
                control.throwIfStopped();
                handle(table, 0, () -> writer.write(table, attempt, running));
            }
        }
        for (Optional<RunningTables.Running> ended = running.awaitAny();
                ended.isPresent();
                ended = running.awaitAny()) {
            handle(ended.get());
        }
    }

    /** Waits until the table may begin. Returns false if a stale snapshot or a full store must be handled first. */
    private boolean awaitTurn(RunningTables running, TableName table) throws IOException, BackupConflictException {
        while (stale.isEmpty() && unfit.isEmpty()) {
            Optional<RunningTables.Running> ended = storeWasFull ? running.awaitAny() : running.awaitTurn(table);
            if (ended.isEmpty()) {
                return true;
            }
            handle(ended.get());
        }
        return false;
    }

    /** Fails the largest table that did not fit, since it may have taken the others' space. They are retried one by one once its files are gone. */
    private void failLargestUnfit() throws IOException {
        if (!unfit.isEmpty()) {
            Unfit largest = Collections.max(unfit, Comparator.comparingLong(Unfit::bytes));
            unfit.clear();
            storeWasFull = true;
            end(failTable(largest.table(), largest.reason()));
        }
    }

    private void retakeStale() throws IOException {
        for (Map.Entry<TableName, StaleSnapshotException> table : stale.entrySet()) {
            if (snapshots.canRetake(table.getKey())) { // Otherwise it was just taken together with another one.
                attempt.warn(Sentences.join(
                        "Table " + table.getKey()
                                + " needed a second snapshot, which copies all files except unchanged immutable ones",
                        String.valueOf(table.getValue().getMessage())));
                // The written files stay until the commit or abort, since a later attempt may have taken them over.
                List<TableName> again = snapshots.retake(table.getKey(), attempt.context());
                again.forEach(done::remove);
                expect(again);
            }
        }
        stale.clear();
    }

    private void keepForNextAttempt(RunningTables.Running table) {
        try {
            close(table.result());
        } catch (StaleSnapshotException e) {
            snapshots.markStale(table.name, e);
        } catch (Exception | Error e) {
            LOG.debug("Backup {}: table {} is left to the next attempt", request.id(), table.name, e);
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
    private Map<TableName, ManifestTable> completedTables() throws IOException {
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
            } else if (other != null && snapshots.find(name).isEmpty()) { // An open snapshot is newer.
                control.throwIfStopped();
                if (verifier.isIntact(other)) {
                    kept.put(name, other);
                }
            }
        }
        // Unchanged tables rely on the piece that another one has written. If that one is gone, they cost no upload.
        boolean hasLostOwnPiece = (snapshots.hasOwnPiece() || hasOwnPiece(recorded)) && !hasOwnPiece(kept);
        if (hasLostOwnPiece) {
            kept.clear();
        }
        snapshots.retainCompleted(kept.keySet());
        return kept;
    }

    private static boolean hasOwnPiece(Map<TableName, ManifestTable> tables) {
        return tables.values().stream()
                .flatMap(table -> table.shards().stream())
                .anyMatch(ManifestShard::hasAddedPieces);
    }

    private void handle(RunningTables.Running ended) throws IOException, BackupConflictException {
        handle(ended.name, ended.bytes, () -> Optional.of(ended.result()));
    }

    /** @param step returns the table unless it is still running */
    private void handle(TableName table, long bytes, Callable<Optional<ManifestTable>> step)
            throws IOException, BackupConflictException {
        Optional<ManifestTable> ended = Optional.empty();
        try {
            ended = step.call();
        } catch (JobStoppedException | BackupConflictException e) {
            throw e;
        } catch (StaleSnapshotException e) {
            if (snapshots.canRetake(table)) {
                snapshots.markStale(table, e);
                stale.put(table, e);
            } else {
                ended = Optional.of(failTable(table, e));
            }
        } catch (StoreFullException e) {
            unfit.add(new Unfit(table, bytes, e));
        } catch (StoreException | OutOfMemoryError e) {
            throw e; // This says nothing about the table. The next attempt continues.
        } catch (Exception | Error e) { // A bad block of a mapped file is an InternalError.
            ended = Optional.of(failTable(table, e));
        }
        if (ended.isPresent()) {
            end(ended.get());
        }
    }

    private void end(ManifestTable table) throws IOException {
        close(table);
        done.put(table.name(), table);
        attempt.size().add(table.name(), 0, 0); // It has failed if its size is still unknown.
        attempt.lock().recordIfDue(requested.size());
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
