package dev.outrigger.backup.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the files that a restore deletes although backups leave them out: excluded files, symbolic links, sockets and devices. Used once. */
final class FilesLostByRestore extends TableFileVisitor {

    private static final Log LOG = Log.of("outrigger.backup");

    private final FileNamesText names = new FileNamesText();

    private FilesLostByRestore(Path directory, DirectoryTablesBuilder settings) {
        super(directory, settings);
    }

    /** Returns a warning if the directory has such files. Never fails, since a restore must be able to replace a broken table. */
    static Optional<String> describe(TableName table, Path directory, DirectoryTablesBuilder settings) {
        if (!Files.isDirectory(directory, NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        String warning = "Replacing table " + table + " removes what backups leave out";
        FilesLostByRestore found = new FilesLostByRestore(directory, settings);
        try {
            found.walk();
        } catch (IOException | RuntimeException e) {
            LOG.warn("The files of table {} that backups leave out cannot be listed", table, e);
            return Optional.of(
                    warning
                            + ". Whether there is any is unknown, since the table cannot be listed. The node's log has the error.");
        }
        return Stream.of(found.excludedNames, found.names)
                .filter(some -> !some.isEmpty())
                .map(FileNamesText::toString)
                .reduce((first, second) -> first + ", " + second)
                .map(names -> warning + ": " + names + ".");
    }

    @Override
    void visit(String name, Path file, BasicFileAttributes attributes) {
        if (!attributes.isRegularFile()) {
            names.add(name);
        }
    }

    @Override
    void failed(String name, IOException failure) throws IOException {
        if (!(failure instanceof NoSuchFileException)) { // The host may still write.
            throw failure;
        }
    }
}
