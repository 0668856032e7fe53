package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The files that the sidecar writes with {@code runFile}. Hosts often keep them among their data, but they belong to the node, and to no
 * table. They are known by their names, since the backup tool does not have the settings of the sidecar.
 */
final class RunFiles {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final Pattern RUN = Pattern.compile("outrigger-run\\.json(\\.lock)?");
    private static final Pattern EVIDENCE = Pattern.compile("\\.?outrigger-evidence-\\d+-(first|last)\\.json(\\.tmp)?");

    private RunFiles() {}

    /** Tells whether a file, given by its name alone, is one of them. */
    static boolean isName(String name) {
        return RUN.matcher(name).matches() || EVIDENCE.matcher(name).matches();
    }

    /** Tells whether an entry is one of them, or a directory that has some and nothing else. Stops at the first other entry. */
    static boolean areAllOf(Path entry) {
        if (!Files.isDirectory(entry, NOFOLLOW_LINKS)) {
            return isName(String.valueOf(entry.getFileName()));
        }
        try (DirectoryStream<Path> children = Files.newDirectoryStream(entry)) {
            boolean hasSome = false;
            for (Path child : children) {
                if (!areAllOf(child)) {
                    return false;
                }
                hasSome = true;
            }
            return hasSome;
        } catch (IOException | DirectoryIteratorException e) {
            return false; // What cannot be listed may be data.
        }
    }

    /** Tells whether a directory does not exist, or has only these files. */
    static boolean isMissingOrOnlyThem(Path directory) {
        return Files.notExists(directory, NOFOLLOW_LINKS) || areAllOf(directory);
    }

    /**
     * Moves them from a table that a restore has replaced to the same places in the new one. A rename keeps them open and locked. A failure
     * is only logged, since it costs no data.
     */
    static void move(Path replaced, Path table) {
        try {
            for (Path file : findIn(replaced)) {
                Path target = table.resolve(replaced.relativize(file));
                // Evidence that is already there is newer. A run file that is there came with an old backup.
                if (RUN.matcher(String.valueOf(file.getFileName())).matches() || Files.notExists(target)) {
                    DurableFile.createDirectories(target.resolveSibling(""));
                    Files.move(file, target, ATOMIC_MOVE);
                    deleteIfEmpty(file.resolveSibling(""), replaced);
                }
            }
        } catch (IOException e) {
            LOG.warn(
                    "The files of runFile could not be moved into the restored {}, so the next start will not show how this process ended",
                    table,
                    e);
        }
    }

    private static List<Path> findIn(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (isName(String.valueOf(file.getFileName()))) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                return FileVisitResult.CONTINUE; // There was no old table, or the sidecar cannot have written here.
            }
        });
        return found;
    }

    /** Deletes a directory and its parents within a table while they are empty, so that they do not pass for data. */
    private static void deleteIfEmpty(Path directory, Path table) throws IOException {
        if (!directory.equals(table) && FileTree.list(directory).isEmpty()) {
            Files.delete(directory);
            deleteIfEmpty(directory.resolveSibling(""), table);
        }
    }
}
