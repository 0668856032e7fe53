package dev.outrigger.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.internal.file.BoundedInput;
import dev.outrigger.internal.file.FileFailures;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.TypedText;
import dev.outrigger.settings.Settings.Value;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a properties file. {@link Properties} parses one entry at a time, so that each value knows its line. */
final class SettingsFile {

    private static final Log LOG = Log.of("outrigger.files");
    private static final String BACKSLASH_REMEDY = " Write / or \\\\ between the parts of a path.";

    private static final Pattern NO_ENTRY = Pattern.compile("(?s)[ \t\f]*([#!].*)?");

    /** The value begins with a drive, a server, or the working directory. */
    private static final Pattern WINDOWS_PATH =
            Pattern.compile("(?i)\\s*[\\w.-]+[\\s=:]+[\"']?((file:/*)?[a-z]:|\\.\\.?|\\\\\\\\[\\w.-]+)\\\\");

    /** A backslash that makes no sense as an escape in a path. Pairs of backslashes must be removed first. */
    private static final Pattern LOST_BACKSLASH = Pattern.compile("\\\\(?!u\\p{XDigit}{4})[\\p{L}\\d._$]");

    /** Matches a trailing comment that follows a closing quote, or a value without quotes. */
    private static final Pattern COMMENT = Pattern.compile("(?s)(.*?[\"']|[^\"']*?)\\s+#.*");

    private static final Pattern HASH_OUTSIDE_QUOTES = Pattern.compile("(^|,)(?!\\s*[\"'])[^,]*\\s#");
    private static final Pattern HASH_BEFORE_LAST_LINE = Pattern.compile("#[^\n]*\n");

    private SettingsFile() {}

    private record Entry(int line, String source, String key, Value value) {}

    static Collection<Value> read(Path file, SettingNames known) {
        List<String> lines = lines(file);
        Map<String, Entry> entries = new LinkedHashMap<>();
        int next = 0;
        while (next < lines.size()) {
            int number = ++next;
            if (NO_ENTRY.matcher(lines.get(number - 1)).matches()) {
                continue;
            }
            while (next < lines.size() && withoutPairs(lines.get(next - 1)).endsWith("\\")) {
                next++;
            }
            String place = file + ", line " + number + ": ";
            String source = String.join("\n", lines.subList(number - 1, next));
            Properties parsed = parse(place, source);
            for (String name : parsed.stringPropertyNames()) {
                requireUtf8(place, name);
                Value value = new Value(place, name, parsed.getProperty(name));
                String key = known.keyOf(name).orElse(name);
                Entry before = entries.put(key, new Entry(number, source, key, value));
                if (before != null) {
                    LOG.warn(
                            "{}: {} is in lines {} and {}. The last one counts. Remove the other.",
                            file,
                            key,
                            before.line,
                            number);
                }
            }
        }
        return entries.values().stream().map(SettingsFile::withoutComment).toList();
    }

    private static List<String> lines(Path file) {
        try {
            return TypedText.lines(new String(BoundedInput.read(file, BoundedInput.MAX_BYTES), UTF_8));
        } catch (IOException e) {
            throw new UnusableFileException(FileFailures.explain("Cannot read the settings file " + file, e), e);
        }
    }

    private static String withoutPairs(String text) {
        return text.replace("\\\\", "/");
    }

    private static Properties parse(String place, String entry) {
        String escaped = entry;
        if (LOST_BACKSLASH.matcher(withoutPairs(entry)).find()) {
            if (!WINDOWS_PATH.matcher(entry).lookingAt()) {
                LOG.warn("{}A backslash is read as an escape.{}", place, BACKSLASH_REMEDY);
            } else if (entry.contains("\n")) {
                throw new UnusableFileException(
                        place + "The backslash at the end may end the path or continue the line." + BACKSLASH_REMEDY);
            } else {
                escaped = entry.replace("\\", "\\\\");
            }
        }
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(escaped + "\n\n")); // The empty line ends a continuation.
        } catch (IOException | IllegalArgumentException e) {
            throw new UnusableFileException(
                    place + "The escape \\u lacks its four hexadecimal digits." + BACKSLASH_REMEDY, e);
        }
        return properties;
    }

    /** Removes a trailing comment. A file name may contain {@code #}, so a comment after a file name is recognised only if the name is quoted. */
    private static Value withoutComment(Entry entry) {
        String place = entry.value.place();
        String name = entry.value.name();
        String value = entry.value.text();
        Matcher comment = COMMENT.matcher(value);
        boolean commented = comment.matches();
        boolean quoted = value.startsWith("\"") || value.startsWith("'");
        String text = commented && (quoted || !entry.key.endsWith("-file")) ? comment.group(1) : value;
        if (entry.key.equals(Setting.BACKUP_ROOTS.key())
                && ((commented && !quoted) || HASH_OUTSIDE_QUOTES.matcher(text).find())) {
            throw new UnusableFileException(place
                    + "The # may begin a comment or belong to the path. Put the value in quotes, or remove"
                    + " the comment.");
        }
        if (!text.equals(value) && HASH_BEFORE_LAST_LINE.matcher(entry.source).find()) {
            throw new UnusableFileException(place
                    + "A comment in a continued line would hide the lines after it. Move the comment above"
                    + " the setting.");
        }
        requireUtf8(place, text);
        return new Value(place, name, text);
    }

    private static void requireUtf8(String place, String part) {
        TypedText.fault(part).ifPresent(fault -> {
            throw new UnusableFileException(place + "The line has " + fault);
        });
    }
}
