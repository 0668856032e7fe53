package dev.outrigger.backup.spi;

import dev.outrigger.backup.internal.disk.FileHeadAndTail;
import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.disk.IdleFileCheck;
import dev.outrigger.backup.internal.disk.ImmutableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Opens a file of {@link ShardFile#immutable}.
 *
 * @param bytes the length in the snapshot
 */
record ImmutableFileOpener(Path file, long bytes) implements ShardFile.Opener, ImmutableFile {

    @Override
    public InputStream open() throws IOException {
        return Files.newInputStream(file);
    }

    @Override
    public Optional<FileIdentity> identity() {
        try (InputStream in = open()) {
            return FileIdentity.of(file, bytes, FileHeadAndTail.read(in, bytes));
        } catch (IOException e) {
            return Optional.empty(); // The read that follows reports the failure.
        }
    }

    @Override
    public boolean isAtRest(FileIdentity identity, IdleFileCheck idleCheck) {
        return idleCheck.isAtRest(identity, Duration.ZERO);
    }
}
