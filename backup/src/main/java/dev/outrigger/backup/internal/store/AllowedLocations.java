package dev.outrigger.backup.internal.store;

import dev.outrigger.backup.internal.store.StoreException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The roots under which the host allows backups. Without them, anybody who may request a backup could send data to any bucket, or write to
 * any directory. Immutable. Without a root, no location is allowed.
 */
public final class AllowedLocations {

    private final List<Location> roots;

    private AllowedLocations(List<Location> roots) {
        this.roots = roots;
    }

    /** Allows the given locations and everything under them. */
    public static AllowedLocations of(Collection<? extends Location> roots) {
        return new AllowedLocations(List.copyOf(roots));
    }

    /**
     * Checks that a location is at or under a root. Resolves the links of a directory first. Reads the file system, and may block.
     *
     * @throws LocationNotAllowedException if it is not
     * @throws StoreException if the check fails, for example because the root does not exist
     */
    public void check(Location location) throws IOException {
        if (location instanceof FileLocation file) {
            try {
                resolve(file);
            } catch (IOException e) {
                throw StoreException.of(e);
            }
        } else if (roots.stream().noneMatch(root -> root.contains(location))) {
            throw new LocationNotAllowedException(location, roots);
        }
    }

    /**
     * Resolves the links of a location. The directory need not exist, but its root must: an empty mount point is not the disk.
     *
     * @throws LocationNotAllowedException if it is not under a root
     */
    public Path resolve(FileLocation location) throws IOException {
        // Each root is read once, so that a disk that goes away in this moment is not taken for a bad link.
        Map<FileLocation, Path> around = requireRootsAround(location);
        Path ofRoot = around.get(location);
        Path directory = ofRoot == null ? toRealPath(location) : ofRoot;
        if (around.values().stream().anyMatch(directory::startsWith)) {
            return directory;
        }
        for (FileLocation root : fileRoots().toList()) {
            if (realDirectory(root).filter(directory::startsWith).isPresent()) {
                return directory;
            }
        }
        throw new LocationNotAllowedException(location, roots);
    }

    /** Returns the real paths of the roots that contain a location by its name. Fails if one is missing. */
    private Map<FileLocation, Path> requireRootsAround(FileLocation location) throws IOException {
        Map<FileLocation, Path> around = new HashMap<>();
        // This includes a root below another root: the first write would create it on the wrong disk.
        for (FileLocation root : fileRoots().filter(r -> r.contains(location)).toList()) {
            around.put(
                    root,
                    realDirectory(root)
                            .orElseThrow(
                                    () -> new StoreException(
                                            Kind.WAIT,
                                            "The directory " + root.directory()
                                                    + " for backups does not exist or cannot be entered.",
                                            "Mount its disk, create it or check its permissions: the node does not create it.")));
        }
        return around;
    }

    private static Optional<Path> realDirectory(FileLocation root) throws IOException {
        try {
            return Files.isDirectory(root.directory())
                    ? Optional.of(root.directory().toRealPath())
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private Stream<FileLocation> fileRoots() {
        return roots.stream().filter(FileLocation.class::isInstance).map(FileLocation.class::cast);
    }

    /** Resolves the links of the part of the path that exists. */
    private Path toRealPath(FileLocation location) throws IOException {
        Path path = location.directory();
        Path ancestor = path;
        while (true) {
            try {
                return ancestor.toRealPath().resolve(ancestor.relativize(path)).normalize();
            } catch (NoSuchFileException e) {
                if (Files.isSymbolicLink(ancestor)) { // The target does not exist yet, so it could be created anywhere.
                    requireRootsAround(location); // The link may be a root whose disk has just gone away.
                    throw new LocationNotAllowedException(location, roots);
                }
                if (Files.exists(ancestor, LinkOption.NOFOLLOW_LINKS)) {
                    continue; // It has just been created.
                }
                ancestor = ancestor.getParent();
                if (ancestor == null) {
                    throw e;
                }
            }
        }
    }
}
