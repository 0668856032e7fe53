package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.internal.file.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The entries of the data directory that are never tables. A restore would replace what they hold. Safe for use by many threads. */
final class ReservedDirectories {

    static final String LOST_AND_FOUND = "lost+found";

    private final Path root;
    private final Path realRoot;

    /** The reserved directories, and the files beside them, by their real paths. */
    private final Set<Path> directories = ConcurrentHashMap.newKeySet();

    private final Set<Path> files = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private final Map<Path, String> unresolved = new LinkedHashMap<>();
    private Map<String, String> reasons = Map.of(LOST_AND_FOUND, "it belongs to the file system");

    ReservedDirectories(Path root, Path realRoot) {
        this.root = root.normalize();
        this.realRoot = realRoot;
    }

    /** Does not touch the directory yet: the start must not wait for the volume of a backup root. */
    synchronized void add(String content, Path directory) {
        unresolved.put(directory.toAbsolutePath(), content);
    }

    void addFile(Path file) {
        files.add(realPath(file.toAbsolutePath()));
    }

    /** Returns the first file in a reserved entry that neither belongs to the library nor is excluded. Never lists the backups. */
    Optional<String> findOtherData(String name, Predicate<String> excluded) throws IOException {
        if (name.equals(LOST_AND_FOUND) || !byName().containsKey(name)) {
            return Optional.empty();
        }
        Path entry = realPath(root.resolve(name));
        return directories.contains(entry) || !Files.isDirectory(entry)
                ? Optional.empty()
                : findFile(entry, "", excluded);
    }

    private Optional<String> findFile(Path directory, String prefix, Predicate<String> excluded) {
        List<Path> entries;
        try {
            entries = FileTree.list(directory);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | UncheckedIOException e) {
            return Optional.of(prefix + "*"); // What cannot be listed may be data, and must not fail the other tables.
        }
        for (Path entry : entries) {
            String name = prefix + entry.getFileName();
            if (!isNoData(entry) && !excluded.test(name)) {
                Optional<String> file = Files.isDirectory(entry, NOFOLLOW_LINKS)
                        ? findFile(entry, name + "/", excluded)
                        : Optional.of(name);
                if (file.isPresent()) {
                    return file;
                }
            }
        }
        return Optional.empty();
    }

    private boolean isNoData(Path path) {
        if (directories.contains(path) || files.contains(path) || path.endsWith(LOST_AND_FOUND)) {
            return true;
        }
        if (Files.isSymbolicLink(path)) {
            Path target = realPath(path);
            return directories.stream().anyMatch(directory -> directory.startsWith(target));
        }
        String name = String.valueOf(path.getFileName());
        if (RunFiles.isName(name) || isSpecial(path)) {
            return true;
        }
        return name.startsWith(".")
                && files.stream()
                        .anyMatch(
                                file -> file.resolveSibling(path.getFileName()).equals(path));
    }

    /** Tells whether a file is a socket, such as that of a listener, a pipe or a device. */
    private static boolean isSpecial(Path path) {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).isOther();
        } catch (IOException e) {
            return false;
        }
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
        directories.add(realPath(directory));
        entriesHolding(directory).forEach(name -> found.put(name, "it holds " + content));
    }

    /** Returns the entries around a directory, and the links that lead to it or to one of its parents. */
    List<String> entriesHolding(Path directory) throws IOException {
        List<String> names = new ArrayList<>(entriesAround(directory));
        Path real = realPath(directory);
        for (Path entry : FileTree.list(root)) {
            if (Files.isSymbolicLink(entry) && real.startsWith(realPath(entry))) {
                names.add(String.valueOf(entry.getFileName()));
            }
        }
        return names;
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
    static Path realPath(Path path) {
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
