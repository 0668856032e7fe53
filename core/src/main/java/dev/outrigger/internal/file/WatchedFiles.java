package dev.outrigger.internal.file;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.file.WatchedResource;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A value that is parsed from one or more files. Changes are detected by content, not by modification time, since Kubernetes
 * replaces a symbolic link, and a restored file can be older than the one it replaces. If the files become unusable, the last valid value
 * stays in use, so a file that grants access must be an {@link dev.outrigger.internal.file.AccessFile} instead.
 *
 * <p>Any thread may call {@link #current()}, which is one volatile read.
 *
 * @param <T> the type of the value; must be immutable, since threads share it
 */
public final class WatchedFiles<T> implements WatchedResource {

    private static final Log LOG = Log.of("outrigger.files");
    private static final int MAX_READS = 3;

    private final String name;
    private final String what;
    private final List<Path> files;
    private final Parser<T> parser;

    private volatile T current;
    private volatile boolean stale;
    private final AtomicLong failures = new AtomicLong();

    // Only the thread that refreshes uses these. It keeps digests, since the content may be secret.
    private byte[] currentDigest;
    private byte[] rejectedDigest = new byte[0];
    private String lastError = "";

    private WatchedFiles(
            String name, String what, List<Path> files, Parser<T> parser, T current, byte[] currentDigest) {
        this.name = name;
        this.what = what;
        this.files = files;
        this.parser = parser;
        this.current = current;
        this.currentDigest = currentDigest;
    }

    /** Parses the content of files. */
    @FunctionalInterface
    public interface Parser<T> {

        /**
         * Returns the value.
         *
         * @param contents the content of each file, in order; at most 1 MiB each
         * @throws Exception if the content is not valid; the message is logged and must not contain any of the content
         */
        T parse(List<byte[]> contents) throws Exception;
    }

    /** A failure whose message names the one file that is wrong. Any other failure of a parser is reported with the names of all files. */
    public static final class NamedFileException extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        public NamedFileException(String message) {
            super(message);
        }

        public NamedFileException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * Reads the files for the first time.
     *
     * @param name the name for logs and metrics
     * @param what what messages call the content, in the plural
     * @throws UnusableFileException if a file cannot be read, or the content is not valid
     */
    public static <T> WatchedFiles<T> read(String name, String what, List<Path> files, Parser<T> parser) {
        List<Path> paths = List.copyOf(files);
        try {
            List<byte[]> contents = readStable(what, paths);
            return new WatchedFiles<>(name, what, paths, parser, parser.parse(contents), digest(contents));
        } catch (Exception e) { // A parser may throw any exception for bad content.
            throw new UnusableFileException(describe(what, paths, e), e);
        }
    }

    /** Returns the value of the last valid content. */
    public T current() {
        return current;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean isStale() {
        return stale;
    }

    @Override
    public long failures() {
        return failures.get();
    }

    @Override
    public void refresh() {
        byte[] digest = new byte[0];
        try {
            List<byte[]> contents = readStable(what, files);
            digest = digest(contents);
            if (MessageDigest.isEqual(digest, currentDigest)) {
                markCurrent("is the same as before");
            } else if (!stale || !MessageDigest.isEqual(digest, rejectedDigest)) {
                current = parser.parse(contents);
                currentDigest = digest;
                stale = true; // So that the change is logged.
                markCurrent("has changed and is in use");
            }
        } catch (Exception e) { // A parser may throw any exception; the last valid content stays in use.
            rejectedDigest = digest;
            markStale(describe(what, files, e));
        }
    }

    private void markCurrent(String change) {
        if (stale) {
            stale = false;
            lastError = "";
            LOG.info("The content of {} {}: {}", name, change, files);
        }
    }

    private void markStale(String reason) {
        stale = true;
        if (!reason.equals(lastError)) {
            lastError = reason;
            failures.incrementAndGet();
            LOG.warn("The last valid {} stay in use. {} No restart is needed.", what, reason);
        }
    }

    /** Reads the files until two reads in a row are equal, so that the files of one update belong together. */
    private static List<byte[]> readStable(String what, List<Path> files) {
        List<byte[]> contents = readAll(what, files);
        for (int reading = 1; reading < MAX_READS; reading++) {
            List<byte[]> again = readAll(what, files);
            if (MessageDigest.isEqual(digest(contents), digest(again))) {
                return again;
            }
            contents = again;
        }
        return contents;
    }

    private static List<byte[]> readAll(String what, List<Path> files) {
        List<byte[]> contents = new ArrayList<>();
        for (Path file : files) {
            contents.add(read(what, file, BoundedInput.MAX_BYTES));
        }
        return contents;
    }

    /** Reads a file. Throws a {@link NamedFileException}, whose cause is the error of the system if there is one. */
    public static byte[] read(String what, Path file, int maxBytes) {
        try {
            return BoundedInput.read(file, maxBytes);
        } catch (IOException e) {
            throw unreadable(what, file, e);
        }
    }

    /** Tells whether a file is a pipe or a device, and so can be read only once. Throws as {@link #read(String, Path, int)} does. */
    public static boolean isPipe(String what, Path file) {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).isOther();
        } catch (IOException e) {
            throw unreadable(what, file, e);
        }
    }

    private static NamedFileException unreadable(String what, Path file, IOException e) {
        return new NamedFileException(FileFailures.explain("Cannot read the " + what + " from " + file, e), e);
    }

    private static byte[] digest(List<byte[]> contents) {
        MessageDigest all = Digests.sha256();
        for (byte[] content : contents) {
            all.update(Digests.sha256().digest(content));
        }
        return all.digest();
    }

    /** Returns cause and remedy of a failure to read or parse files. */
    public static String describe(String what, List<Path> files, Exception e) {
        if (e instanceof NamedFileException) {
            return String.valueOf(e.getMessage());
        }
        String reason = e instanceof UnusableFileException
                ? String.valueOf(e.getMessage())
                : "Java reports " + e + ". Check that the content is complete and of the right kind.";
        List<String> paths = files.stream().map(Path::toString).toList();
        return "Cannot use the " + what + (paths.isEmpty() ? "" : " in " + String.join(" and ", paths)) + ". " + reason;
    }
}
