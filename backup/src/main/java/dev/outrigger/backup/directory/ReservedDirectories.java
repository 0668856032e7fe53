package dev.outrigger.backup.directory;

import dev.outrigger.file.internal.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The entries of the data directory that are never tables. A restore would replace what they hold. Safe for use by many threads. */
final class ReservedDirectories {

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
        entriesAround(directory).forEach(name -> found.put(name, reason));
        for (Path entry : FileTree.list(root)) {
            if (Files.isSymbolicLink(entry) && real.startsWith(realPath(entry))) {
                found.put(String.valueOf(entry.getFileName()), reason);
            }
        }
    }

    /** Returns the entry that contains a directory by its path, and the one that does by its real path. */
    List<String> entriesAround(Path directory) {
        return Stream.concat(firstName(root, directory.normalize()), firstName(realRoot, realPath(directory)))
                .toList();
    }

    private static Stream<String> firstName(Path parent, Path directory) {
        return directory.startsWith(parent) && !directory.equals(parent)
                ? Stream.of(directory.getName(parent.getNameCount()).toString())
                : Stream.empty();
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
