package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.Throttle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes a shard whose tar has random bytes, the same ones each time. */
record GeneratedShard(BackupContext context, ObjectStore location, int pieces, AtomicInteger piecesRead) {

    static final int PIECE_BYTES = 512;

    private static final SeriesId SERIES = new SeriesId("0123456789ab");

    static GeneratedShard of(Path directory, ObjectStore location, int parallelShards, int pieces) throws IOException {
        return of(directory, location, parallelShards, pieces, new BasePieceMemoryLimit());
    }

    static GeneratedShard of(
            Path directory, ObjectStore location, int parallelShards, int pieces, BasePieceMemoryLimit limit)
            throws IOException {
        TestLocation node = new TestLocation(directory);
        node.pieces = new PieceSettings((at, rule) -> 5, PIECE_BYTES, directory.resolve("spool"), () -> limit, 0);
        return new GeneratedShard(
                node.context(TestLocation.NODE, Throttle.NONE, parallelShards), location, pieces, new AtomicInteger());
    }

    PieceStore store() throws IOException {
        return new PieceStore(location, ManifestSigner.NONE);
    }

    PieceListing readable() throws IOException {
        PieceListing listing = new PieceListing(context.pieces().spoolDirectory());
        store().listReadable(SERIES, listing, JobControl.NONE);
        return listing;
    }

    boolean isUnchanged(ManifestShard shard) throws Exception {
        try (PieceListing readable = readable()) {
            return store().isUnchanged(shard, readable, JobControl.NONE);
        }
    }

    ManifestShard write(String backup, Optional<ManifestShard> base, JobControl control) throws Exception {
        SeriesMarkName.Member member = new SeriesMarkName.Member(SERIES, new BackupId(backup));
        long tarBytes = (long) pieces * PIECE_BYTES;
        try (PieceWorkers workers = new PieceWorkers(context, location.sendLimits(), 1);
                PieceListing readable = readable();
                PieceWriter writer = new PieceWriter(context, store(), workers, member, Recipients.NONE, control)) {
            ArchiveSummary summary = writer.write(base, readable, tarBytes, tar -> {
                SplittableRandom random = new SplittableRandom(1);
                byte[] data = new byte[PIECE_BYTES];
                for (int i = 0; i < pieces; i++) {
                    random.nextBytes(data);
                    tar.write(data, data.length);
                    piecesRead.incrementAndGet();
                }
                return tar.finish(new byte[0], tarBytes, 1);
            });
            ObjectName list = new ObjectName(backup + ".pieces");
            try (ObjectSink sink = location.create(list, summary.bytes())) {
                writer.writeList(sink);
                sink.commit();
            }
            return ManifestShard.of(
                    ShardDescription.of(0),
                    list,
                    summary,
                    Recipients.NONE,
                    TestLocation.NODE,
                    Optional.of(writer.pieces()));
        }
    }
}
