package dev.outrigger.backup.spi;

import java.util.List;

/** One shard of a {@link TableSnapshot}. Used by one thread at a time. Several threads may use different shards at the same time. */
public interface ShardSnapshot {

    /** Returns the description of the shard. It must not change. */
    ShardDescription description();

    /**
     * Lists the files of the shard, in any order, each path once. The list must not change, and is read several times.
     *
     * <p>There can be millions of files. A list that is sorted by the bytes of the paths in UTF-8 is not copied. So a host can save memory
     * with a list that creates its elements when they are read.
     *
     * @throws Exception if they cannot be listed; the backup of this table fails
     */
    List<ShardFile> files() throws Exception;

    /**
     * Lists the directories that a restore must create although they have no files, with paths as in {@link ShardFile#path}. A directory
     * that has content may be listed too. The default is none. The paths of the empty ones may have 300,000 characters together.
     *
     * @throws Exception if they cannot be listed; the backup of this table fails
     */
    default List<String> emptyDirectories() throws Exception {
        return List.of();
    }
}
