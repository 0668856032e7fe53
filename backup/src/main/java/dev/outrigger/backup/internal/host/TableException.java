package dev.outrigger.backup.internal.host;

import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.nio.file.FileSystemException;

/** Thrown if one table cannot be backed up or restored. Clients read the message: it has cause and remedy, and no path of this machine. */
public class TableException extends IOException {

    /** What the developer can do about a file that stands in the way of a backup. */
    public static final String EXCLUDE =
            "If backups do not need the file, the application's developer can leave it out with excluded().";

    /** What helps if Java cannot convert the name of a file. */
    public static final String USE_UTF_8 = "Start the process with LC_ALL=C.UTF-8";

    /** The remedy if only an exception tells what is wrong, because clients must not see the exception's text. */
    public static final String SEE_LOG =
            "The node's log has the error. If it comes from the application's code, pass it on to its developer.";

    private static final String WRONG_PATH =
            "a file or directory is missing, or is not of the right type. The node's log has its path."
                    + " If its volume is mounted and nobody has removed it, pass the error on to the application's developer.";

    private static final long serialVersionUID = 1L;
    private static final int MAX_QUOTED_CHARS = 120;

    /** @param message has names of files relative to their table */
    public TableException(String message) {
        super(message);
    }

    /** @param cause for the log */
    public TableException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the message of a {@code TableException}, or {@code otherwise} for other failures, whose messages may contain paths or secrets. */
    public static String describe(Throwable failure, String otherwise) {
        return failure instanceof TableException ? String.valueOf(failure.getMessage()) : otherwise;
    }

    /**
     * Returns the message of a {@code TableException}. For another failure, returns our own description if it is a disk or connection error, and
     * otherwise refers to the log.
     *
     * @param what says what has failed, such as "Cannot back up table orders"
     */
    public static String explain(String what, Throwable failure) {
        IoCause cause = IoCause.of(failure);
        if (cause == IoCause.UNKNOWN) {
            return describe(failure, Sentences.join(what, SEE_LOG));
        }
        // The usual remedy is to correct a path, but here the application has chosen it.
        if (cause == IoCause.MISSING || cause == IoCause.NOT_DIRECTORY || cause == IoCause.IS_DIRECTORY) {
            return describe(failure, what + ": " + WRONG_PATH);
        }
        String path = failure instanceof FileSystemException ? "The node's log has the path" : "";
        return describe(failure, Sentences.join(cause.explain(what), path));
    }

    /**
     * Creates the exception for an error of the disk.
     *
     * @param what has failed, with the file, such as "Cannot read the file 'a' of the table"
     */
    public static TableException ofDisk(String what, IOException failure) {
        return new TableException(IoCause.of(failure).explain(what), failure);
    }

    /** Returns a name in quotes for a message: shortened, and without characters that could forge lines of a log. */
    public static String quoted(String text) {
        StringBuilder shown = new StringBuilder("'");
        text.codePoints().limit(MAX_QUOTED_CHARS).map(TableException::printable).forEach(shown::appendCodePoint);
        return shown.append(text.length() > MAX_QUOTED_CHARS ? "…'" : "'").toString();
    }

    private static int printable(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> '?';
            default -> c;
        };
    }
}
