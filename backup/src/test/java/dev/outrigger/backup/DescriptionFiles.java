package dev.outrigger.backup;

import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads and writes the descriptions that a generation of {@link TestTables} stores about its table and shards. */
final class DescriptionFiles {

    private DescriptionFiles() {}

    static void write(Path generation, TableDescription description) throws IOException {
        Path descriptions = generation.resolve("about");
        TestFiles.write(descriptions.resolve("description"), description.description());
        TestFiles.write(descriptions.resolve("schema"), description.schema());
        TestFiles.write(descriptions.resolve("read_schema"), description.readSchema());
        TestFiles.write(descriptions.resolve("indexes"), description.indexes());
    }

    static void write(Path generation, ShardDescription shard) throws IOException {
        String range =
                shard.range().map(keys -> keys.start() + "\n" + keys.end()).orElse("\n");
        TestFiles.write(
                generation.resolve("about").resolve("shard-" + shard.id()),
                range + "\n" + shard.appliedIndex() + "\n" + shard.term() + "\n"
                        + shard.name().orElse(""));
    }

    static TableDescription tableDescription(Path generation) throws IOException {
        Path descriptions = generation.resolve("about");
        return new TableDescription(
                Files.readString(descriptions.resolve("description")),
                Files.readString(descriptions.resolve("schema")),
                Files.readString(descriptions.resolve("read_schema")),
                Files.readString(descriptions.resolve("indexes")));
    }

    static ShardDescription shardDescription(Path generation, int id) throws IOException {
        Path descriptions = generation.resolve("about").resolve("shard-" + id);
        if (!Files.exists(descriptions)) {
            return ShardDescription.of(id).withName("part-" + id);
        }
        String[] lines = Files.readString(descriptions).split("\n", -1);
        Optional<ShardDescription.Range> range = lines[0].isEmpty() && lines[1].isEmpty()
                ? Optional.empty()
                : Optional.of(new ShardDescription.Range(lines[0], lines[1]));
        return new ShardDescription(id, range, Long.parseLong(lines[2]), Long.parseLong(lines[3])).withName(lines[4]);
    }
}
