package dev.outrigger.backup.internal.format.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.internal.file.BoundedInput;
import dev.outrigger.internal.text.IoCause;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.regex.Pattern;

/**
 * A file with keys of any kind. Nodes and the tool read all of them here. Immutable.
 *
 * <p>A user may give the key itself as the path by mistake. So exceptions carry no cause, whose message would reveal the path.
 */
public final class KeyFile {

    private static final Pattern PRIVATE_KEY =
            Pattern.compile("(?i)AGE-SECRET-KEY-(PQ-)?1|AGE-PLUGIN-[\\w-]+-1\\w{20}|PRIVATE KEY-----");

    private static final Pattern FILE_NAME = Pattern.compile(".*\\.(key|txt|pub|age)");

    private final String setting;
    private final Path path;
    private final Path workingDirectory;

    /** @param setting how messages name the setting or option that gives the file */
    public KeyFile(String setting, Path path) {
        this(setting, path, Path.of("").toAbsolutePath());
    }

    public KeyFile(String setting, Path path, Path workingDirectory) {
        this.setting = setting;
        this.path = path.toAbsolutePath();
        this.workingDirectory = workingDirectory;
    }

    /** What was read, and how messages name its origin. */
    public static final class Content {

        private final String name;
        private final String subject;
        private final byte[] bytes;

        private Content(String name, String subject, byte[] bytes) {
            this.name = name;
            this.subject = subject;
            this.bytes = bytes;
        }

        public String name() {
            return name;
        }

        /** Returns the origin as a part of a sentence. */
        public String subject() {
            return subject;
        }

        /** Returns the exact bytes. Nothing is trimmed or decoded, since that would change a signing key. */
        public byte[] bytes() {
            return bytes.clone();
        }

        public KeyFileText text() {
            return new KeyFileText(subject, new String(bytes, UTF_8));
        }
    }

    /** The file is a pipe or a device, where a regular file is needed. */
    public static final class PipeException extends IOException {

        private static final long serialVersionUID = 1L;

        private PipeException(String message) {
            super(message);
        }
    }

    /** Thrown if the input cannot be a key file. The message is a clause that gives the reason. */
    private static final class NoKeyFileException extends IOException {

        private static final long serialVersionUID = 1L;

        private NoKeyFileException(String clause) {
            super(clause);
        }
    }

    /** Tells whether a text that should name a file contains a private key. */
    public static boolean isPrivateKey(String typed) {
        return PRIVATE_KEY.matcher(typed).find();
    }

    /** Reads a stream, such as the standard input, and leaves it open. Messages name it by the subject. */
    public static Content read(String subject, InputStream in) throws IOException {
        try {
            return new Content(subject, subject, BoundedInput.read(in, BoundedInput.MAX_BYTES));
        } catch (IOException e) {
            throw failure(subject, e);
        }
    }

    /**
     * Reads the file, which may be a pipe, however long that takes.
     *
     * @throws FileNotFoundException if it is not there, or is a link that leads nowhere
     * @throws IOException with setting, file and cause
     */
    public Content read() throws IOException {
        return read(true);
    }

    Content read(boolean mayBePipe) throws IOException {
        try {
            BasicFileAttributes kind = Files.readAttributes(path, BasicFileAttributes.class);
            if (kind.isDirectory()) {
                throw new NoKeyFileException("it is a directory");
            }
            if (!mayBePipe && !kind.isRegularFile()) {
                throw new PipeException("it is a pipe or device, which the node cannot read again for each use");
            }
            return new Content(name(), subject(), BoundedInput.read(path, BoundedInput.MAX_BYTES));
        } catch (IOException e) {
            throw failure(
                    isSurelyAPath()
                            ? subject()
                            : setting + " (its value is not shown, since it may be a key and no path)",
                    e);
        }
    }

    public Path path() {
        return path;
    }

    /** Tells whether another file has the same path. Does not ask the file system, which may hang. */
    public boolean hasPathOf(KeyFile other) {
        return path.normalize().equals(other.path.normalize());
    }

    public String name() {
        return setting + ": " + path;
    }

    String subject() {
        return path + " (" + setting + ")";
    }

    /**
     * Tells whether messages may show the path, because it cannot be a key that was given by mistake. A signing key can be any text, even with
     * slashes. But it neither ends like the name of a key file, nor begins with an existing path.
     */
    private boolean isSurelyAPath() {
        if (FILE_NAME.matcher(path.toString()).matches()) {
            return !isPrivateKey(path.toString());
        }
        Path existing = path;
        while (existing != null && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        return existing != null
                && existing.getParent() != null
                && !existing.equals(workingDirectory)
                && !isPrivateKey(path.toString());
    }

    private static IOException failure(String subject, IOException cause) {
        String failure = "Cannot read " + subject;
        if (cause instanceof PipeException) {
            return new PipeException(failure + ": " + cause.getMessage() + ". Give a regular file.");
        }
        if (cause instanceof NoKeyFileException || cause instanceof BoundedInput.TooLargeException) {
            return new IOException(failure + ": " + cause.getMessage() + ". Give the file that contains the key.");
        }
        IoCause known = IoCause.of(cause);
        if (known == IoCause.UNKNOWN) { // No log will have the cause.
            return new IOException(failure + ": " + known.clause() + ". Check the file and its volume.");
        }
        return cause instanceof NoSuchFileException
                ? new FileNotFoundException(known.explain(failure))
                : new IOException(known.explain(failure));
    }
}
