package dev.outrigger.internal.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Tells on Linux which file system a path enters, without touching one that may hang. The JDK's own methods touch it first. */
final class MountTable {

    static final Path OF_THIS_PROCESS = Path.of("/proc/self/mountinfo");

    private static final int DEVICE = 2;
    private static final int POINT = 4;

    private MountTable() {}

    /** @param device is the same for all mounts of a file system */
    record Entry(String point, String device, String type) {

        /** Tells whether a link between the mount point and a path may lead elsewhere. Touches this file system, and no other. */
        boolean hasLinkTo(Path path) {
            for (int names = path.getFileSystem().getPath(point).getNameCount() + 1;
                    names <= path.getNameCount();
                    names++) {
                if (Files.isSymbolicLink(path.getRoot().resolve(path.subpath(0, names)))) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * Returns the innermost mount around an absolute path, by its name alone. Empty if the table cannot be read.
     *
     * @param table has the format of proc_pid_mountinfo(5)
     */
    static Optional<Entry> around(Path path, Path table) {
        String text;
        try {
            text = new String(Files.readAllBytes(table), UTF_8);
        } catch (IOException | SecurityException e) {
            return Optional.empty();
        }
        Entry found = null;
        for (String line : text.split("\n")) {
            List<String> fields = List.of(line.split(" "));
            int type = fields.indexOf("-") + 1;
            if (type > POINT && type < fields.size()) {
                String point = fields.get(POINT).replace("\\040", " ");
                boolean contains = point.equals("/") || (path + "/").startsWith(point + "/");
                // Of two mounts at one point, the later hides the earlier.
                if (contains
                        && (found == null || point.length() >= found.point().length())) {
                    found = new Entry(point, fields.get(DEVICE), fields.get(type));
                }
            }
        }
        return Optional.ofNullable(found);
    }
}
