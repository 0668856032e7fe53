package dev.outrigger.example.bench.backup;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.outrigger.backup.spi.ShardFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Writes the files of a storage engine, and changes 1 % of them in each turn. Each shard is a directory named after its number. */
public final class ChangingFiles {

    private static final int MIB = 1 << 20;
    private static final int MAX_FILE_BYTES = 4 * MIB;
    private static final int PAGE_BYTES = 4 << 10;
    private static final int SEGMENTS = 16;
    private static final int HOT_PERCENT = 5;
    private static final int SMALL_FILES = 4;

    private final Path root;
    private final long bytes;
    private final int shards;
    private final int turn;
    private final SplittableRandom random;

    private ChangingFiles(Path root, long bytes, int shards, int turn) {
        this.root = root;
        this.bytes = bytes;
        this.shards = shards;
        this.turn = turn;
        this.random = new SplittableRandom(turn);
    }

    /**
     * The arguments are {@code log}, {@code files}, {@code pages}, {@code shards} or {@code directories}; a directory; the bytes of all files;
     * the number of shards; and the turn. Turn 0 writes everything.
     */
    public static void main(String[] arguments) throws IOException {
        ChangingFiles files = new ChangingFiles(
                Path.of(arguments[1]),
                Long.parseLong(arguments[2]),
                Integer.parseInt(arguments[3]),
                Integer.parseInt(arguments[4]));
        switch (arguments[0]) {
            case "log" -> files.appendToLogs();
            case "files" -> files.replaceFiles();
            case "pages" -> files.writePages();
            case "shards", "directories" -> files.addSmallFiles();
            default ->
                throw new IllegalArgumentException(
                        arguments[0] + " (expected: log, files, pages, shards or directories)");
        }
    }

    /** Returns the files that a shard has now. Those of the workloads {@code files} and {@code log} are immutable once complete. */
    static List<ShardFile> shardFiles(Path root, int shard) throws IOException {
        List<ShardFile> files = new ArrayList<>();
        for (Path file : list(root.resolve(Integer.toString(shard)))) {
            String name = String.valueOf(file.getFileName());
            boolean isImmutable = name.endsWith(".sst") || name.endsWith(".log");
            files.add(isImmutable ? ShardFile.immutable(name, file) : ShardFile.of(name, file));
        }
        return files;
    }

    /** Appends to the last segment of each shard, and begins a new one when it is full. */
    private void appendToLogs() throws IOException {
        // Not a power of two, so that the first turn finds a segment that is partly filled.
        long segmentBytes = bytes / SEGMENTS * 15 / 16;
        for (int shard = 0; shard < shards; shard++) {
            long end = 0;
            for (Path segment : list(directory(shard))) {
                end += Files.size(segment);
            }
            long newEnd = end + newBytes() / shards;
            while (end < newEnd) {
                long length = Math.min(newEnd - end, segmentBytes - end % segmentBytes);
                String name = String.format(Locale.ROOT, "%020d.log", end - end % segmentBytes);
                append(directory(shard).resolve(name), length);
                end += length;
            }
        }
    }

    /** Writes files of 1 to 4 MiB. After turn 0, each replaces a random file of its shard. */
    private void replaceFiles() throws IOException {
        long left = newBytes();
        for (int number = 0; left > 0; number++) {
            Path directory = directory(number % shards);
            if (turn > 0) {
                List<Path> old = list(directory);
                Files.delete(old.get(random.nextInt(old.size())));
            }
            long length = Math.max(MIB, Math.min(left, random.nextLong(MIB, MAX_FILE_BYTES)));
            append(directory.resolve(String.format(Locale.ROOT, "%03d-%06d.sst", turn, number)), length);
            left -= length;
        }
    }

    /** Writes one file. After turn 0, overwrites its first page, and random pages of its last 5 %. */
    private void writePages() throws IOException {
        Path path = directory(0).resolve("pages.db");
        if (turn == 0) {
            append(path, bytes);
            return;
        }
        long pages = bytes / PAGE_BYTES;
        long[] changed = random.longs(pages - pages * HOT_PERCENT / 100, pages)
                .distinct()
                .limit(newBytes() / PAGE_BYTES)
                .toArray();
        InputStream content = new HalfCompressibleInputStream(random.nextLong(), Long.MAX_VALUE);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.write(content.readNBytes(PAGE_BYTES));
            for (long page : changed) {
                file.seek(page * PAGE_BYTES);
                file.write(content.readNBytes(PAGE_BYTES));
            }
        }
    }

    /** Writes a few files for each shard. After turn 0, adds one to each of 1 % of the shards. */
    private void addSmallFiles() throws IOException {
        long changed = turn == 0 ? shards : Math.max(1, Math.round(shards / 100.0));
        for (int shard : random.ints(0, shards).distinct().limit(changed).toArray()) {
            for (int number = 0; number < (turn == 0 ? SMALL_FILES : 1); number++) {
                String name = String.format(Locale.ROOT, "%03d-%d.dat", turn, number);
                append(directory(shard).resolve(name), bytes / shards / SMALL_FILES);
            }
        }
    }

    private long newBytes() {
        return turn == 0 ? bytes : bytes / 100;
    }

    private Path directory(int shard) throws IOException {
        return Files.createDirectories(root.resolve(Integer.toString(shard)));
    }

    private void append(Path file, long length) throws IOException {
        try (OutputStream out = Files.newOutputStream(file, CREATE, APPEND)) {
            new HalfCompressibleInputStream(random.nextLong(), length).transferTo(out);
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
