package dev.outrigger.backup.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How this process uses the files below a directory at one moment, as proc(5) of Linux tells it. To find that out opens none of them.
 *
 * @param isKnown false if the system does not tell it
 * @param uses by the identity of the file; without those that are only read
 */
record OpenFiles(boolean isKnown, Map<Object, Use> uses) {

    private static final int ACCESS_MODE = 03;
    private static final int O_APPEND = 02000;

    /** The fields before the path in a line of {@code maps}: addresses, permissions, offset, device and inode. */
    private static final int FIELDS_BEFORE_PATH = 5;

    /**
     * The use of one file, by all its descriptors and mappings.
     *
     * @param appends it is open for appending
     * @param writes it is open for writing at any position
     * @param maps it is mapped for writing
     * @param locks it has a POSIX lock. Locks of other kinds survive that another descriptor is closed
     */
    record Use(boolean appends, boolean writes, boolean maps, boolean locks) {

        static final Use NONE = new Use(false, false, false, false);

        Use and(Use other) {
            return new Use(appends || other.appends, writes || other.writes, maps || other.maps, locks || other.locks);
        }
    }

    /**
     * Reads the state of this process. Takes time for each of its descriptors and mappings.
     *
     * @param process {@code /proc/self}
     * @param directory a real path
     * @throws IOException if the system tells it, but not now: then nothing may be assumed
     */
    static OpenFiles read(Path process, Path directory) throws IOException {
        if (!Files.isReadable(process.resolve("fdinfo")) || !Files.isReadable(process.resolve("maps"))) {
            return new OpenFiles(false, Map.of());
        }
        OpenFiles open = new OpenFiles(true, new HashMap<>());
        open.readDescriptors(process, directory);
        open.readMappings(process, directory);
        return open;
    }

    Use of(@Nullable Object file) {
        return file == null ? Use.NONE : uses.getOrDefault(file, Use.NONE);
    }

    private void readDescriptors(Path process, Path directory) throws IOException {
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    // The path comes first: to ask a file on a hung mount for its identity would block.
                    if (Files.readSymbolicLink(descriptor).startsWith(directory)) {
                        add(descriptor, useOf(process.resolve("fdinfo").resolve(descriptor.getFileName())));
                    }
                } catch (IOException e) {
                    throwUnlessClosed(descriptor, e);
                }
            }
        }
    }

    /** The file with the details of a descriptor can be open already when the host closes that one. The read then fails with ENOENT. */
    private static void throwUnlessClosed(Path descriptor, IOException failure) throws IOException {
        boolean isClosed = failure instanceof NoSuchFileException
                || String.valueOf(failure.getMessage()).contains("No such file")
                || Files.notExists(descriptor);
        if (!isClosed) {
            throw failure;
        }
    }

    private static Use useOf(Path details) throws IOException {
        int flags = 0;
        boolean locks = false;
        for (String line : Files.readAllLines(details, ISO_8859_1)) {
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

    private void readMappings(Path process, Path directory) throws IOException {
        Charset names = Charset.forName(
                System.getProperty("sun.jnu.encoding", Charset.defaultCharset().name()));
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(Files.newInputStream(process.resolve("maps")), names))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                int permissions = line.indexOf(' ') + 1;
                if (line.startsWith("w", permissions + 1) && line.startsWith("s", permissions + 3)) {
                    addMapping(line.split(" +", FIELDS_BEFORE_PATH + 1), directory);
                }
            }
        }
    }

    private void addMapping(String[] fields, Path directory) throws IOException {
        try {
            Path file = directory.getFileSystem().getPath(fields[fields.length - 1]);
            if (file.startsWith(directory)) {
                add(file, new Use(false, false, true, false));
            }
        } catch (NoSuchFileException | InvalidPathException e) {
            // It is deleted, or has a name that fails its table.
        }
    }

    private void add(Path file, Use use) throws IOException {
        if (!use.equals(Use.NONE)) {
            uses.merge(Files.readAttributes(file, BasicFileAttributes.class).fileKey(), use, Use::and);
        }
    }
}
