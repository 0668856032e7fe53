package dev.outrigger.backup.internal.node.cluster.engine;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.host.LeftoverOwner;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.SnapshotAttempt;
import dev.outrigger.backup.spi.SnapshotEngine;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Backs up each member's part of an engine's snapshot as one shard. The description of the table is the name of the snapshot. Safe for use by many threads. */
public record EngineSource(SnapshotEngine engine, MemberParts members, PartDirectory directory)
        implements BackupSource, LeftoverOwner {

    /** Removes the parts that earlier cuts have left on this member. Other sources remove their own. */
    public static void discardParts(BackupSource source) {
        if (source instanceof EngineSource own) {
            own.directory.discardAll();
        }
    }

    /** The last process may have died while the engine wrote a part, so no part is kept for a backup. */
    @Override
    public Leftovers sweepAtStart() {
        directory.discardAll();
        return directory.leftovers();
    }

    @Override
    public List<TableName> tables() {
        return members.tables();
    }

    @Override
    public boolean needsOneCut() {
        return true;
    }

    @Override
    public void takeCut(TableName table, SnapshotAttempt attempt) throws Exception {
        directory.discardAll(); // The disk may have room for only one snapshot.
        try {
            engine.takeSnapshot(attempt.name());
        } catch (Exception e) {
            directory.discardAll();
            throw e;
        }
    }

    @Override
    public Optional<TableSnapshot> snapshot(TableName table) {
        throw new UnsupportedOperationException("A part belongs to an attempt.");
    }

    @Override
    public Optional<TableSnapshot> snapshot(TableName table, SnapshotAttempt attempt) throws IOException {
        if (!table.equals(MemberParts.TABLE)) {
            return Optional.empty();
        }
        ShardDescription shard =
                ShardDescription.of(members.ownShard()).withName(members.self().value());
        return Optional.of(new Part(attempt.name(), directory.list(shard, attempt.name()), directory));
    }

    private record Part(String name, PartFiles files, PartDirectory directory) implements TableSnapshot {

        @Override
        public TableDescription description() {
            return new TableDescription(name, "null", "null", "null");
        }

        @Override
        public List<ShardSnapshot> shards() {
            return List.of(files);
        }

        @Override
        public void close() {
            directory.discard(name);
        }
    }
}
