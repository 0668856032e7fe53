package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.knownfiles.KnownShardUpdate;
import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.disk.ImmutableFile;
import dev.outrigger.backup.internal.format.archive.KnownFileSkipping;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.internal.repository.pieces.PieceWriter;
import dev.outrigger.backup.spi.ShardFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Decides for each file of a shard whether it is skipped, and compares the known files that are read. Any doubt means reading the file. The rules are
 * in the description of the package {@code knownfiles}. Used by one thread, once.
 */
final class ShardFileSkipping implements KnownFileSkipping {

    private final TableFileSkipping table;
    private final int shard;
    private final int maxPieceBytes;
    private final JobControl control;
    private final Optional<PieceWriter> run;
    private final Optional<Sha256> base;

    /** Null while the shard is unknown and no immutable file was seen, so that hosts without such files use no memory for it. */
    private @Nullable KnownShardUpdate update;

    /** The identified file that is being read. */
    private @Nullable Reading reading;

    /** Why the large or immutable files so far were read. */
    private @Nullable FullReadReason whyRead;

    private boolean hasSkipped;
    private boolean hasFoundDifference;

    private record Reading(ImmutableFile file, FileIdentity identity, boolean wasAtRest, int firstLine) {}

    /**
     * @param run writes the pieces; empty for a full backup, which only compares files
     * @param base the identity of the shard in the previous backup, from whose list the lines of skipped files are copied
     */
    ShardFileSkipping(
            TableFileSkipping table,
            int shard,
            int maxPieceBytes,
            JobControl control,
            Optional<PieceWriter> run,
            Optional<Sha256> base) {
        this.table = table;
        this.shard = shard;
        this.maxPieceBytes = maxPieceBytes;
        this.control = control;
        this.run = run;
        this.base = base;
    }

    @Override
    public OptionalInt trySkip(ShardFile file) throws IOException {
        if (!PieceWriter.hasOwnPieces(file.bytes(), maxPieceBytes)) {
            return file.opener() instanceof ImmutableFile ? read(FullReadReason.TOO_SMALL) : OptionalInt.empty();
        }
        if (!(file.opener() instanceof ImmutableFile immutable)) {
            update(false).ifPresent(known -> known.readUnidentified(file.path()));
            return read(FullReadReason.NOT_DECLARED);
        }
        Optional<KnownShardUpdate> known = update(run.isPresent());
        if (known.isEmpty()) {
            return read(FullReadReason.NOT_INCREMENTAL);
        }
        Optional<FileIdentity> identity = identity(immutable, file);
        if (identity.isEmpty()) {
            known.get().readUnidentified(file.path());
            return read(FullReadReason.UNIDENTIFIED);
        }
        int firstLine = run.map(PieceWriter::pieceCount).orElse(0);
        Optional<KnownShardUpdate.InBase> inBase = known.get().find(identity.get(), file.path());
        // The host may have mapped a known file since its last reading.
        boolean isAtRest = immutable.isAtRest(identity.get(), table.idleCheck);
        Optional<FullReadReason> obstacle = tryCopy(file, known.get(), inBase.filter(any -> isAtRest));
        if (obstacle.isPresent()) {
            reading = new Reading(immutable, identity.get(), isAtRest, firstLine);
            return read(obstacle.get());
        }
        known.get().skipped(inBase.orElseThrow(), file.path(), firstLine);
        hasSkipped = true;
        control.skipped(file.bytes());
        return OptionalInt.of(inBase.orElseThrow().checksum());
    }

    private Optional<KnownShardUpdate> update(boolean evenIfUnknown) {
        if (update == null && (evenIfUnknown || table.knows(shard))) {
            update = table.beginShard(shard, base);
        }
        return Optional.ofNullable(update);
    }

    private static Optional<FileIdentity> identity(ImmutableFile immutable, ShardFile file)
            throws InterruptedIOException {
        try {
            return immutable.identity().filter(identity -> identity.bytes() == file.bytes());
        } catch (IOException e) {
            Interrupts.throwIfInterrupted(e);
            return Optional.empty(); // If the file cannot be read either, that is the better message.
        }
    }

    /** Copies the lines of a file from the previous backup's piece list, or returns why that is not possible. */
    private Optional<FullReadReason> tryCopy(
            ShardFile file, KnownShardUpdate known, Optional<KnownShardUpdate.InBase> inBase) throws IOException {
        if (run.isEmpty()) {
            return Optional.of(FullReadReason.NOT_INCREMENTAL);
        }
        if (!known.knowsBase()) {
            return Optional.of(base.isEmpty() ? FullReadReason.NO_BASE : FullReadReason.UNKNOWN_BASE);
        }
        if (inBase.isEmpty()) {
            return Optional.of(
                    table.idleCheck.isKnown() ? FullReadReason.UNKNOWN_FILES : FullReadReason.UNKNOWN_WRITERS);
        }
        if (table.hasChanged()) {
            return Optional.of(FullReadReason.CHANGE_RECORD);
        }
        if (inBase.get().isDue()) {
            return Optional.of(FullReadReason.DUE);
        }
        return run.get().tryCopyFromBase(inBase.get().firstLine(), file.bytes())
                ? Optional.empty()
                : Optional.of(FullReadReason.UNCONFIRMED);
    }

    private OptionalInt read(FullReadReason why) {
        if (whyRead == null || why.compareTo(whyRead) > 0) {
            whyRead = why;
            // These reasons apply to all files, so log them now for an operator who watches a long backup.
            if (why.compareTo(FullReadReason.CHANGE_RECORD) >= 0 && !hasSkipped) {
                table.log(shard, why);
            }
        }
        return OptionalInt.empty();
    }

    @Override
    public void wasRead(ShardFile file, int checksum) throws IOException, InterruptedException {
        Reading read = reading;
        reading = null;
        if (read == null || update == null) {
            return;
        }
        Optional<FileIdentity> now = identity(read.file(), file);
        boolean isSame = now.equals(Optional.of(read.identity()));
        if (now.isPresent() && !isSame) { // It may be another file, whose checksum says nothing about the known one.
            update.readUnidentified(file.path());
        } else if (!isSame && update.contradicts(read.identity(), file.path(), checksum)) {
            // The host has truncated it and appended again, so the backup would have a mix of both contents.
            read.file().markChanged();
            throw new StaleSnapshotException(file.path());
        } else if (update.read(read.identity(), file.path(), checksum, read.wasAtRest() && isSame, read.firstLine())) {
            table.foundDifference();
            if (!hasFoundDifference) { // The process may not live to see the end of a long shard.
                hasFoundDifference = true;
                table.recordDifferences();
            }
        }
    }

    /**
     * Records the differences. Called after the tar has ended, and before the shard is committed.
     *
     * @param identity of the entry that the manifest will have
     */
    void finish(Sha256 identity) throws IOException, InterruptedException {
        update(false).ifPresent(known -> known.finish(identity, run.isPresent()));
        table.recordDifferences();
        // If there is no earlier backup and no large immutable file, a full read is expected and is not logged.
        if (whyRead != null
                && !hasSkipped
                && (whyRead.compareTo(FullReadReason.NOT_DECLARED) > 0 || base.isPresent())) {
            table.log(shard, whyRead);
        }
    }
}
