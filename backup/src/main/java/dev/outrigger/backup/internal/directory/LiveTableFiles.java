package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.host.UnixFileAttributes.GROUP;
import static java.util.stream.Collectors.toSet;

import dev.outrigger.backup.internal.host.UnixFileAttributes;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a checkpoint must know about the live table: its size, its files and their modes. The modes of the copy come from the engine's
 * umask, and say nothing about who may read the data.
 *
 * <p>Opens no file. Includes excluded files, since the copy may have their data under another name. Used by one thread at a time.
 */
final class LiveTableFiles {

    private static final int GROUP_AND_OTHERS = 0077;
    private static final int GROUP_SEARCH = 0010;

    private final Path table;
    private final DirectorySettings settings;
    private final Map<String, UnixFileAttributes> byName = new HashMap<>();
    private final Set<Object> identities = new HashSet<>();
    private long bytes;

    // The permissions that the group has for all files, and for all directories.
    private int ofAllFiles = GROUP;
    private int ofAllDirectories = GROUP;

    LiveTableFiles(Path table, DirectorySettings settings) {
        this.table = table;
        this.settings = settings;
    }

    /** Scans the table. Called before and after the checkpoint action, since the engine creates and deletes files meanwhile. */
    void read() throws IOException {
        bytes = 0;
        new TableFileVisitor(table, settings, name -> false) {
            @Override
            void enter(String name, Path directory) throws IOException {
                add(name, directory);
            }

            @Override
            void visit(String name, Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile()) {
                    bytes += attributes.size();
                    add(name, file);
                }
            }

            @Override
            void failed(String name, IOException failure) throws IOException {
                unreadable(name, failure);
            }
        }.walk();
    }

    private void add(String name, Path path) throws IOException {
        try {
            UnixFileAttributes.read(path).ifPresent(found -> add(name, found));
        } catch (IOException e) {
            unreadable(name, e);
        }
    }

    private void add(String name, UnixFileAttributes found) {
        byName.put(name, found);
        int ofGroup = found.modeFor(directory().orElseThrow().group()) & GROUP;
        if (found.isDirectory()) {
            ofAllDirectories &= ofGroup;
        } else {
            ofAllFiles &= ofGroup;
            identities.add(found.identity());
        }
    }

    private void unreadable(String name, IOException failure) throws IOException {
        if (name.isEmpty()) {
            throw LiveFile.unreadable(name, failure);
        }
        if (!(failure instanceof NoSuchFileException)) {
            ofAllDirectories = 0;
        }
    }

    long bytes() {
        return bytes;
    }

    /** Returns the directory of the table; empty if the file system has no modes. */
    Optional<UnixFileAttributes> directory() {
        return Optional.ofNullable(byName.get(""));
    }

    boolean hasFile(Object identity) {
        return identities.contains(identity);
    }

    /** Returns a live file that the checkpoint seems to have moved: its path is missing there, but its name appears in another directory. */
    Optional<String> findMoved(List<String> copied) {
        Set<String> inCopy = Set.copyOf(copied);
        Set<String> lastNames = copied.stream()
                .filter(name -> !isFile(name))
                .map(LiveTableFiles::lastName)
                .collect(toSet());
        return byName.keySet().stream()
                .filter(name -> isFile(name) && !inCopy.contains(name) && lastNames.contains(lastName(name)))
                .min(Comparator.naturalOrder());
    }

    private boolean isFile(String name) {
        UnixFileAttributes found = byName.get(name);
        return found != null && !found.isDirectory();
    }

    private static String lastName(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    /**
     * Returns the attributes to record for a file or directory of the checkpoint: those of the live one with the same name. If there is none, the
     * data may come from any live file, so the group gets only the permissions that it has for all of them.
     */
    UnixFileAttributes modelOf(String name, UnixFileAttributes copied) {
        UnixFileAttributes namesake = byName.get(name);
        if (namesake != null && namesake.isDirectory() == copied.isDirectory()) {
            return namesake;
        }
        int group = directory().orElseThrow().group();
        boolean reachesFiles = !identities.isEmpty() && (ofAllDirectories & GROUP_SEARCH) != 0;
        int allowed = copied.isDirectory() ? ofAllDirectories : reachesFiles ? ofAllFiles : 0;
        int mode = (copied.mode() & ~GROUP_AND_OTHERS) | (copied.modeFor(group) & allowed);
        return new UnixFileAttributes(copied.identity(), mode, group, copied.names());
    }
}
