package dev.outrigger.internal.health;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The volume that a path is on, or will be on once it exists. Its methods may hang with the disk. Safe for use by any thread. */
public final class Volume {

    /** The types on Linux and macOS. All others count as local, except those in user space. */
    private static final Set<String> NETWORK_TYPES = Set.of(
            "9p", "afpfs", "afs", "beegfs", "ceph", "cifs", "gpfs", "lustre", "nfs", "nfs4", "smb3", "smbfs", "webdav",
            "fuse");

    private final Path path;
    private final Stores stores;
    private volatile @Nullable Mount mount;

    /** Finds the file system of a file that exists. */
    @FunctionalInterface
    interface Stores {

        FileStore of(Path existing) throws IOException;
    }

    /**
     * @param existing the path, or its nearest parent that exists
     * @param file identifies the file for which the store was found
     * @param id is equal for the paths of one volume
     */
    private record Mount(Path existing, List<?> file, FileStore store, List<?> id) {}

    public Volume(Path path) {
        this(path, Files::getFileStore);
    }

    Volume(Path path, Stores stores) {
        this.path = path;
        this.stores = stores;
    }

    /** Returns the space of the volume that the path is on now. */
    public VolumeSpace space() throws IOException {
        FileStore store = locate();
        if (store == null) {
            throw new IOException("The JVM finds no volume for " + this
                    + ". Check that the process has a free file descriptor, and can read the table of mounts.");
        }
        return VolumeSpace.of(store);
    }

    /** Returns what is equal for the paths of one volume; null until it is {@linkplain #locate located}. Does not touch the disk. */
    @Nullable
    Object id() {
        Mount known = mount;
        return known == null ? null : known.id();
    }

    /**
     * Finds the volume. That reads the table of mounts, so it is repeated only if the path has been created, replaced or mounted over.
     *
     * @return null if the JDK has never found it, as in a chroot or without a free descriptor
     * @throws IOException if the volume answers with an error. It is then unknown, so that this path hides no other
     */
    @Nullable
    FileStore locate() throws IOException {
        try {
            return findStore();
        } catch (IOException e) {
            mount = null;
            throw e;
        }
    }

    private @Nullable FileStore findStore() throws IOException {
        Path existing = path.toAbsolutePath();
        BasicFileAttributes attributes = null;
        while (attributes == null) {
            try {
                attributes = Files.readAttributes(existing, BasicFileAttributes.class);
            } catch (IOException e) {
                existing = existing.getParent();
                // "Not a directory" has no type of its own. Any other error arises at an entry of a directory that
                // works.
                boolean isMissing = e instanceof NoSuchFileException || e instanceof AccessDeniedException;
                if (existing == null || (!isMissing && Files.isDirectory(existing))) {
                    throw e;
                }
            }
        }
        List<?> file = Arrays.asList(existing, attributes.fileKey());
        Mount known = mount;
        if (known != null && known.file().equals(file)) {
            return known.store();
        }
        FileStore store;
        try {
            store = stores.of(existing);
        } catch (IOException e) {
            return known == null ? null : known.store();
        }
        // The directories of one device can have quotas, each with a size of its own.
        mount = new Mount(
                existing, file, store, List.of(deviceOf(existing, store), store.name(), store.getTotalSpace()));
        return store;
    }

    /** The stores of two bind mounts are not equal, although they share their space. */
    private static Object deviceOf(Path existing, FileStore store) throws IOException {
        try {
            return Files.getAttribute(existing, "unix:dev");
        } catch (UnsupportedOperationException | IllegalArgumentException | SecurityException e) {
            return store;
        }
    }

    /** Tells whether a store of this path is a local one that can be written. Windows shows a mapped drive as local. */
    boolean isWritableAndLocal(FileStore store, Path mountTable) throws IOException {
        return !isNetwork(typeOf(store, mountTable)) && !path.toString().startsWith("\\\\") && !store.isReadOnly();
    }

    /** The JDK takes the first of two mounts at one point, so it calls an automounted volume {@code autofs}. */
    private String typeOf(FileStore store, Path mountTable) throws IOException {
        Mount known = mount;
        return known == null || !store.type().equals("autofs")
                ? store.type()
                : MountTable.around(known.existing().toRealPath(), mountTable)
                        .map(MountTable.Entry::type)
                        .orElse(store.type());
    }

    static boolean isNetwork(String type) {
        // The exception is the root of a container without privileges.
        return NETWORK_TYPES.contains(type) || (type.startsWith("fuse.") && !type.equals("fuse.fuse-overlayfs"));
    }

    /** Returns the absolute path, for people. */
    @Override
    public String toString() {
        try {
            return path.toAbsolutePath().normalize().toString();
        } catch (SecurityException e) {
            return path.toString();
        }
    }
}
