package dev.outrigger.backup.spi;

import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/**
 * The content of a table at one moment. Later writes to the table do not change it. Open while its files are read, which may take hours.
 */
public interface TableSnapshot extends AutoCloseable {

    /** Returns the description of the table. */
    TableDescription description();

    /** Lists the shards on this node, each id once. */
    List<ShardSnapshot> shards();

    /**
     * Returns how many bytes of disk space the snapshot uses that the table does not. A backup that waits for its store
     * closes snapshots that hold too much. Space that several snapshots share counts for each of them. Empty if this is
     * unknown; the backup then assumes the length of all files. While a backup waits, this method is called repeatedly,
     * by any thread of a job, and files of the snapshot may be open.
     *
     * @throws IOException if the file system fails
     */
    default OptionalLong exclusiveBytes() throws IOException {
        return OptionalLong.empty();
    }

    /** Releases the files. Called once, after all files are closed. */
    @Override
    void close() throws IOException;
}
