package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.format.archive.tar.EntryName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Checks the file names of one archive in ascending order: each occurs once, and none is the directory of another one. Does not keep the
 * names, so there can be any number. Names that differ only in case are accepted: the file system decides whether it can hold both.
 *
 * <p>Not thread-safe.
 */
final class EntryNameCheck {

    private static final List<String> RESERVED =
            List.of(HeaderDocument.ENTRY_NAME, FileList.ENTRY_NAME, FileListChecksums.ENTRY_NAME);

    /**
     * The last name, and before it all names that it begins with, the shortest first. Names are sorted, so only these can be directories of
     * the next one.
     */
    private final Deque<String> beginnings = new ArrayDeque<>();

    /**
     * Adds the name of a file.
     *
     * @throws IllegalArgumentException if the name is not greater than the previous one, or conflicts with another one, or with the
     *     archive's own entries
     */
    void add(EntryName name) {
        String text = name.value();
        if (!beginnings.isEmpty() && EntryName.compare(text, beginnings.getLast()) <= 0) {
            throw conflict(name);
        }
        while (!beginnings.isEmpty() && !text.startsWith(beginnings.getLast())) {
            beginnings.removeLast();
        }
        if (RESERVED.stream().anyMatch(own -> isAtOrBelow(text, own))
                || beginnings.stream().anyMatch(file -> isAtOrBelow(text, file))) {
            throw conflict(name);
        }
        beginnings.addLast(text);
    }

    /** Compares without case, so that no file replaces an entry of the archive when another program unpacks it. */
    private static boolean isAtOrBelow(String name, String file) {
        return name.regionMatches(true, 0, file, 0, file.length())
                && (name.length() == file.length() || name.charAt(file.length()) == '/');
    }

    private static IllegalArgumentException conflict(EntryName name) {
        return new IllegalArgumentException("the path " + name
                + " is there twice, out of order, below another file, or reserved for the archive's own entries");
    }
}
