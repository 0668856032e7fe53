package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.disk.FileHeadAndTail;
import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.disk.IdleFileCheck;
import dev.outrigger.backup.internal.disk.ImmutableFile;
import dev.outrigger.backup.spi.ShardFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Opens a snapshot's hard link to a live file that the host has declared immutable. A copy never gets this opener: it may get the inode of
 * an earlier copy, and its time says nothing about the live file. The link's path is not stored, because there can be a million links.
 *
 * @param directory of the snapshot
 * @param number of the link, see {@link SnapshotLinkDirectory}; or {@link #BY_NAME}
 * @param ends the {@linkplain FileHeadAndTail#checksum checksum} at the moment of the snapshot, if it was taken
 */
record ImmutableLink(LiveTable table, LiveFile file, Path directory, int number, OptionalLong ends)
        implements ShardFile.Opener, ImmutableFile {

    /** The link has the name of the file, as in a checkpoint. */
    static final int BY_NAME = 0;

    @Override
    public InputStream open() throws IOException {
        return new SnapshotInputStream(table, file, link(), ends);
    }

    /** Returns the file's identity. Repeats the checks of {@link SnapshotInputStream}, because a skipped file is never read through it. */
    @Override
    public Optional<FileIdentity> identity() {
        try {
            FileHeadAndTail now = readEnds();
            if ((ends.isPresent() && ends.getAsLong() != now.checksum()) || table.isMapped(file)) {
                return Optional.empty();
            }
            return FileIdentity.of(link(), file.bytes(), now).filter(found -> found.modifiedNanos() == file.modified());
        } catch (IOException e) {
            return Optional.empty(); // The read that follows reports it.
        }
    }

    private FileHeadAndTail readEnds() throws IOException {
        InputStream in = table.guard.open(link(), file);
        try {
            return FileHeadAndTail.read(in, file.bytes());
        } finally {
            table.guard.closeLater(in, table, file);
        }
    }

    @Override
    public boolean isAtRest(FileIdentity identity, IdleFileCheck idleCheck) {
        return idleCheck.isAtRest(identity, table.clockOffset(), table.isAppendOnly(file));
    }

    @Override
    public void markChanged() {
        table.staleFiles.add(file);
    }

    /** Tells whether length or time show a change since the snapshot. Opens no file. */
    boolean isChanged() {
        try {
            return file.isChanged(link());
        } catch (IOException e) {
            return true;
        }
    }

    private Path link() {
        return number == BY_NAME ? directory.resolve(file.name()) : SnapshotLinkDirectory.path(directory, number);
    }
}
