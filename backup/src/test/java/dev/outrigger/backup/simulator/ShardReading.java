package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.spi.TableName;
import java.util.HashSet;
import java.util.Set;

/** What a process has read while it wrote one shard. Used by one thread at a time. */
final class ShardReading {

    final Boot boot;
    final ShardState shard;

    private final Set<String> opened = new HashSet<>();

    /** A file, as a node recognizes it. */
    record Key(TableName table, int shard, FileIdentity identity) {}

    ShardReading(Boot boot, ShardState shard) {
        this.boot = boot;
        this.shard = shard;
    }

    void add(String path) {
        opened.add(path);
    }

    boolean hasOpened(String path) {
        return opened.contains(path);
    }

    Key key(DiskFile file) {
        return new Key(shard.table(), shard.id(), file.identity());
    }

    /** Returns whether a node may recognize a file later, if it reads the file now. */
    boolean mayRemember(DiskFile file) {
        return boot.declaresImmutable && file.state() == DiskFile.State.AT_REST;
    }

    /** Returns whether a file has pieces of its own in an incremental backup. */
    boolean hasOwnPieces(DiskFile file) {
        return file.content().length() >= boot.maxPieceBytes / 4;
    }
}
