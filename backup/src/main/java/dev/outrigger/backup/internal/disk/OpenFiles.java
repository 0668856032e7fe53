package dev.outrigger.backup.internal.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** How this process uses the files below a directory at one moment, according to proc(5) of Linux. None of these files is opened. */
public final class OpenFiles {

    private static final int ACCESS_MODE = 03;
    private static final int O_APPEND = 02000;

    /** The fields before the path in a line of {@code maps}: addresses, permissions, offset, device and inode. */
    private static final int FIELDS_BEFORE_PATH = 5;

    /** The system appends this to the path of an open file that was deleted. */
    private static final Pattern DELETED = Pattern.compile(" \\(deleted\\)$");

    /** The first number is the soft limit. */
    private static final Pattern DESCRIPTOR_LIMIT = Pattern.compile("Max open files +(\\d{1,18}) ");

    private final Path process;
    private final boolean isKnown;

    // Both maps are keyed by the identity of the file. They leave out files that are only read.
    private final Map<Object, Use> uses = new HashMap<>();
    private final Map<Object, List<Path>> descriptors = new HashMap<>();

    /** The same descriptors by path. Sorted, so that each of many tables finds its own at once. */
    private final NavigableMap<String, List<Path>> byPath = new TreeMap<>();

    /** The files that have a descriptor of any kind. */
    private final List<Path> opened = new ArrayList<>();

    private int descriptorCount;
    private boolean hasMapping;

    /**
     * The use of one file, by all its descriptors and mappings.
     *
     * @param appends it is open for appending
     * @param writes it is open for writing at any position
     * @param maps it is mapped for writing
     * @param locks it has a POSIX lock. Locks of other kinds are not released when another descriptor is closed
     */
    public record Use(boolean appends, boolean writes, boolean maps, boolean locks) {

        public static final Use NONE = new Use(false, false, false, false);

        Use and(Use other) {
            return new Use(appends || other.appends, writes || other.writes, maps || other.maps, locks || other.locks);
        }
    }

    /**
     * The inodes of the files that this process can write to.
     *
     * @param open through a descriptor
     * @param mapped through a mapping
     */
    record WrittenInodes(Set<Long> open, Set<Long> mapped) {}

    private OpenFiles(Path process) {
        this.process = process;
        this.isKnown = isTold(process);
    }

    /** Returns whether the system tells what is open. */
    static boolean isTold(Path process) {
        return Files.isReadable(process.resolve("fdinfo")) && Files.isReadable(process.resolve("maps"));
    }

    /**
     * Reads the state of this process. Takes time for each of its descriptors and mappings.
     *
     * @param process {@code /proc/self}
     * @param directory a real path
     * @throws IOException if the system provides this information, but it cannot be read now. The caller must not assume that files are unused
     */
    public static OpenFiles read(Path process, Path directory) throws IOException {
        OpenFiles open = readMappings(process, directory);
        if (open.isKnown) {
            open.readDescriptors(directory);
        }
        return open;
    }

    /** Reads only which files are open. */
    public static OpenFiles readDescriptors(Path process, Path directory) throws IOException {
        OpenFiles open = new OpenFiles(process);
        if (open.isKnown) {
            open.readDescriptors(directory);
        }
        return open;
    }

    /** Reads only which files are mapped. */
    public static OpenFiles readMappings(Path process, Path directory) throws IOException {
        OpenFiles open = new OpenFiles(process);
        if (open.isKnown) {
            open.readMappings(directory);
        }
        return open;
    }

    /**
     * Tells whether a file below a directory is open or mapped, even if it is only read, or deleted. Returns false if the system does not
     * tell it.
     *
     * @param ignoredName selects the open files that do not count, by their names alone
     */
    public static boolean isAnyOpen(Path process, Path directory, Predicate<String> ignoredName) throws IOException {
        OpenFiles open = read(process, directory);
        return open.hasMapping
                || !open.opened.stream()
                        .map(file -> DELETED.matcher(String.valueOf(file.getFileName()))
                                .replaceFirst(""))
                        .allMatch(ignoredName);
    }

    /** Tells whether a file below a directory is mapped, even if it is only read. Returns false if the system does not tell it. */
    public static boolean isAnyMapped(Path process, Path directory) throws IOException {
        return readMappings(process, directory).hasMapping;
    }

    /**
     * Returns the inodes of the files that are open or mapped for writing, in any directory and under any name, even a deleted one. Leaves
     * out the devices, because to ask for them would block on a hung mount. Empty if the system does not tell what is open.
     */
    static Optional<WrittenInodes> readWrittenInodes(Path process) throws IOException {
        OpenFiles open = new OpenFiles(process);
        if (!open.isKnown) {
            return Optional.empty();
        }
        WrittenInodes inodes = new WrittenInodes(new HashSet<>(), new HashSet<>());
        try (DirectoryStream<Path> all = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : all) {
                try {
                    if (isWritableFile(descriptor)) {
                        inodes.open().add(open.inodeOf(descriptor));
                    }
                } catch (IOException e) {
                    throwUnlessClosed(descriptor, e);
                }
            }
        }
        // After the descriptors, since a host maps a file before it closes it.
        open.forEachMapping(line -> {
            if (isSharedAndWritable(line)) {
                inodes.mapped().add(Long.parseUnsignedLong(fieldsOf(line)[FIELDS_BEFORE_PATH - 1]));
            }
        });
        return Optional.of(inodes);
    }

    /** The permissions of the link show the access mode, so a file that is only read costs one system call. Sockets have no path. */
    private static boolean isWritableFile(Path descriptor) throws IOException {
        return Files.getPosixFilePermissions(descriptor, NOFOLLOW_LINKS).contains(OWNER_WRITE)
                && Files.readSymbolicLink(descriptor).isAbsolute();
    }

    private long inodeOf(Path descriptor) throws IOException {
        for (String line : detailsOf(descriptor)) {
            if (line.startsWith("ino:")) {
                return Long.parseUnsignedLong(line.substring("ino:".length()).strip());
            }
        }
        return (long) Files.getAttribute(descriptor, "unix:ino"); // Older kernels lack that line.
    }

    /** Returns false if the system does not tell what is open. */
    public boolean isKnown() {
        return isKnown;
    }

    /** Returns what had a descriptor, even one that only reads, relative to the directory that was read. Leaves out directories. */
    public List<String> names(Path directory) {
        return opened.stream()
                .filter(path -> !Files.isDirectory(path, NOFOLLOW_LINKS))
                .map(path ->
                        DELETED.matcher(directory.relativize(path).toString()).replaceFirst(""))
                .toList();
    }

    /** Returns how many descriptors of any kind the process has. */
    public int descriptorCount() {
        return descriptorCount;
    }

    /** Returns how many descriptors the process may have, or the largest number if the system does not tell it. */
    public long descriptorLimit() throws IOException {
        Path limits = process.resolve("limits");
        Matcher line = DESCRIPTOR_LIMIT.matcher(Files.isReadable(limits) ? Files.readString(limits, ISO_8859_1) : "");
        return line.find() ? Long.parseLong(line.group(1)) : Long.MAX_VALUE;
    }

    public Use of(@Nullable Object file) {
        return file == null ? Use.NONE : uses.getOrDefault(file, Use.NONE);
    }

    /** Tells whether a file is still locked. Checks only the descriptors found earlier, since a full scan for each table would take too long. */
    public boolean isStillLocked(@Nullable Object file) throws IOException {
        for (Path descriptor : file == null ? List.<Path>of() : descriptors.getOrDefault(file, List.of())) {
            try {
                if (useOf(descriptor).locks() && identityOf(descriptor).equals(file)) {
                    return true;
                }
            } catch (IOException e) {
                throwUnlessClosed(descriptor, e);
            }
        }
        return false;
    }

    /**
     * Returns the files below a directory that are still open for writing through a descriptor found earlier. Includes deleted
     * files.
     *
     * @param directory a real path, to which the results are relative
     */
    public SortedSet<String> stillWritten(Path directory) throws IOException {
        SortedSet<String> files = new TreeSet<>();
        String prefix = directory + "/";
        for (List<Path> ofFile :
                byPath.subMap(prefix, prefix + Character.MAX_VALUE).values()) {
            for (Path descriptor : ofFile) {
                addIfWritten(descriptor, directory, files);
            }
        }
        return files;
    }

    private void addIfWritten(Path descriptor, Path directory, SortedSet<String> files) throws IOException {
        try {
            Path file = Files.readSymbolicLink(descriptor); // The number may belong to another file by now.
            Use use = file.startsWith(directory) ? useOf(descriptor) : Use.NONE;
            if (use.writes() || use.appends()) {
                files.add(DELETED.matcher(directory.relativize(file).toString()).replaceFirst(""));
            }
        } catch (IOException e) {
            throwUnlessClosed(descriptor, e);
        }
    }

    private void readDescriptors(Path directory) throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : all) {
                descriptorCount++;
                try {
                    // The path comes first: to ask a file on a hung mount for its identity would block.
                    Path path = Files.readSymbolicLink(descriptor);
                    if (path.startsWith(directory)) {
                        opened.add(path);
                    }
                    Use use = path.startsWith(directory) ? useOf(descriptor) : Use.NONE;
                    if (!use.equals(Use.NONE)) {
                        byPath.computeIfAbsent(path.toString(), first -> new ArrayList<>())
                                .add(descriptor);
                        Object file = identityOf(descriptor);
                        uses.merge(file, use, Use::and);
                        descriptors
                                .computeIfAbsent(file, first -> new ArrayList<>())
                                .add(descriptor);
                    }
                } catch (IOException e) {
                    throwUnlessClosed(descriptor, e);
                }
            }
        }
    }

    /**
     * Rethrows a failure, unless the host has closed the descriptor meanwhile. A failure to read an {@code fdinfo} file that is already open, which
     * is no {@link FileSystemException}, can have only that cause.
     */
    private static void throwUnlessClosed(Path descriptor, IOException failure) throws IOException {
        boolean isClosed = failure instanceof NoSuchFileException
                || !(failure instanceof FileSystemException)
                || Files.notExists(descriptor);
        if (!isClosed) {
            throw failure;
        }
    }

    private Use useOf(Path descriptor) throws IOException {
        int flags = 0;
        boolean locks = false;
        for (String line : detailsOf(descriptor)) {
            if (line.startsWith("flags:")) {
                flags = Integer.parseUnsignedInt(
                        line.substring("flags:".length()).strip(), 8);
            }
            locks |= line.startsWith("lock:") && line.contains("POSIX");
        }
        boolean writable = (flags & ACCESS_MODE) != 0;
        boolean appending = (flags & O_APPEND) != 0;
        return new Use(writable && appending, writable && !appending, false, locks);
    }

    private List<String> detailsOf(Path descriptor) throws IOException {
        return Files.readAllLines(process.resolve("fdinfo").resolve(descriptor.getFileName()), ISO_8859_1);
    }

    private void readMappings(Path directory) throws IOException {
        String below = " " + directory + "/";
        forEachMapping(line -> {
            hasMapping |= line.contains(below);
            if (isSharedAndWritable(line)) {
                addMapping(fieldsOf(line), directory);
            }
        });
    }

    @FunctionalInterface
    private interface LineAction {

        void accept(String line) throws IOException;
    }

    private void forEachMapping(LineAction action) throws IOException {
        Charset names = Charset.forName(
                System.getProperty("sun.jnu.encoding", Charset.defaultCharset().name()));
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(Files.newInputStream(process.resolve("maps")), names))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                action.accept(line);
            }
        }
    }

    private static boolean isSharedAndWritable(String mapping) {
        int permissions = mapping.indexOf(' ') + 1;
        return mapping.startsWith("w", permissions + 1) && mapping.startsWith("s", permissions + 3);
    }

    private static String[] fieldsOf(String mapping) {
        return mapping.split(" +", FIELDS_BEFORE_PATH + 1);
    }

    private void addMapping(String[] fields, Path directory) throws IOException {
        try {
            Path file = directory.getFileSystem().getPath(fields[fields.length - 1]);
            if (file.startsWith(directory)) {
                uses.merge(identityOf(file), new Use(false, false, true, false), Use::and);
            }
        } catch (NoSuchFileException | InvalidPathException e) {
            // The file is deleted, or has an invalid name, for which the backup of its table fails anyway.
        }
    }

    private static Object identityOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }
}
