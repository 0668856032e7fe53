package dev.outrigger.example.guards;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/** Reads the piece lists of incremental backups in a directory, whether they are files or embedded in the manifest. */
final class PieceLists {

    private PieceLists() {}

    /** Returns the pieces of the first shard of a backup's first table, in order and relative to the location. */
    static List<String> ofFirstShard(Path location, String backup) throws IOException {
        JsonObject shard = JsonReader.object(Files.readAllBytes(location.resolve(backup + "-cluster-metadata.json")))
                .objects("tables")
                .getFirst()
                .objects("shards")
                .getFirst();
        byte[] list = shard.has("content")
                ? Base64.getDecoder().decode(shard.string("content"))
                : Files.readAllBytes(location.resolve(shard.string("file")));
        return new String(list, UTF_8)
                .lines()
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }
}
