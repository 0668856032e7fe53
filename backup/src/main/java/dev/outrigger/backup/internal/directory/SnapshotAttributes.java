package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.host.UnixFileAttributes;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the modes and the hard links of a table for its snapshot. Used by one thread, once. */
final class SnapshotAttributes {

    final List<HardLinkFinder.Candidate> linkedFiles = new ArrayList<>();
    final SnapshotModes modes = new SnapshotModes();

    private final SnapshotLinkDirectory links;

    /** The directory of the table. Stays empty if the file system has no modes. */
    private Optional<UnixFileAttributes> table = Optional.empty();

    SnapshotAttributes(SnapshotLinkDirectory links) {
        this.links = links;
    }

    /** @param name empty for the directory of the table, which comes first */
    void addDirectory(String name, Path directory) throws IOException {
        Optional<UnixFileAttributes> found = UnixFileAttributes.read(directory);
        if (name.isEmpty()) {
            table = found;
        }
        found.ifPresent(unix -> modes.addDirectory(name, unix, table.orElseThrow()));
    }

    void addFile(String name, Path file, BasicFileAttributes attributes) throws IOException {
        if (table.isEmpty()) {
            return;
        }
        Optional<UnixFileAttributes> early = links.readEarly(attributes.fileKey());
        UnixFileAttributes found =
                early.isPresent() ? early.get() : UnixFileAttributes.read(file).orElseThrow();
        modes.addFile(name, found, table.get());
        // The link count includes the link that this snapshot has made in advance.
        if (attributes.size() > 0 && found.names() > (early.isPresent() ? 2 : 1)) {
            linkedFiles.add(new HardLinkFinder.Candidate(name, found.identity(), attributes.size()));
        }
    }
}
