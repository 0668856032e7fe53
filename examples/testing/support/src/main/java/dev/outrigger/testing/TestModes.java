package dev.outrigger.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Writes and reads trees as entries such as {@code 700 keys/} and {@code 600 keys/a}. The entry of the root is {@code 755 /}. Parents come first. */
public final class TestModes {

    private TestModes() {}

    public static void write(Path root, String... entries) throws IOException {
        for (String entry : entries) {
            Path path = pathOf(root, entry);
            if (entry.endsWith("/")) {
                Files.createDirectories(path);
            } else {
                Files.writeString(path, "content");
            }
        }
        for (String entry : entries) {
            Files.setAttribute(pathOf(root, entry), "unix:mode", Integer.parseInt(entry, 0, entry.indexOf(' '), 8));
        }
    }

    private static Path pathOf(Path root, String entry) {
        return Path.of(root.toString(), entry.substring(entry.indexOf(' ') + 1));
    }

    /** Leaves out the file that a restore adds. */
    public static List<String> read(Path root) throws IOException {
        List<String> entries = new ArrayList<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.filter(path -> !path.endsWith(".outrigger-restore"))
                    .sorted()
                    .toList()) {
                entries.add(of(path) + " " + root.relativize(path) + (Files.isDirectory(path) ? "/" : ""));
            }
        }
        return entries;
    }

    public static String of(Path path) throws IOException {
        return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode") & 07777);
    }

    /** Tells whether the umask lets the group read new files. */
    public static boolean umaskAllowsGroup(Path directory) throws IOException {
        Path probe = Files.createDirectory(directory.resolve("umask"));
        boolean allows = of(probe).matches("7[57].");
        Files.delete(probe);
        return allows;
    }
}
