package dev.outrigger.backup.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds volumes within the data directory. A restore renames a table, and that cannot move a mount point or cross one. */
final class MountPoints {

    /** The position of the mount point in a line of {@code mountinfo}, as proc(5) describes it. */
    private static final int FIELD = 4;

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private MountPoints() {}

    /**
     * Returns a mount point at or below an entry of the data directory, relative to the data directory.
     *
     * @param process {@code /proc/self}
     * @param root the real path of the data directory
     */
    static Optional<String> find(Path process, Path root, String entry) throws IOException {
        Path directory = root.resolve(entry);
        Path mounts = process.resolve("mountinfo");
        if (!Files.isReadable(mounts)) { // Without the list, neither bind mounts nor deeper ones are found.
            return Files.isDirectory(directory, NOFOLLOW_LINKS)
                            && !Files.getFileStore(directory).equals(Files.getFileStore(root))
                    ? Optional.of(entry)
                    : Optional.empty();
        }
        String prefix = directory.toString();
        return new String(Files.readAllBytes(mounts), UTF_8)
                .lines()
                .map(line -> line.split(" ", FIELD + 2))
                .filter(fields -> fields.length > FIELD)
                .map(fields -> unescape(fields[FIELD]))
                .filter(mount -> mount.equals(prefix) || mount.startsWith(prefix + "/"))
                .map(mount -> entry + mount.substring(prefix.length()))
                .findFirst();
    }

    private static String unescape(String path) {
        return ESCAPE.matcher(path)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }
}
