package dev.outrigger.backup.internal.host;

import static dev.outrigger.backup.internal.host.UnixFileAttributes.GROUP;
import static dev.outrigger.backup.internal.host.UnixFileAttributes.OWNER;
import static dev.outrigger.backup.internal.host.UnixFileAttributes.STICKY;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The modes that a backup has recorded for the files or for the directories of a table: the usual one, and the names that have another.
 * Immutable.
 */
public final class TableFileModes {

    private static final String USUAL = "default";
    private static final Pattern OCTAL = Pattern.compile("[0-7]{4}");

    private final int usual;
    private final Map<String, Integer> others;

    private TableFileModes(int usual, Map<String, Integer> others) {
        this.usual = usual;
        this.others = others;
    }

    /** @throws IllegalArgumentException if a mode is malformed */
    static TableFileModes read(JsonObject json) {
        Map<String, Integer> others = new HashMap<>();
        for (String field : json.names()) {
            if (OCTAL.matcher(field).matches()) {
                Integer mode = parse(field);
                json.optionalStrings(field).orElse(List.of()).forEach(name -> others.put(name, mode));
            }
        }
        return new TableFileModes(parse(json.string(USUAL)), others);
    }

    /** Drops setuid, setgid and the permissions of other users, whoever has written the backup. */
    private static int parse(String text) {
        if (!OCTAL.matcher(text).matches()) {
            throw new IllegalArgumentException("mode: " + TableException.quoted(text) + " (expected: 4 octal digits)");
        }
        return Integer.parseInt(text, 8) & (STICKY | OWNER | GROUP);
    }

    /** @param name the path within the table; empty for its own directory */
    int of(String name) {
        return others.getOrDefault(name, usual);
    }

    /** Collects modes during a snapshot. Used by one thread. */
    public static final class Recorder {

        /** Keeps the table's metadata below its size limit. It must hold the names of files, of directories and of empty directories. */
        private static final int MAX_CHARACTERS = 1 << 20;

        private final Map<Integer, List<String>> namesByMode = new TreeMap<>();
        private boolean isExact = true;

        /** Adds a mode as it applies to the group of the table's directory, which all files get in a restore. */
        public void add(String name, UnixFileAttributes file, UnixFileAttributes table) {
            namesByMode
                    .computeIfAbsent(file.modeFor(table.group()), mode -> new ArrayList<>())
                    .add(name);
        }

        /** Tells whether the description of the table had room for all modes. */
        public boolean isExact() {
            return isExact;
        }

        /**
         * Writes the file names for the rarest modes, as far as they fit. The remaining modes are merged into the default mode: the owner gets the
         * union of their permissions, and the group gets the intersection.
         */
        void write(JsonWriter json, String field) {
            if (namesByMode.isEmpty()) {
                return;
            }
            List<Map.Entry<Integer, List<String>>> modes = new ArrayList<>(namesByMode.entrySet());
            modes.sort(Comparator.comparingLong(mode -> characters(mode.getValue())));
            int merged = modes.removeLast().getKey();
            Map<String, List<String>> listed = new TreeMap<>();
            long characters = 0;
            for (Map.Entry<Integer, List<String>> mode : modes) {
                characters += characters(mode.getValue());
                if (characters <= MAX_CHARACTERS) {
                    listed.put(
                            format(mode.getKey()),
                            mode.getValue().stream().sorted().toList());
                } else {
                    merged = ((merged | mode.getKey()) & ~GROUP) | (merged & mode.getKey() & GROUP);
                    isExact = false;
                }
            }
            String usual = format(merged);
            json.object(field, fields -> {
                fields.field(USUAL, usual);
                listed.forEach(fields::strings);
            });
        }

        private static long characters(List<String> names) {
            return names.stream().mapToLong(name -> name.length() + 1L).sum();
        }

        private static String format(int mode) {
            return String.format(Locale.ROOT, "%04o", mode);
        }
    }
}
