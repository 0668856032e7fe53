package dev.outrigger.backup.internal.disk;

import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.runtime.DaemonThreadPool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Forces many files and directories to the disk while others are still written. Several threads do so at once, because the file system then
 * writes its journal once for all of them: thousands of small files take a tenth of the time. If there are more than a hundred files, the
 * whole file system is synced, where this is supported. This takes a third less CPU time, and also writes unrelated data.
 *
 * <p>Used by one thread. Its own threads are daemons. They start with the first file, and have ended when {@link #await} or {@link #close}
 * returns. At most 1,000 names wait: if the disk is slower, the calling thread does a part of the work.
 */
public final class ParallelFileSync implements AutoCloseable {

    /**
     * The threads mostly wait for the disk. The more threads wait, the more files one write of the journal covers. Half as many threads
     * take an eighth longer.
     */
    private static final int MAX_THREADS = 32;

    private static final int MAX_QUEUED = 1_000;

    private static final int MAX_SINGLE_SYNCS = 100;

    /** After so many files the file system is synced, so that the disk writes while the next files are created. */
    private static final int MAX_BATCH = 1_500;

    /** The maximum number of large files that are forced at once. */
    private static final int MAX_LARGE_FILES = 4;

    private final Path root;
    private final Optional<FileSystemSync> fileSystem;
    private final DaemonThreadPool threads = DaemonThreadPool.of("disk-sync", MAX_THREADS);
    private final Semaphore places = new Semaphore(MAX_THREADS + MAX_QUEUED);
    private final Semaphore largeFiles = new Semaphore(MAX_LARGE_FILES);
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private int singleSyncs;
    private boolean batches;
    private int batched;
    private volatile boolean stopped;

    /**
     * Creates an instance for the files under a directory. Called before they are written.
     *
     * @param root need not exist yet
     */
    public ParallelFileSync(Path root) {
        this(root, LinuxFileSystemSync.of(root));
    }

    /** Creates an instance that closes the given file system when it is closed. */
    ParallelFileSync(Path root, Optional<FileSystemSync> fileSystem) {
        this.root = root;
        this.fileSystem = fileSystem;
    }

    /**
     * Forces the current content of a file or directory to the disk, in the background. {@link #await} waits for it.
     *
     * @param name relative to the root; empty for the root
     * @throws IOException if a file that was added earlier could not be forced
     */
    public void add(String name) throws IOException {
        rethrowFailure();
        if (singleSyncs == MAX_SINGLE_SYNCS && !batches) {
            batches = fileSystem.filter(FileSystemSync::isReliable).isPresent();
        }
        if (!batches) {
            singleSyncs++;
            forceInBackground(name, () -> {});
        } else {
            batched++;
            if (batched == MAX_BATCH) {
                syncFileSystem();
            }
        }
    }

    /**
     * Forces a large file to the disk, in the background. Waits while several large files are being forced, so that the
     * caller is not faster than the disk for long.
     *
     * @throws IOException if a file that was added earlier could not be forced
     */
    public void addLarge(String name) throws IOException {
        rethrowFailure();
        largeFiles.acquireUninterruptibly();
        forceInBackground(name, largeFiles::release);
    }

    private void forceInBackground(String name, Runnable end) {
        execute(() -> {
            try {
                runUnlessFailed(() -> DurableFile.force(root.resolve(name)));
            } finally {
                end.run();
            }
        });
    }

    private void syncFileSystem() {
        batched = 0;
        execute(() -> runUnlessFailed(fileSystem.orElseThrow()::sync));
    }

    private void execute(Runnable step) {
        if (!places.tryAcquire()) {
            step.run();
            return;
        }
        threads.execute(() -> {
            try {
                step.run();
            } finally {
                places.release();
            }
        });
    }

    private void runUnlessFailed(IoAction step) {
        if (stopped || failure.get() != null) {
            return; // After a failure, no thread starts another file.
        }
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            failure.compareAndSet(null, e);
        }
    }

    /**
     * Waits until all files are on the disk. No file may be added afterwards.
     *
     * @throws IOException if a file could not be forced
     * @throws InterruptedException if the thread was interrupted
     */
    public void await() throws IOException, InterruptedException {
        if (batched > 0) {
            syncFileSystem();
        }
        threads.join(() -> stopped = true);
        if (Thread.interrupted()) {
            throw new InterruptedException("interrupted while files were synced to disk");
        }
        rethrowFailure();
    }

    private void rethrowFailure() throws IOException {
        Exception first = failure.get();
        if (first != null) {
            throw CaughtFailures.rethrowIo(first);
        }
    }

    /** Stops the threads. Files that were not forced yet are skipped. */
    @Override
    public void close() {
        stopped = true;
        threads.join(() -> {});
        fileSystem.ifPresent(FileSystemSync::close);
    }
}
