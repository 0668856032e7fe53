package dev.outrigger.backup.internal.base.disk;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.outrigger.log.Log;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;

/**
 * Tells which files are at rest: old enough, and not open or mapped for writing in this process. A look at the process serves many files,
 * and the first question causes the first look. Safe for use by many threads.
 *
 * <p>The age of a file counts at the time of the look. So a file that the host opens and writes after the look is too young for it.
 */
public final class IdleFileCheck {

    /** Some file systems count in steps of this length. A later change of an older file therefore changes its time. */
    public static final long MIN_AGE_NANOS = SECONDS.toNanos(2);

    private static final Log LOG = Log.of("outrigger.backup");

    private static final long MIN_VALID_NANOS = SECONDS.toNanos(1);

    /** The looks take at most this part of the time, however many descriptors the process has. */
    private static final int SHARE_OF_TIME = 20;

    private final Path process;
    private final InstantSource clock;

    // Guarded by this.
    private Optional<Look> last = Optional.empty();

    /** @param written the inodes; empty if the system has not told them */
    private record Look(long beginNanos, long validNanos, Optional<Set<Long>> written) {

        boolean isValidAt(long nowNanos) {
            return nowNanos >= beginNanos && nowNanos - beginNanos < validNanos;
        }
    }

    public IdleFileCheck() {
        this(Path.of("/proc/self"), InstantSource.system());
    }

    /** For tests, which stand in for other systems and move the time. */
    public IdleFileCheck(Path process, InstantSource clock) {
        this.process = process;
        this.clock = clock;
    }

    /**
     * Tells whether a file is at rest. One whose time lies in the future is not, since its age is unknown.
     *
     * @param clockOffset how far the clock of the file system is ahead of this machine's
     */
    public synchronized boolean isAtRest(FileIdentity file, Duration clockOffset) {
        Look look = look();
        return file.modifiedNanos() <= look.beginNanos() + clockOffset.toNanos() - MIN_AGE_NANOS
                && look.written().isPresent()
                && !look.written().get().contains(file.inode());
    }

    /** Returns false if the system does not tell which files are open. No file is at rest then. Causes no look. */
    public boolean isKnown() {
        return OpenFiles.isTold(process);
    }

    private Look look() {
        long begin = MILLISECONDS.toNanos(clock.millis());
        if (last.isEmpty() || !last.get().isValidAt(begin)) {
            long started = System.nanoTime();
            Optional<Set<Long>> written = readWritten();
            long valid = Math.max(MIN_VALID_NANOS, (System.nanoTime() - started) * SHARE_OF_TIME);
            last = Optional.of(new Look(begin, valid, written));
        }
        return last.get();
    }

    private Optional<Set<Long>> readWritten() {
        try {
            return OpenFiles.readWrittenInodes(process);
        } catch (IOException | DirectoryIteratorException | NumberFormatException e) {
            LOG.debug("The open files of the process cannot be listed, so no file counts as being at rest", e);
            return Optional.empty();
        }
    }
}
