package dev.outrigger.backup.internal.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds volumes within the data directory. A restore renames a table, and that cannot move a mount point or cross one. */
final class MountPoints {

    /** The position of the mount point in a line of {@code mountinfo}, as proc(5) describes it. */
    private static final int FIELD = 4;

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    /** Empty if the system has no list. Then neither bind mounts nor deeper ones are found. */
    private final NavigableSet<String> listed;

    /** @param process {@code /proc/self} */
    static MountPoints read(Path process) throws IOException {
        Path mounts = process.resolve("mountinfo");
        String text = Files.isReadable(mounts) ? new String(Files.readAllBytes(mounts), UTF_8) : "";
        return new MountPoints(text.lines()
                .map(line -> line.split(" ", FIELD + 2))
                .filter(fields -> fields.length > FIELD)
                .map(fields -> unescape(fields[FIELD]))
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    private MountPoints(NavigableSet<String> listed) {
        this.listed = listed;
    }

    /** @param directory a real path */
    boolean isMountPoint(Path directory) throws IOException {
        return listed.isEmpty()
                ? Files.isDirectory(directory, NOFOLLOW_LINKS)
                        && !Files.getFileStore(directory).equals(Files.getFileStore(directory.resolveSibling("")))
                : listed.contains(directory.toString());
    }

    /** Returns a mount point at or below a real path, relative to the parent of that path. */
    Optional<String> find(Path directory) throws IOException {
        String name = String.valueOf(directory.getFileName());
        String prefix = directory + "/";
        return isMountPoint(directory)
                ? Optional.of(name)
                : Optional.ofNullable(listed.ceiling(prefix))
                        .filter(mount -> mount.startsWith(prefix))
                        .map(mount -> name + "/" + mount.substring(prefix.length()));
    }

    private static String unescape(String path) {
        return ESCAPE.matcher(path)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }
}
