package dev.outrigger.backup.simulator;

import dev.outrigger.backup.spi.TableName;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a snapshot has of a shard.
 *
 * @param files by path
 */
record ShardState(TableName table, int id, SortedMap<String, DiskFile> files) {

    /** Returns the content of each file by its path. */
    Map<String, String> contents() {
        Map<String, String> contents = new TreeMap<>();
        files.forEach((path, file) -> contents.put(path, file.content()));
        return contents;
    }
}
