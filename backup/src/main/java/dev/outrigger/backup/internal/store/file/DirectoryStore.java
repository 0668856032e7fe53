package dev.outrigger.backup.internal.store.file;

import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.ChangedObjectException;
import dev.outrigger.backup.internal.store.ExactInputStream;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.ListRequest;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.NamePrefixes;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.RequestRepeater;
import dev.outrigger.backup.internal.store.ResumingInputStream;
import dev.outrigger.backup.internal.store.SmallContent;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreProbe;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.internal.store.file.DiskErrors.Access;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileModes;
import dev.outrigger.internal.text.IoCause;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Stores objects as regular files in one directory, which is created by the first write. A file is written under a temporary name, forced
 * to the disk, and linked to its final name. The link fails if the name is taken. Where {@link HardLinks} are missing and not required,
 * the file is renamed instead. Then the directory is forced to the disk. Symbolic links at an object's name are not followed.
 * Each operation resolves the directory again and checks it against the roots.
 */
public final class DirectoryStore implements ObjectStore {

    /** Requests run in parallel because the directory may be on a network file system. */
    static final int PARALLEL_REQUESTS = 16;

    /** How many names a listing holds at once: at most a sixteenth of the heap. The directory is read again for each batch of names. */
    private static final int NAMES_IN_MEMORY =
            (int) Math.max(20_000, Math.min(1_000_000, Runtime.getRuntime().maxMemory() / 16 / 150));

    private static final Set<IoCause> OUT_OF_REACH =
            Set.of(IoCause.MISSING, IoCause.DENIED, IoCause.NOT_DIRECTORY, IoCause.LINK_LOOP);

    private final FileLocation location;
    private final AllowedLocations allowedLocations;
    private final HardLinks links;
    private final FileSystemCalls calls;
    private final Runnable answered;

    /** Creates a store that can write only to a file system with hard links. */
    public DirectoryStore(FileLocation location, AllowedLocations roots) {
        this(location, roots, new HardLinks(true), FileSystemCalls.SYSTEM, () -> {});
    }

    DirectoryStore(
            FileLocation location, AllowedLocations roots, HardLinks links, FileSystemCalls calls, Runnable answered) {
        this.answered = answered;
        this.location = location;
        this.allowedLocations = roots;
        this.links = links;
        this.calls = calls;
    }

    /** Returns a store that requires hard links, after it has checked the location against the roots. */
    public static DirectoryStore open(FileLocation location, AllowedLocations roots) throws IOException {
        return open(location, roots, new HardLinks(true));
    }

    /** Returns a store after it has checked the location against the roots. */
    public static DirectoryStore open(FileLocation location, AllowedLocations roots, HardLinks links)
            throws IOException {
        DirectoryStore store = new DirectoryStore(location, roots, links, FileSystemCalls.SYSTEM, () -> {});
        store.call(Access.READ, store::directory);
        return store;
    }

    @Override
    public ObjectStore forCaller(Runnable listener, BooleanSupplier mustStop) {
        return new DirectoryStore(location, allowedLocations, links, calls, listener);
    }

    @Override
    public ObjectSink create(ObjectName name, long maxBytes) throws IOException {
        return create(name, maxBytes, RequestRepeater.NONE);
    }

    @Override
    public ObjectSink create(ObjectName name, long maxBytes, RequestRepeater repeater) throws IOException {
        return call(Access.WRITE, () -> {
            Path directory = createDirectory();
            Path target = directory.resolve(name.value());
            requireAbsent(name, target);
            return new DirectorySink(
                    name, location, target, TemporaryFile.create(directory, name, calls), links, repeater);
        });
    }

    @Override
    public void force() throws IOException {
        call(Access.WRITE, () -> {
            calls.forceDirectory(directory());
            return true;
        });
    }

    @Override
    public StoredObject putIfAbsent(ObjectName name, byte[] content) throws IOException {
        SmallContent.check(name, content);
        try (ObjectSink sink = create(name, content.length)) {
            sink.write(content, 0, content.length);
            return sink.commit();
        }
    }

    @Override
    public StoredObject replace(ObjectName name, byte[] content) throws IOException {
        SmallContent.check(name, content);
        return call(Access.WRITE, () -> {
            Path directory = createDirectory();
            Path target = directory.resolve(name.value());
            try (TemporaryFile file = TemporaryFile.create(directory, name, calls)) {
                file.write(content, 0, content.length);
                file.force();
                file.renameTo(target);
            }
            return versionOf(target)
                    .orElseThrow(() -> new NoSuchFileException(target.toString()))
                    .toStoredObject(name);
        });
    }

    @Override
    public Optional<StoredObject> stat(ObjectName name) throws IOException {
        return call(
                Access.READ,
                () -> versionOf(currentDirectory().resolve(name.value())).map(version -> version.toStoredObject(name)));
    }

    /** Resolves and revalidates the directory only once, since that costs ten times as much as the lookup of a name. */
    @Override
    public Function<ObjectName, Optional<StoredObject>> quickLookup() {
        Path directory;
        try {
            directory = call(Access.READ, this::currentDirectory);
        } catch (IOException e) {
            return ObjectStore.super.quickLookup();
        }
        return name -> {
            try {
                return versionOf(directory.resolve(name.value())).map(version -> version.toStoredObject(name));
            } catch (IOException e) {
                return Optional.empty();
            }
        };
    }

    @Override
    public Optional<Instant> modifiedAt(ObjectName name) throws IOException {
        return call(
                Access.READ,
                () -> versionOf(currentDirectory().resolve(name.value())).map(FileVersion::modified));
    }

    @Override
    public Optional<InputStream> read(ObjectName name) throws IOException {
        return call(Access.READ, () -> open(name, currentDirectory().resolve(name.value())));
    }

    private Optional<InputStream> open(ObjectName name, Path file) throws IOException {
        Optional<FileVersion> version = versionOf(file);
        if (version.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new ResumingInputStream(
                    openAt(name, file, 0), position -> reopen(name, version.get(), position), 1));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private InputStream reopen(ObjectName name, FileVersion version, long position) throws IOException {
        return call(Access.READ, () -> {
            Path file = currentDirectory().resolve(name.value());
            if (!versionOf(file).equals(Optional.of(version))) {
                throw new ChangedObjectException(name);
            }
            return openAt(name, file, position);
        });
    }

    private InputStream openAt(ObjectName name, Path file, long position) throws IOException {
        FileChannel channel = FileChannel.open(file, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS));
        try {
            StoredObject object = new StoredObject(name, channel.size(), "");
            InputStream in = Channels.newInputStream(channel.position(position));
            return new ExactInputStream(new DirectoryInputStream(in, file, location), object, position, () -> {});
        } catch (IOException e) {
            try (channel) {
                throw e;
            }
        }
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        ListRequest request = new ListRequest(prefix, after, limit);
        forEachPage(List.of(request.prefix()), request.after(), request.limit(), page -> {
            page.stream().limit(limit - found.size()).forEach(found::add);
            return found.size() < limit;
        });
        return found;
    }

    @Override
    public void forEach(String prefix, Visitor visitor) throws IOException {
        forEach(List.of(prefix), visitor);
    }

    /** Reads the directory for all prefixes together. */
    @Override
    public void forEach(Collection<String> prefixes, Visitor visitor) throws IOException {
        forEachPage(prefixes, "", NAMES_IN_MEMORY, page -> {
            for (StoredObject object : page) {
                visitor.visit(object);
            }
            return true;
        });
    }

    @FunctionalInterface
    private interface PageVisitor {

        /** Returns whether to continue. */
        boolean visit(List<StoredObject> page) throws IOException;
    }

    /**
     * Reads the directory once for each page, because its entries have no order.
     *
     * @param after only names greater than this one
     * @param names the number of names on a page; some of the files may not exist any more, or be no objects
     */
    private void forEachPage(Collection<String> prefixes, String after, int names, PageVisitor visitor)
            throws IOException {
        NamePrefixes wanted = NamePrefixes.of(prefixes);
        String last = after;
        SortedSet<ObjectName> first;
        do {
            String previous = last;
            first = call(Access.READ, () -> firstNames(wanted, previous, names));
            if (first.isEmpty()) {
                return;
            }
            last = first.last().value();
        } while (visitor.visit(describe(first)) && first.size() == names);
    }

    private SortedSet<ObjectName> firstNames(NamePrefixes wanted, String after, int count) throws IOException {
        TreeSet<ObjectName> first = new TreeSet<>();
        forEachFile(directory(), "", file -> {
            String name = file.getFileName().toString();
            boolean matches = name.compareTo(after) > 0 && wanted.match(name) && ObjectName.isValid(name);
            if (matches && (first.size() < count || name.compareTo(first.last().value()) < 0)) {
                first.add(new ObjectName(name));
            }
            if (first.size() > count) {
                first.pollLast();
            }
        });
        return first;
    }

    private List<StoredObject> describe(Collection<ObjectName> names) throws IOException {
        return call(Access.READ, () -> {
            Path directory = directory();
            List<StoredObject> objects = new ArrayList<>();
            for (ObjectName name : names) {
                versionOf(directory.resolve(name.value()))
                        .ifPresent(version -> objects.add(version.toStoredObject(name)));
                answered.run();
            }
            return objects;
        });
    }

    @Override
    public boolean listsAllNames() {
        return true;
    }

    @Override
    public List<Location> children(int limit) throws IOException {
        List<Location> children = new ArrayList<>();
        return call(Access.READ, () -> {
            forEachFile(directory(), "", file -> {
                if (children.size() < limit && isDirectory(file)) {
                    // Uses a URI, because it preserves the bytes of the name in every locale.
                    Location.tryParse(location.directory()
                                    .resolve(file.getFileName())
                                    .toUri()
                                    .toString())
                            .ifPresent(children::add);
                }
            });
            return children;
        });
    }

    private static boolean isDirectory(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).isDirectory();
        } catch (IOException e) {
            requireOutOfReach(e);
            return false;
        }
    }

    /** Throws a failure, unless it only says that the path leads to nothing that this process may open. */
    private static void requireOutOfReach(IOException e) throws IOException {
        if (!OUT_OF_REACH.contains(IoCause.of(e))) {
            throw e;
        }
    }

    @Override
    public ObjectStore pieces() throws IOException {
        return new DirectoryStore((FileLocation) location.child(PIECES), allowedLocations, links, calls, answered);
    }

    @Override
    public int parallelRequests() {
        return PARALLEL_REQUESTS;
    }

    @Override
    public void delete(ObjectName name) throws IOException {
        call(Access.DELETE, () -> {
            Path directory = currentDirectory();
            Path file = directory.resolve(name.value());
            boolean deleted = versionOf(file).isPresent() && Files.deleteIfExists(file);
            // Also if the file is gone: an earlier call may have removed it, and then failed to force the directory.
            if (deleted || FileVersion.isTaken(directory)) {
                calls.forceDirectory(directory);
            }
            return deleted;
        });
    }

    @Override
    public Set<ObjectName> unfinished() throws IOException {
        return call(
                Access.READ,
                () -> listFiles(directory(), ".").stream()
                        .flatMap(file -> TemporaryFile.objectNameOf(file).stream())
                        .filter(ObjectName::isValid)
                        .map(ObjectName::new)
                        .collect(Collectors.toSet()));
    }

    @Override
    public int removeUnfinished(String prefix, boolean dryRun) throws IOException {
        return call(Access.DELETE, () -> removeTemporaryFiles(prefix, dryRun));
    }

    private int removeTemporaryFiles(String prefix, boolean dryRun) throws IOException {
        Path directory = directory();
        List<Path> unfinished = listFiles(directory, "." + prefix).stream()
                .filter(file -> TemporaryFile.objectNameOf(file)
                        .filter(o -> o.startsWith(prefix))
                        .isPresent())
                .toList();
        if (!dryRun) {
            for (Path file : unfinished) {
                Files.deleteIfExists(file);
            }
            if (!unfinished.isEmpty()) {
                calls.forceDirectory(directory);
            }
        }
        return unfinished.size();
    }

    @Override
    public StoreCapabilities probe(String owner) throws IOException {
        StoreProbe probe = new StoreProbe(this, owner);
        try {
            return probe(probe);
        } catch (StoreException e) {
            if (e.getCause() == null || !DiskErrors.mayBeUnsupported(e.getCause())) {
                throw e;
            }
            Path existing = DiskErrors.existingPartOf(call(Access.READ, this::directory));
            throw new MissingOperation(existing, probe.newName(), calls).explain(e, location);
        }
    }

    private StoreCapabilities probe(StoreProbe probe) throws IOException {
        probe.removeLeftovers();
        probe.removeUnfinished();
        ObjectName name = probe.newName();
        // A mount of rclone stores an empty file only after it is closed, and so perhaps after its removal.
        byte[] content = new byte[1];
        Closeable removal = () -> delete(name);
        try (removal) { // If both fail, the reason is that of the write.
            putIfAbsent(name, content); // Fails if required hard links are missing, and says so.
            replace(name, content);
        }
        DirectoryStore linking = new DirectoryStore(location, allowedLocations, links.asRequired(), calls, answered);
        // A file system gets no checksum, so it cannot verify one.
        return new StoreCapabilities(probe.supportsConditionalPut(linking::putIfAbsent), false);
    }

    /** Does nothing: each sink and each stream holds its own file. */
    @Override
    public void close() {}

    private Optional<FileVersion> versionOf(Path file) throws IOException {
        return links.versionOf(file, calls);
    }

    /** Runs one operation. Converts what the file system throws to the exceptions that {@link ObjectStore} specifies. */
    private <T> T call(Access access, IoCall<T> operation) throws IOException {
        try {
            return operation.run();
        } catch (IOException e) {
            throw DiskErrors.translate(e, access, location);
        }
    }

    private Path directory() throws IOException {
        return allowedLocations.resolve(location);
    }

    /** Returns the directory for the lookup of a name, which must see what other machines have done. */
    private Path currentDirectory() throws IOException {
        Path directory = directory();
        try {
            calls.revalidate(directory);
        } catch (IOException e) {
            requireOutOfReach(e); // After any other failure, the lookup could answer from a stale cache.
        }
        return directory;
    }

    private Path createDirectory() throws IOException {
        Path directory = directory();
        FileModes modes = FileModes.inShared(DiskErrors.existingPartOf(directory));
        DurableFile.createDirectories(directory, modes, LinkOption.NOFOLLOW_LINKS);
        return currentDirectory(); // Checks again: a link may have been created in place of a missing directory.
    }

    private void requireAbsent(ObjectName name, Path target) throws IOException {
        if (FileVersion.isTaken(target)) {
            throw new ObjectExistsException(name);
        }
    }

    private List<Path> listFiles(Path directory, String prefix) throws IOException {
        List<Path> files = new ArrayList<>();
        forEachFile(directory, prefix, files::add);
        return files;
    }

    @FunctionalInterface
    private interface FileVisitor {

        void accept(Path file) throws IOException;
    }

    private void forEachFile(Path directory, String prefix, FileVisitor visitor) throws IOException {
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            for (Path file : stream) {
                answered.run();
                if (file.getFileName().toString().startsWith(prefix)) {
                    visitor.accept(file);
                }
            }
        } catch (NoSuchFileException e) {
            // There are no files yet.

        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }
}
