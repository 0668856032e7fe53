package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Names of files for one message: the first ones, and how many there are. Used by one thread. */
final class FileNamesText {

    private static final int MAX_SHOWN = 8;

    /** Java substitutes this character for bytes of a file name that are not valid in the locale of the process. */
    private static final char UNREADABLE_CHARACTER = '\uFFFD';

    private final List<String> shown = new ArrayList<>();
    private long count;

    /** Tells whether a file name survives the conversion to a string and back. Otherwise a restore would give the file another name. */
    static boolean isExact(Path name) {
        String text = name.toString();
        try {
            return text.indexOf(UNREADABLE_CHARACTER) < 0
                    || name.equals(name.getFileSystem().getPath(text));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    void add(String name) {
        if (count++ < MAX_SHOWN) {
            shown.add(quoted(name));
        }
    }

    boolean isEmpty() {
        return count == 0;
    }

    @Override
    public String toString() {
        return String.join(", ", shown) + (count > shown.size() ? " and " + (count - shown.size()) + " more" : "");
    }
}
