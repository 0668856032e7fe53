package dev.outrigger.backup.internal.store.file;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the operation that a file system lacks, after the test of a location has failed. Used once, by one thread. */
final class MissingOperation {

    private final Path directory;
    private final ObjectName name;
    private final FileSystemCalls calls;

    /** Completes "cannot". Empty while the operation is one that every file system has. */
    private Optional<String> current = Optional.empty();

    /** @param name of the probe, so that the next probe removes what a crash leaves of these files */
    MissingOperation(Path directory, ObjectName name, FileSystemCalls calls) {
        this.directory = directory;
        this.name = name;
        this.calls = calls;
    }

    /** Returns a failure that names the operation. Returns the given one if all operations work, or if one fails for a known cause. */
    StoreException explain(StoreException failure, FileLocation location) {
        try {
            tryEach();
        } catch (IOException e) {
            if (current.isPresent() && DiskErrors.mayBeUnsupported(e)) {
                Diagnosis diagnosis = new Diagnosis(
                        "The file system of " + location.directory() + " cannot " + current.get() + ".",
                        "Backups need that to survive a crash. Use other mount options, another file system or a bucket.");
                return new StoreException(Kind.REFUSED, diagnosis.andLogHas("the error"), e);
            }
            failure.addSuppressed(e);
        }
        return failure;
    }

    private void tryEach() throws IOException {
        Path renamed = TemporaryFile.newPath(directory, name);
        Closeable removal = () -> Files.deleteIfExists(renamed);
        // The files stay empty, so that a quota cannot be mistaken for a missing operation.
        try (removal;
                TemporaryFile first = TemporaryFile.create(directory, name, calls);
                TemporaryFile second = TemporaryFile.create(directory, name, calls)) {
            current = Optional.of("sync a file");
            first.force();
            second.force();
            current = Optional.of("rename a file");
            calls.rename(first.path(), renamed);
            current = Optional.of("replace a file by renaming another");
            calls.rename(second.path(), renamed);
            current = Optional.of("sync a directory");
            calls.forceDirectory(directory);
            current = Optional.empty();
        }
    }
}
