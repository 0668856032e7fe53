package dev.outrigger.backup.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The directory of a snapshot. Its hard links and copies have numbers as names, because there can be a million. Used by one thread. */
final class Links {

    final Path directory;

    private final Map<Object, Integer> earlyLinks = new HashMap<>(); // numbers by the identity of the file
    private int last;

    /** @param directory empty, and on the file system of the table */
    Links(Path directory) {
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
            Path link = path(directory, number.getAsInt());
            earlyLinks.put(
                    Files.readAttributes(link, BasicFileAttributes.class, NOFOLLOW_LINKS)
                            .fileKey(),
                    number.getAsInt());
        }
    }

    /** Returns the number of a link to a file. Empty if that fails: some file systems have no hard links, and others limit their number. */
    OptionalInt link(Path file, @Nullable Object identity) {
        Integer early = identity == null ? null : earlyLinks.get(identity);
        if (early != null) {
            return OptionalInt.of(early);
        }
        try {
            Files.createLink(path(directory, last + 1), file);
            return OptionalInt.of(nextNumber());
        } catch (UnsupportedOperationException | IOException e) {
            return OptionalInt.empty();
        }
    }
}
