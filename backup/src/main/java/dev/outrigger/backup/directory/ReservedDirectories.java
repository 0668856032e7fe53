package dev.outrigger.backup.directory;

import dev.outrigger.file.internal.FileTree;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The entries of the data directory that are never tables. A restore would replace what they hold. Safe for use by many threads. */
final class ReservedDirectories {

    private static final Log LOG = Log.of("outrigger.backup");

    private final Path root;
    private final Path realRoot;

    // Guarded by this.
    private final Map<Path, String> unresolved = new LinkedHashMap<>();
    private Map<String, String> reasons = Map.of("lost+found", "it belongs to the file system");

    ReservedDirectories(Path root, Path realRoot) {
        this.root = root.normalize();
        this.realRoot = realRoot;
    }

    /** Does not touch the directory yet: the start must not wait for the volume of a backup root. */
    synchronized void add(String content, Path directory) {
        unresolved.put(directory.toAbsolutePath(), content);
    }

    /** Returns why each entry is no table. */
    synchronized Map<String, String> byName() throws IOException {
        if (!unresolved.isEmpty()) {
            Map<String, String> more = new HashMap<>(reasons);
            for (Map.Entry<Path, String> directory : unresolved.entrySet()) {
                resolve(directory.getKey(), directory.getValue(), more);
            }
            reasons = Map.copyOf(more);
            unresolved.clear();
        }
        return reasons;
    }

    private void resolve(Path directory, String content, Map<String, String> found) throws IOException {
        String reason = "it holds " + content;
        Path real = realPath(directory);
        if (realRoot.startsWith(real)) {
            LOG.warn(
                    "{} is for {}, and contains the tables. Use no location within {}: it counts as a table",
                    directory,
                    content,
                    root);
        }
        addFirstName(root, directory.normalize(), reason, found);
        addFirstName(realRoot, real, reason, found);
        for (Path entry : FileTree.list(root)) {
            if (Files.isSymbolicLink(entry) && real.startsWith(realPath(entry))) {
                found.put(String.valueOf(entry.getFileName()), reason);
            }
        }
    }

    private static void addFirstName(Path parent, Path directory, String reason, Map<String, String> found) {
        if (directory.startsWith(parent) && !directory.equals(parent)) {
            found.put(directory.getName(parent.getNameCount()).toString(), reason);
        }
    }

    /** Resolves the links in the part of a path that exists. */
    private static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            Path parent = path.getParent();
            return parent == null
                    ? path
                    : realPath(parent).resolve(path.getFileName()).normalize();
        }
    }
}
