package dev.outrigger.backup;

import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.testing.Systems;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Contains hard links to a generation of {@link TestTables}. Removes them when it is closed. Files named {@code *.segment} are immutable. */
final class TestSnapshot implements TableSnapshot {

    private final Path links;
    private final StepListener listener;
    private final boolean fingerprints;

    /** @param fingerprints whether the descriptions of the shards have fingerprints */
    TestSnapshot(Path links, StepListener steps, boolean fingerprints) {
        this.links = links;
        this.listener = steps;
        this.fingerprints = fingerprints;
    }

    /** Returns the fingerprint of a shard whose files are in a directory. */
    static String fingerprint(Path shard) throws IOException {
        return Integer.toHexString(TestFiles.contents(shard).hashCode());
    }

    @Override
    public TableDescription description() {
        try {
            return DescriptionFiles.tableDescription(links);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<ShardSnapshot> shards() {
        try {
            List<ShardSnapshot> shards = new ArrayList<>();
            for (Path directory : TestFiles.list(links.resolve("shards"))) {
                int id = Integer.parseInt(directory.getFileName().toString());
                ShardDescription description = DescriptionFiles.shardDescription(links, id);
                shards.add(new Shard(
                        fingerprints ? description.withFingerprint(fingerprint(directory)) : description,
                        directory,
                        listener));
            }
            return shards;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.run("close snapshot", () -> TestFiles.remove(links));
    }

    private record Shard(ShardDescription description, Path directory, StepListener listener) implements ShardSnapshot {

        @Override
        public List<ShardFile> files() throws IOException {
            return listener.call("list files", () -> {
                List<ShardFile> files = new ArrayList<>();
                try (Stream<Path> found = Files.walk(directory)) {
                    for (Path file : found.filter(Files::isRegularFile).sorted().toList()) {
                        String path = Systems.withSlashes(directory.relativize(file));
                        files.add(
                                path.endsWith(".segment") ? ShardFile.immutable(path, file) : ShardFile.of(path, file));
                    }
                }
                return files;
            });
        }
    }
}
