package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.CurrentJobStopSignal;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.operation.create.CrossAttemptState.OpenTable;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Writes tables from the snapshots of this node. */
public final class LocalTableWriter implements TableWriter {

    @Override
    public boolean isOnlyNode() {
        return true;
    }

    @Override
    public List<TableName> tables(BackupContext context) throws Exception {
        return context.source().tables();
    }

    /** Nobody else writes under the lock, so the id of the process is enough. */
    @Override
    public String newAttemptId(BackupContext context) {
        return context.bootId();
    }

    @Override
    public void begin(List<TableName> missing, AttemptContext attempt) throws IOException {
        attempt.bases(); // The listing can take a minute, and a snapshot may keep its engine paused.
        attempt.snapshots().openTogether(missing, attempt.context());
        attempt.snapshots().listed().forEach(attempt.size()::add);
    }

    @Override
    public List<Integer> expectedShards(TableName table, AttemptContext attempt) {
        return attempt.snapshots().shards(table);
    }

    @Override
    public Optional<ManifestTable> write(TableName table, AttemptContext attempt, RunningTables running)
            throws Exception {
        Optional<OpenTable> open = CurrentJobStopSignal.call(
                attempt.control(),
                () -> attempt.snapshots().open(table, attempt.request().id(), attempt.context()));
        if (open.isEmpty()) {
            return Optional.of(ManifestTable.failed(table, TableWriter.noSuchTable(table)));
        }
        attempt.size().add(open.get().files());
        TableLayout.of(attempt.context().source())
                .warnings(open.get().snapshot())
                .forEach(attempt::warn);
        running.start(open.get());
        return Optional.empty();
    }

    @Override
    public void discard(ManifestTable failed, AttemptContext attempt) throws IOException {
        List<ObjectName> files = attempt.lock().ownFiles(failed.name());
        // The store may fail while it removes them. Then the next attempt must not count on any of them.
        attempt.writtenObjects().forget(files);
        attempt.snapshots().close(failed);
        // The lock names them, so its release tries again.
        Housekeeping.tryRemove(
                attempt.request().id(),
                () -> attempt.repository().removal(JobControl.NONE).removeOwn(files));
    }
}
