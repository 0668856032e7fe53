package dev.outrigger.backup.internal.encryption;

import java.util.List;

/** Reads the lines of a file with keys, as age does. */
final class KeyLines {

    private KeyLines() {}

    /** Returns the lines without comments, empty lines, white space around them, and the byte order mark that editors add. */
    static List<String> of(String text) {
        return text.replace("\uFEFF", "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }
}
