package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.disk.IdleFileCheck;
import dev.outrigger.backup.internal.disk.ImmutableFile;
import dev.outrigger.backup.spi.ShardFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * A file of a table, with what its file system says about it.
 *
 * @param modified the time of its last write, in any unit
 */
record DiskFile(String content, State state, int inode, int modified) {

    /** The length of each end that the identity covers. */
    static final int END = 16;

    /** What a backup can know about the file. The host declares it immutable in each state but the first. */
    enum State {
        UNDECLARED,
        AT_REST,
        /** It is mapped for writing, so its content can change while its identity stays. */
        OPEN,
        /** Its identity cannot be read. */
        IN_DOUBT,
        /** A program begins to rewrite it when a backup opens it. That program restores the old time at its end. */
        REWRITTEN
    }

    /** Returns the file as a shard has it. No file of another shard has the same beginning. */
    DiskFile inShard(int shard) {
        return with(shard + content);
    }

    /** Returns the file with other content, and the same inode and time. */
    DiskFile with(String other) {
        return new DiskFile(other, state, inode, modified);
    }

    DiskFile with(State other) {
        return new DiskFile(content, other, inode, modified);
    }

    FileIdentity identity() {
        int length = content.length();
        String ends = content.substring(0, Math.min(END, length)) + content.substring(Math.max(0, length - END));
        return new FileIdentity(1, inode, length, modified, ends.hashCode());
    }

    /** Returns the entry of a snapshot. */
    ShardFile entry(String path, ShardFile.Opener opener, boolean mayDeclare) {
        return new ShardFile(
                path, content.length(), mayDeclare && state != State.UNDECLARED ? new Declared(this, opener) : opener);
    }

    /** Used by one thread at a time. */
    private static final class Declared implements ShardFile.Opener, ImmutableFile {

        private final DiskFile file;
        private final ShardFile.Opener opener;
        private int rewrites;

        private Declared(DiskFile file, ShardFile.Opener opener) {
            this.file = file;
            this.opener = opener;
        }

        @Override
        public InputStream open() throws IOException {
            rewrites += file.state == State.REWRITTEN ? 1 : 0;
            return opener.open();
        }

        @Override
        public Optional<FileIdentity> identity() throws IOException {
            if (file.state != State.IN_DOUBT) {
                return Optional.of(
                        new DiskFile(file.content, file.state, file.inode, file.modified - rewrites).identity());
            }
            if (file.inode % 2 == 0) {
                throw new IOException("the attributes cannot be read");
            }
            return Optional.empty();
        }

        @Override
        public boolean isAtRest(FileIdentity identity, IdleFileCheck survey) {
            return file.state != State.OPEN;
        }
    }
}
