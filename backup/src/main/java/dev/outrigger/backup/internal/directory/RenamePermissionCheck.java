package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.host.RestoreObstacle;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Tells whether the system would refuse the renames of a restore, by the rules of rename(2). Reads the mounts only once. Immutable. */
final class RenamePermissionCheck {

    private static final int STICKY_BIT = 1 << 9;

    /** With this capability, a process may rename the files of other users. */
    private static final long CAP_FOWNER = 1 << 3;

    private final MountPoints mounts;
    private final Path process;
    private final Path own;
    private final String mountRemedy;
    private final String parentRemedy;

    /**
     * @param process {@code /proc/self}
     * @param own the real path of the directory of the library
     * @param mountRemedy what to do if a table is a mount point
     * @param parentRemedy what to do if the process may not change the parent of a table
     */
    static RenamePermissionCheck read(Path process, Path own, String mountRemedy, String parentRemedy)
            throws IOException {
        return new RenamePermissionCheck(MountPoints.read(process), process, own, mountRemedy, parentRemedy);
    }

    private RenamePermissionCheck(MountPoints mounts, Path process, Path own, String mountRemedy, String parentRemedy) {
        this.mounts = mounts;
        this.process = process;
        this.own = own;
        this.mountRemedy = mountRemedy;
        this.parentRemedy = parentRemedy;
    }

    /** Returns the user of the process; empty if the system does not tell, or the sticky bit does not bind the process. */
    private OptionalInt unprivilegedUser() throws IOException {
        Path status = process.resolve("status");
        OptionalInt user = OptionalInt.empty();
        for (String line : Files.isReadable(status) ? Files.readAllLines(status, ISO_8859_1) : List.<String>of()) {
            String last = line.substring(line.lastIndexOf('\t') + 1);
            if (line.startsWith("Uid:\t")) {
                user = OptionalInt.of(Integer.parseUnsignedInt(last));
            } else if (line.startsWith("CapEff:\t") && (Long.parseUnsignedLong(last, 16) & CAP_FOWNER) != 0) {
                return OptionalInt.empty();
            }
        }
        return user;
    }

    /** Tells whether the process may change the entries of a directory, and open it to force them to the disk. */
    static boolean mayChange(Path directory) {
        return Files.isWritable(directory) && Files.isReadable(directory);
    }

    /** @param directory of the table, in a parent without links; it may not exist */
    Optional<RestoreObstacle> check(TableName table, Path directory) throws IOException {
        Path parent = directory.resolveSibling("");
        for (Path renamed : List.of(directory, own)) {
            Optional<String> mount = mounts.find(renamed);
            if (mount.isPresent()) {
                return Optional.of(RestoreObstacle.of(
                        table,
                        quoted(mount.get()) + " is a mount point",
                        mounts.isMountPoint(directory)
                                ? mountRemedy
                                : "Stop the node, and move the files of that volume to the volume around it"));
            }
        }
        if (Files.notExists(parent)) {
            return Optional.of(RestoreObstacle.of(
                    table,
                    "its parent directory is missing",
                    "Mount its volume if that is missing, and restart the node"));
        }
        if (!mayChange(parent)) {
            return Optional.of(
                    RestoreObstacle.of(table, "the process may not change its parent directory", parentRemedy));
        }
        for (Path written : List.of(directory, own)) {
            if (!Files.isWritable(written) && Files.exists(written)) {
                return Optional.of(
                        RestoreObstacle.of(
                                table,
                                "the process may not write to " + quoted(String.valueOf(written.getFileName())),
                                "Let the user of the process write to that directory, and check that its volume is not mounted read-only"));
            }
        }
        return isKeptByStickyBit(directory)
                ? Optional.of(RestoreObstacle.of(
                        table,
                        "it belongs to another user, and its parent directory has the sticky bit",
                        "Make the user of the process the owner of the table's directory"))
                : Optional.empty();
    }

    /** Tells whether an entry belongs to another user, in a directory in which only owners may rename. */
    boolean isKeptByStickyBit(Path entry) throws IOException {
        Path parent = entry.resolveSibling("");
        try {
            OptionalInt user = (attribute(parent, "mode") & STICKY_BIT) == 0 ? OptionalInt.empty() : unprivilegedUser();
            return user.isPresent()
                    && attribute(parent, "uid") != user.getAsInt()
                    && attribute(entry, "uid") != user.getAsInt();
        } catch (NoSuchFileException | UnsupportedOperationException e) {
            return false;
        }
    }

    private static int attribute(Path file, String name) throws IOException {
        return (int) Files.getAttribute(file, "unix:" + name, NOFOLLOW_LINKS);
    }
}
