package dev.outrigger.secrets;

import dev.outrigger.internal.file.BoundedInput;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileFailures;
import dev.outrigger.internal.file.LockFile;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.secrets.SecretStoreException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * The file of a keystore. It is always read and replaced as a whole.
 *
 * <p>To replace it, the new content is written to {@code .NAME.tmp}, forced to the disk and renamed, and the directory is
 * forced: after a crash the file has the old content or the new. Writers of all processes lock the separate file
 * {@code .NAME.lock}, since each change replaces the keystore file itself.
 */
final class KeystoreFile {

    static final int MAX_BYTES = 16 * 1024 * 1024;

    static final Duration LOCK_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration LOCK_RETRY_DELAY = Duration.ofMillis(20);

    private final Path path;

    KeystoreFile(Path path) {
        this.path = path.toAbsolutePath();
    }

    Path path() {
        return path;
    }

    boolean exists() {
        return Files.exists(path);
    }

    /**
     * Reads the whole file.
     *
     * @throws SecretStoreException with {@link Reason#UNREADABLE}
     */
    byte[] read() {
        try {
            return BoundedInput.read(path, MAX_BYTES);
        } catch (IOException e) {
            throw new SecretStoreException(
                    Reason.UNREADABLE, FileFailures.explain("Cannot read the keystore " + path, e), e);
        }
    }

    /**
     * Runs an action while no other process, and no other keystore of this process, changes the file.
     *
     * @throws SecretStoreException with {@link Reason#BUSY} if another writer does not finish within 3 s, or {@link Reason#NOT_WRITTEN} if
     *     the lock file cannot be created or locked
     */
    <T> T withLock(Supplier<T> action) {
        Path target = target();
        Path lockFile = target.resolveSibling("." + target.getFileName() + ".lock");
        try {
            LockFile lock = lock(lockFile);
            try {
                return action.get();
            } finally {
                lock.close();
            }
        } catch (IOException e) {
            throw notWritten(e);
        }
    }

    private LockFile lock(Path lockFile) throws IOException {
        long deadline = System.nanoTime() + LOCK_TIMEOUT.toNanos();
        do {
            Optional<LockFile> lock = LockFile.tryLock(lockFile);
            if (lock.isPresent()) {
                return lock.get();
            }
            LockSupport.parkNanos(LOCK_RETRY_DELAY.toNanos());
        } while (System.nanoTime() - deadline < 0);
        throw new SecretStoreException(
                Reason.BUSY, path, "is locked by another process that changes it. Try again in a few seconds.");
    }

    /**
     * Replaces the content. The caller holds the lock.
     *
     * @throws SecretStoreException with {@link Reason#NOT_WRITTEN}
     */
    void replace(byte[] bytes) {
        Path target = target();
        try {
            DurableFile.commit(target, bytes);
        } catch (IOException e) {
            throw notWritten(e);
        }
    }

    /** Resolves symbolic links, so that a link is kept and the temporary file is in the directory of the real file. */
    private Path target() {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path; // The file does not exist yet.
        }
    }

    private SecretStoreException notWritten(IOException e) {
        return new SecretStoreException(
                Reason.NOT_WRITTEN, IoCause.of(e).explain("Cannot write the keystore " + path), e);
    }
}
