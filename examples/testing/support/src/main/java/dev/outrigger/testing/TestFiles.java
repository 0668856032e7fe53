package dev.outrigger.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads and writes directories of small files. */
public final class TestFiles {

    /** A file system in memory, which Linux has. */
    static final Path MEMORY = Path.of("/dev/shm");

    private TestFiles() {}

    /** Creates a temporary directory, in memory if that is possible: then nothing waits for the disk. */
    public static Path directoryInMemory(String prefix) throws IOException {
        return Files.isWritable(MEMORY) ? Files.createTempDirectory(MEMORY, prefix) : Files.createTempDirectory(prefix);
    }

    public static void write(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    /** Replaces a file atomically. */
    public static void replace(Path file, String content) throws IOException {
        Path other = file.resolveSibling(file.getFileName() + ".new");
        write(other, content);
        Files.move(other, file, StandardCopyOption.ATOMIC_MOVE);
    }

    public static List<Path> list(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> found = Files.list(directory)) {
            return found.sorted().toList();
        }
    }

    /** Returns the content of all files below a directory, by path, with one character for each byte. */
    public static Map<String, String> contents(Path directory) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        for (Path file : filesBelow(directory)) {
            contents.put(Systems.withSlashes(directory.relativize(file)), Files.readString(file, ISO_8859_1));
        }
        return contents;
    }

    private static List<Path> filesBelow(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> found = Files.walk(directory)) {
            return found.filter(Files::isRegularFile).toList();
        }
    }

    /** Returns how much space a directory takes on the disk. A sparse file takes less than its length. */
    public static long usedBytes(Path directory) throws IOException {
        Systems.assumeLinux("du and sparse files");
        Process du = new ProcessBuilder("du", "-sk", directory.toString()).start();
        String output = new String(du.getInputStream().readAllBytes(), ISO_8859_1);
        return 1024 * Long.parseLong(output.substring(0, output.indexOf('\t')));
    }

    /** Copies a directory with all that is below it. The copy of an open store is what a crash would leave. */
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> found = Files.walk(from)) {
            for (Path path : found.toList()) {
                Path copy = to.resolve(from.relativize(path));
                if (Files.isDirectory(path)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(path, copy);
                }
            }
        }
    }

    public static void link(Path from, Path to) throws IOException {
        for (Path file : filesBelow(from)) {
            Path link = to.resolve(from.relativize(file));
            Files.createDirectories(link.getParent());
            Files.createLink(link, file);
        }
    }

    public static void remove(Path tree) throws IOException {
        if (Files.exists(tree)) {
            try (Stream<Path> found = Files.walk(tree)) {
                for (Path path : found.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
