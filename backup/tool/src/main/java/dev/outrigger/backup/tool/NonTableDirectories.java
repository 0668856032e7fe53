package dev.outrigger.backup.tool;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.directory.StoppedTables;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.internal.file.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the state directory and the roots of backups within a data directory. A node knows them from its settings, and takes them for no
 * tables. The tool recognizes them by their files. What it misses counts as a table, which protects it.
 */
final class NonTableDirectories {

    /** The directories in a state directory. */
    private static final List<String> STATE = List.of("tasks", "plans", "parts");

    /** Every release leaves this file in its state directory. */
    private static final String STATE_LOCK = "tasks/.lock";

    private static final int MAX_DEPTH = 3;

    /** For each entry of the data directory, so that large tables do not delay the start of a node. */
    private static final int MAX_FILES = 2_000;

    private NonTableDirectories() {}

    static void reserve(Path root, StoppedTables tables) throws IOException {
        if (Files.exists(root.resolve(STATE_LOCK))) {
            for (String name : STATE) {
                tables.reserveState(root.resolve(name));
            }
        }
        for (Path entry : FileTree.list(root)) {
            if (!String.valueOf(entry.getFileName()).startsWith(".") && Files.isDirectory(entry)) {
                for (Path file : firstFiles(entry)) {
                    if (file.endsWith(STATE_LOCK) && Files.isRegularFile(file, NOFOLLOW_LINKS)) {
                        tables.reserveState(file.resolveSibling(""));
                    } else if (BackupNames.idOfManifest(String.valueOf(file.getFileName()))
                            .isPresent()) {
                        tables.reserveBackups(file.resolveSibling(""));
                        break;
                    }
                }
            }
        }
    }

    private static List<Path> firstFiles(Path entry) {
        try (Stream<Path> files = Files.walk(entry.toRealPath(), MAX_DEPTH)) {
            return files.limit(MAX_FILES).toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of(); // Such as lost+found.
        }
    }
}
