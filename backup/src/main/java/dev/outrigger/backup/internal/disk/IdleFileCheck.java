package dev.outrigger.backup.internal.disk;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.outrigger.backup.internal.disk.OpenFiles.WrittenInodes;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Tells which files are at rest: old enough, and not open or mapped for writing in this process. One scan of the process's open files serves many
 * queries, and the first query triggers it. Safe for use by many threads.
 *
 * <p>The age of a file is measured at the time of the scan. So a file that the host opens and writes after the scan counts as too young.
 */
public final class IdleFileCheck {

    /** The timestamp resolution of some file systems. A write to a file that is older than this always changes its modification time. */
    public static final long MIN_AGE_NANOS = SECONDS.toNanos(2);

    private static final Log LOG = Log.of("outrigger.backup");

    private static final long MIN_VALID_NANOS = SECONDS.toNanos(1);

    /** A scan is reused for this multiple of its own duration, which bounds the cost for a process with many descriptors. */
    private static final int SHARE_OF_TIME = 20;

    private final Path process;
    private final InstantSource clock;

    // Guarded by this.
    private Optional<Look> last = Optional.empty();

    /** @param written empty if the system does not report them */
    private record Look(long beginNanos, long validNanos, Optional<WrittenInodes> written) {

        boolean isValidAt(long nowNanos) {
            return nowNanos >= beginNanos && nowNanos - beginNanos < validNanos;
        }
    }

    public IdleFileCheck() {
        this(Path.of("/proc/self"), InstantSource.system());
    }

    /** Lets tests simulate other systems and control the time. */
    public IdleFileCheck(Path process, InstantSource clock) {
        this.process = process;
        this.clock = clock;
    }

    /**
     * Tells whether a file is at rest. One whose time lies in the future is not, since its age is unknown.
     *
     * @param clockOffset how far the clock of the file system is ahead of this machine's
     */
    public boolean isAtRest(FileIdentity file, Duration clockOffset) {
        return isAtRest(file, clockOffset, false);
    }

    /**
     * Tells whether a file is at rest.
     *
     * @param isAppendOnly whether each write of the host changes its length. It may then be open for writing. It must not be mapped, because
     *     a write through a mapping changes neither the length nor always the time
     */
    public synchronized boolean isAtRest(FileIdentity file, Duration clockOffset, boolean isAppendOnly) {
        Look look = look();
        return file.modifiedNanos() <= look.beginNanos() + clockOffset.toNanos() - MIN_AGE_NANOS
                && look.written()
                        .filter(written -> isAppendOnly || !written.open().contains(file.inode()))
                        .filter(written -> !written.mapped().contains(file.inode()))
                        .isPresent();
    }

    /** Returns false if the system does not tell which files are open. No file is at rest then. Does not trigger a scan. */
    public boolean isKnown() {
        return OpenFiles.isTold(process);
    }

    private Look look() {
        long begin = MILLISECONDS.toNanos(clock.millis());
        if (last.isEmpty() || !last.get().isValidAt(begin)) {
            long started = System.nanoTime();
            Optional<WrittenInodes> written = readWritten();
            long valid = Math.max(MIN_VALID_NANOS, (System.nanoTime() - started) * SHARE_OF_TIME);
            last = Optional.of(new Look(begin, valid, written));
        }
        return last.get();
    }

    private Optional<WrittenInodes> readWritten() {
        try {
            return OpenFiles.readWrittenInodes(process);
        } catch (IOException | DirectoryIteratorException | NumberFormatException e) {
            LOG.debug("The open files of the process cannot be listed, so each file may be open for writing", e);
            return Optional.empty();
        }
    }
}
