package dev.outrigger.backup.internal.host;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;

/** Thrown if one table cannot be backed up or restored. Clients read the message: it has cause and remedy, and no path of this machine. */
public class TableException extends IOException {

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

    /** Returns the message of this type of exception, and another text for all others, whose messages may have paths or secrets. */
    public static String describe(Throwable failure, String otherwise) {
        return failure instanceof TableException ? String.valueOf(failure.getMessage()) : otherwise;
    }

    /** Returns what the operating system says about a failed access, without the path. */
    public static String reasonOf(IOException failure) {
        if (failure instanceof AccessDeniedException) {
            return "Permission denied";
        }
        String reason = failure instanceof FileSystemException e ? e.getReason() : failure.getMessage();
        // The system's own words can have a slash: "Input/output error".
        return reason == null || (reason.contains("/") && !(failure instanceof FileSystemException))
                ? failure.getClass().getSimpleName()
                : reason;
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
