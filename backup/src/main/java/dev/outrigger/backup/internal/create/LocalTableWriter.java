package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.CurrentJob;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.create.BackupSnapshots.OpenTable;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.manifest.TableMetadata;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ObjectName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

    /** Writes the shards that an earlier attempt in this process has not written from the same snapshot. */
    @Override
    public ManifestTable write(TableName table, AttemptContext attempt) throws Exception {
        Optional<OpenTable> open =
                CurrentJob.call(attempt.control(), () -> attempt.snapshots().open(table, attempt.context()));
        if (open.isEmpty()) {
            return ManifestTable.failed(table, TableWriter.noSuchTable(table));
        }
        ListedTable files = open.get().files();
        Map<Integer, ManifestShard> written = open.get().written();
        attempt.size().add(files);
        TableLayout.of(attempt.context().source())
                .warnings(open.get().snapshot())
                .forEach(attempt::warn);
        byte[] metadata = new TableMetadata(
                        table,
                        files.description(),
                        files.shards().stream().map(ListedShard::description).toList())
                .encode();

        List<ListedShard> missing = files.shards().stream()
                .filter(shard -> !written.containsKey(shard.id()))
                .toList();
        TableBackup backup = new TableBackup(table, attempt);
        BackupNames names =
                backup.lockNames(missing.stream().map(ListedShard::id).toList(), metadata);
        attempt.control().phase("table " + table, files.bytes(), files.shards().size());
        new ShardBackup(
                        attempt.context(),
                        attempt.repository(),
                        attempt.writtenObjects(),
                        attempt.control(),
                        attempt.request().requestedAt(),
                        attempt.snapshots()::addRead)
                .writeAll(
                        table,
                        missing,
                        names,
                        attempt.bases(),
                        (shard, entry, stored) -> written.put(shard.id(), entry));
        return backup.finish(
                metadata,
                List.copyOf(new TreeMap<>(written).values()),
                Optional.of(open.get().takenAt()));
    }

    @Override
    public void discard(ManifestTable failed, AttemptContext attempt) throws IOException {
        List<ObjectName> files = attempt.lock().ownFiles(failed.name());
        // The store may fail while it removes them. Then the next attempt must not count on any of them.
        attempt.writtenObjects().forget(files);
        attempt.snapshots().close(failed);
        attempt.repository().removal(JobControl.NONE).removeOwn(files);
    }
}
