package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.format.archive.tar.EntryName;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.ShardFile;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The directories of a shard that contain nothing. All others are created with their content. Immutable. */
public final class EmptyDirectories {

    public static final EmptyDirectories NONE = new EmptyDirectories(List.of());

    /** The names are in the first entry of the archive, which has a limit of 1 MiB beside its files. A character has up to three bytes. */
    static final int MAX_CHARACTERS = 300_000;

    /** The quotes and the comma. */
    private static final int CHARACTERS_WITHOUT_NAME = 3;

    private final Set<EntryName> names;
    private final Set<String> parents = new HashSet<>();

    /** @throws IllegalArgumentException if a name is malformed or reserved */
    EmptyDirectories(List<String> paths) {
        names = new TreeSet<>(paths.stream().map(EntryName::new).toList());
        for (EntryName name : names) {
            new EntryNameCheck().add(name);
            parentsOf(name.value()).forEach(parents::add);
        }
    }

    /**
     * Returns those of the directories that a host has listed which are really empty.
     *
     * @throws TableException if a name is malformed or collides with a file, or there are too many
     */
    public static EmptyDirectories of(List<String> listed, List<ShardFile> files) throws TableException {
        if (listed.isEmpty()) {
            return NONE;
        }
        try {
            EmptyDirectories all = new EmptyDirectories(listed);
            Set<String> empty = new HashSet<>(listed);
            empty.removeAll(all.parents);
            for (ShardFile file : files) {
                all.requireNoDirectory(new EntryName(file.path()));
                parentsOf(file.path()).forEach(empty::remove);
            }
            requireFew(empty);
            return new EmptyDirectories(List.copyOf(empty));
        } catch (IllegalArgumentException e) {
            throw new TableException(
                    "A backup cannot store a file or directory of the table: " + e.getMessage()
                            + ". Rename it, or have the application leave it out of backups.",
                    e);
        }
    }

    private static void requireFew(Set<String> paths) throws TableException {
        if (paths.stream()
                        .mapToLong(path -> path.length() + CHARACTERS_WITHOUT_NAME)
                        .sum()
                > MAX_CHARACTERS) {
            throw new TableException(
                    "A shard has " + paths.size() + " empty directories, whose paths are together longer than "
                            + MAX_CHARACTERS + " characters. Remove those that the application does not need.");
        }
    }

    private static Stream<String> parentsOf(String path) {
        return Stream.iterate(path.indexOf('/'), slash -> slash > 0, slash -> path.indexOf('/', slash + 1))
                .map(slash -> path.substring(0, slash));
    }

    /** @throws IllegalArgumentException if a file has the name of one of the directories, or of a parent */
    void requireNoDirectory(EntryName file) {
        if (contains(file) || parents.contains(file.value())) {
            throw new IllegalArgumentException("the path " + file + " is both a file and a directory");
        }
    }

    boolean contains(EntryName name) {
        return names.contains(name);
    }

    /** Returns the paths in the order of the archive. */
    List<String> paths() {
        return names.stream().map(EntryName::value).toList();
    }

    public int count() {
        return names.size();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EmptyDirectories directories && names.equals(directories.names);
    }

    @Override
    public int hashCode() {
        return names.hashCode();
    }

    @Override
    public String toString() {
        return names.toString();
    }
}
