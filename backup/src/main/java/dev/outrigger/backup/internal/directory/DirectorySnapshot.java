package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.host.DetachedSnapshot;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot of a table. It has one shard, with the id 0.
 *
 * @param links the directory that contains the links and copies
 * @param linkedFiles the files that may have another hard link
 * @param fingerprint of the table, if the host has one
 * @param warnings the warnings for the job, for example about files that the snapshot leaves out
 */
record DirectorySnapshot(
        LiveTable table,
        Path links,
        TableDescription description,
        List<ShardFile> files,
        List<HardLinkFinder.Candidate> linkedFiles,
        Optional<String> fingerprint,
        List<String> warnings)
        implements DetachedSnapshot {

    @Override
    public List<ShardSnapshot> shards() {
        return List.of(new OnlyShard(files, fingerprint));
    }

    /** Counts copies, and the files that the host has deleted or replaced since. Other snapshots may have the latter too. */
    @Override
    public OptionalLong exclusiveBytes() throws IOException {
        Set<Object> live = new HashSet<>();
        forEachFile(table.directory, (path, file) -> live.add(file.fileKey()));
        AtomicLong bytes = new AtomicLong();
        forEachFile(links, (path, file) -> bytes.addAndGet(live.contains(file.fileKey()) ? 0 : file.size()));
        return OptionalLong.of(bytes.get());
    }

    /** Visits all files below a directory. Skips those that the host deletes meanwhile. */
    static void forEachFile(Path directory, BiConsumer<Path, BasicFileAttributes> action) throws IOException {
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                action.accept(file, attributes);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failure) {
                return FileVisitResult.CONTINUE;
            }
        });
    }

    @Override
    public void close() throws IOException {
        try {
            if (!table.staleFiles.isEmpty()) {
                noteChangedFiles();
            }
        } finally {
            table.removal.remove(
                    table, links, files.stream().mapToLong(ShardFile::bytes).sum());
        }
    }

    /** Records all immutable files that have changed, so that the next snapshot copies them. The backup has stopped at the first one. */
    private void noteChangedFiles() {
        for (ShardFile file : files) {
            if (file.opener() instanceof ImmutableLink link && link.isChanged()) {
                link.markChanged();
            }
        }
    }

    private record OnlyShard(List<ShardFile> files, Optional<String> fingerprint) implements ShardSnapshot {

        @Override
        public ShardDescription description() {
            return fingerprint.map(ShardDescription.of(0)::withFingerprint).orElse(ShardDescription.of(0));
        }
    }
}
