package dev.outrigger.backup.internal.directory;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.host.TableException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the checkpoints of one table out of the reserve of the volume. The size of a table does not tell what its checkpoint needs, since an
 * engine may link, clone or compact its files. So only the last checkpoint can show that the next one will not fit.
 *
 * <p>Safe for use by many threads, for one checkpoint at a time.
 */
final class CheckpointSpace {

    // Guarded by this.
    private @Nullable Begin begin;
    private long lastNeededBytes;
    private long lastTableBytes;

    private record Begin(FileCopier copier, long usableBytes, long tableBytes) {}

    /** @throws TableException if the checkpoint is known not to fit */
    synchronized void begin(FileCopier copier, long tableBytes) throws TableException {
        double share = tableBytes < lastTableBytes ? (double) tableBytes / lastTableBytes : 1;
        long expected = (long) (lastNeededBytes * share);
        if (!copier.makeRoom(expected)) {
            throw new TableException("The checkpoint was not begun. Judging by the last one, it needs at least "
                    + expected + " bytes, and the volume of the data directory has " + copier.allowedBytes()
                    + " beside the "
                    + copier.reserveBytes()
                    + " that stay free for the application. Free some space, or enlarge the volume.");
        }
        begin = new Begin(copier, copier.usableBytes(), tableBytes);
    }

    /** @throws TableException if the free space has fallen to the reserve, and no replaced table is left to make room */
    void requireReserve(CheckpointDirectory directory) throws TableException {
        FileCopier copier = begun().copier();
        if (!copier.makeRoom(1)) {
            measure(directory);
            throw new TableException(
                    "The checkpoint was given up, because the volume of the data directory had no more than the "
                            + copier.reserveBytes()
                            + " bytes left that stay free for the application. Free some space, or enlarge the volume.");
        }
    }

    /** Remembers what the copy needs. One that has links tells nothing, since the part that the engine copies differs each time. */
    void measure(CheckpointDirectory directory) {
        Begin begun = begun();
        CheckpointDirectory.Usage usage = directory.measure();
        // Holes, clones and compression take less than the lengths, and the host's own writes take space too.
        long taken = begun.usableBytes() - begun.copier().usableBytes();
        if (!directory.isAbandoned()) { // Otherwise a part of the copy is gone.
            remember(usage.hasLinks() ? 0 : Math.min(usage.ownBytes(), taken), begun.tableBytes());
        }
    }

    private synchronized Begin begun() {
        return requireNonNull(begin);
    }

    private synchronized void remember(long neededBytes, long tableBytes) {
        lastNeededBytes = neededBytes;
        lastTableBytes = tableBytes;
    }
}
