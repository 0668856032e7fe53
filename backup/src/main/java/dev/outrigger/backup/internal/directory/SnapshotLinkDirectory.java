package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.host.UnixFileAttributes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The directory of a snapshot. Its hard links and copies have numbers as names, because there can be a million. Used by one thread. */
final class SnapshotLinkDirectory {

    final Path directory;

    private final Map<Object, EarlyLink> earlyLinks = new HashMap<>(); // by the identity of the file
    private int last;

    private record EarlyLink(int number, UnixFileAttributes file) {}

    /** @param directory empty, and on the file system of the table */
    SnapshotLinkDirectory(Path directory) {
        this.directory = directory;
    }

    static Path path(Path directory, int number) {
        return directory.resolve(Integer.toString(number));
    }

    int nextNumber() {
        return ++last;
    }

    /** Links a file while the host writes, so that {@link #link} finds the link. */
    void linkEarly(Path file) throws IOException {
        OptionalInt number = link(file, null);
        if (number.isPresent()) {
            // The host may have replaced the file since its attributes were read.
            UnixFileAttributes.read(path(directory, number.getAsInt()))
                    .ifPresent(linked -> earlyLinks.put(linked.identity(), new EarlyLink(number.getAsInt(), linked)));
        }
    }

    /** Returns what {@link #linkEarly} has read about a file, which saves a system call while the host waits. */
    Optional<UnixFileAttributes> readEarly(@Nullable Object identity) {
        return Optional.ofNullable(identity).map(earlyLinks::get).map(EarlyLink::file);
    }

    /** Returns the number of a link to a file. Empty if that fails: some file systems have no hard links, and others limit their number. */
    OptionalInt link(Path file, @Nullable Object identity) {
        EarlyLink early = identity == null ? null : earlyLinks.get(identity);
        if (early != null) {
            return OptionalInt.of(early.number());
        }
        try {
            Files.createLink(path(directory, last + 1), file);
            return OptionalInt.of(nextNumber());
        } catch (UnsupportedOperationException | IOException e) {
            return OptionalInt.empty();
        }
    }
}
