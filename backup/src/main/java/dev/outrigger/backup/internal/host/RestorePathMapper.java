package dev.outrigger.backup.internal.host;

import static dev.outrigger.backup.internal.host.TableException.quoted;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Turns the names in a backup, which any system may have written, into paths of this machine. */
public final class RestorePathMapper {

    /**
     * Windows refuses only some of these. It takes {@code C:} for another drive and {@code nul} for a device, and drops a dot at the end.
     * The callers deal with {@code .} and {@code ..}, which mean the same everywhere.
     */
    private static final Pattern NOT_ON_WINDOWS =
            Pattern.compile("(?is).*[<>:\"|?*\\\\].*|(?!\\.\\.?$).*[. ]|(con|prn|aux|nul|(com|lpt)[1-9¹²³]) *(\\..*)?");

    private RestorePathMapper() {}

    /**
     * Returns the path for a name, which has slashes between its parts.
     *
     * @param kind "file" or "directory", for the message
     * @throws TableException if nothing can have this name here
     */
    public static Path resolve(Path root, String name, String kind) throws TableException {
        if (root.getFileSystem().getSeparator().equals("\\") && !isValidOnWindows(name)) {
            throw new TableException("Cannot create the " + kind + " " + quoted(name)
                    + ": Windows does not allow its name. Restore or extract this backup on Linux.");
        }
        try {
            return root.resolve(name);
        } catch (InvalidPathException e) {
            throw new TableException(
                    "Cannot create the " + kind + " " + quoted(name)
                            + ": its name is not valid in the locale of this process. " + TableException.USE_UTF_8
                            + ", and try again.",
                    e);
        }
    }

    static boolean isValidOnWindows(String name) {
        return Arrays.stream(name.split("/", -1)).noneMatch(NOT_ON_WINDOWS.asMatchPredicate());
    }
}
