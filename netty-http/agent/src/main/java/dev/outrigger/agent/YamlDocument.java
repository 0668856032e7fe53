package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.internal.file.BoundedInput;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * A parsed file of YAML or JSON, and the warnings about it. Used by one thread at a time.
 *
 * <p>SnakeYAML only composes the nodes. They know their lines, and no tag can create an object. Its constructors, even the safe one, would also
 * start {@code java.util.logging}, which the product may still want to replace.
 */
final class YamlDocument {

    /** A node takes about 300 bytes, however short its text is. */
    static final int MAX_NODES = 50_000;

    private static final String OTHER_ENCODING =
            "The line has bytes of another encoding, such as UTF-16 or Latin-1. Save the file as UTF-8.";

    private static final Pattern JSON_START = Pattern.compile("\\uFEFF?\\s*\\{");
    private static final Pattern INDENT = Pattern.compile("(?m)^\\h+");

    private final String name;
    private final String text;
    private final Set<Warning> warnings = new LinkedHashSet<>();
    private final List<YamlMapping> mappings = new ArrayList<>();

    /** An alias or a merge key shows the same key in several mappings. */
    private final Set<Node> readKeys = Collections.newSetFromMap(new IdentityHashMap<>());

    // What has been read. The target of an alias counts each time.
    private int nodes;
    private int characters;

    private final boolean blank;
    private final YamlMapping root;

    private record Warning(int line, String text) {}

    /**
     * Parses the content of a file. An empty file is an empty mapping.
     *
     * @param name what messages call the file
     * @throws ExporterFileException if the content is not a mapping
     */
    YamlDocument(String name, byte[] content) {
        this.name = name;
        String decoded = new String(content, UTF_8);
        // JSON may be indented with tabs, which YAML forbids.
        text = JSON_START.matcher(decoded).lookingAt() ? INDENT.matcher(decoded).replaceAll(" ") : decoded;
        checkEncoding();
        Node node = compose(text);
        blank = node == null || YamlNodes.isNull(node);
        if (node == null || blank) {
            warn(1, "The file has no keys, so all MBeans are served under their default names.");
            root = mapping("", 1, Map.of());
        } else if (node instanceof MappingNode mapping) {
            root = mapping("", line(node), YamlNodes.entries(mapping, this));
        } else {
            throw fault(
                    line(node),
                    "The file must consist of keys with values. Write lines such as 'rules:', with a space after each colon.");
        }
    }

    /** Only warns of a stray byte, since jmx_exporter starts with such a file. */
    private void checkEncoding() {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).contains("\0")) {
                throw fault(i + 1, OTHER_ENCODING);
            } else if (lines.get(i).split("(^|\\s)#", 2)[0].contains("\uFFFD")) {
                warn(i + 1, OTHER_ENCODING);
            }
        }
    }

    /**
     * Reads a file.
     *
     * @throws ExporterFileException if that fails
     */
    static byte[] contentOf(Path file) {
        String cause;
        try {
            return BoundedInput.read(file, BoundedInput.MAX_BYTES);
        } catch (NoSuchFileException e) {
            cause = "The file does not exist. Check the path"
                    + (file.isAbsolute() ? "." : ", which is relative to " + System.getProperty("user.dir") + ".");
            if (file.toString().matches(".*,[a-z-]+=.*")) {
                cause += " Beside [host:]port:file, give settings as variables, such as OUTRIGGER_PRESET=kafka.";
            }
        } catch (AccessDeniedException e) {
            cause = "The user " + System.getProperty("user.name") + " may not read the file. Check its permissions.";
        } catch (IOException e) {
            cause = "Cannot read the file: " + e.getMessage() + ". Check the path.";
        }
        throw new ExporterFileException(file.toString(), cause);
    }

    private @Nullable Node compose(String text) {
        LoaderOptions options = new LoaderOptions();
        // An alias is expanded only when it is read, and count() limits that.
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        StreamReader reader = new StreamReader(text);
        ParserImpl parser = new ParserImpl(reader, options) {
            private int parsed;

            @Override
            public Event getEvent() {
                Event event = super.getEvent();
                if (event instanceof NodeEvent && ++parsed > MAX_NODES) {
                    throw tooLarge(reader.getLine() + 1);
                }
                return event;
            }
        };
        try {
            return new Composer(parser, new Resolver(), options).getSingleNode();
        } catch (ExporterFileException e) {
            throw e;
        } catch (MarkedYAMLException e) {
            Mark mark = e.getProblemMark();
            throw fault(mark.getLine() + 1, "Invalid YAML in column " + (mark.getColumn() + 1) + ": " + cause(e));
        } catch (ReaderException e) {
            String before = text.substring(0, Math.max(0, text.indexOf(e.getCodePoint())));
            throw fault(
                    before.split("\n", -1).length,
                    String.format(
                            Locale.ROOT, "YAML does not allow the character U+%04X. Remove it.", e.getCodePoint()));
        } catch (YAMLException e) {
            throw fault(reader.getLine() + 1, "Cannot read the YAML: " + e.getMessage());
        } catch (RuntimeException e) { // As for an escape whose number is too large. The message would quote the text.
            throw fault(
                    reader.getLine() + 1,
                    "Cannot read the YAML in column " + (reader.getColumn() + 1) + ". Put the text in single quotes.");
        }
    }

    /** Leaves out the line, which the message of the exception quotes, and the name of an alias or a tag. Each may be a password. */
    private static String cause(MarkedYAMLException e) {
        String problem = String.valueOf(e.getProblem())
                .replaceFirst("(?s)(undefined alias|tag handle|tag is not allowed):? .*", "$1");
        String cause = (e.getContext() == null ? "" : e.getContext() + ", ") + problem + ".";
        return problem.contains("escape") ? cause + " To keep a backslash, put the text in single quotes." : cause;
    }

    static int line(Node node) {
        return node.getStartMark().getLine() + 1;
    }

    /** Tells whether the file has nothing but space, comments and markers. */
    boolean isBlank() {
        return blank;
    }

    YamlMapping root() {
        return root;
    }

    /** Returns the warnings so far in the order of their lines, with one for each key that nobody has read. */
    List<String> warnings() {
        mappings.forEach(mapping -> mapping.warnOfUnreadKeys(readKeys));
        return warningsOfReadKeys();
    }

    /** Returns the warnings so far in the order of their lines, for a caller that reads only a part of the file. */
    List<String> warningsOfReadKeys() {
        return warnings.stream()
                .sorted(Comparator.comparingInt(Warning::line))
                .map(warning -> (origin(warning.line) + ": " + warning.text).replaceAll("\\p{Cntrl}", "_"))
                .toList();
    }

    YamlMapping mapping(String path, int line, Map<String, YamlNodes.Entry> entries) {
        YamlMapping mapping = new YamlMapping(this, path, line, entries);
        mappings.add(mapping);
        return mapping;
    }

    /** Counts a node that is being read, so that aliases cannot make a small file large. */
    void count(Node node) {
        characters += node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
        if (++nodes > MAX_NODES || characters > BoundedInput.MAX_BYTES) {
            throw tooLarge(line(node));
        }
    }

    private ExporterFileException tooLarge(int line) {
        return fault(
                line,
                "The file has more than " + MAX_NODES + " keys and values, or more than 1 MiB of them."
                        + " An alias counts as all that it stands for. Shorten the file.");
    }

    void markAsRead(Node key) {
        readKeys.add(key);
    }

    String origin(int line) {
        return name + ":" + line;
    }

    void warn(int line, String text) {
        warnings.add(new Warning(line, text));
    }

    /** Returns the text of a node as it is written, without blank lines and lines of comment. */
    String source(Node node) {
        int start = text.offsetByCodePoints(0, node.getStartMark().getIndex());
        int end = text.offsetByCodePoints(0, node.getEndMark().getIndex());
        return text.substring(start, end).replaceAll("(?m)^\\h*(#.*)?\\R", "").strip();
    }

    ExporterFileException fault(int line, String cause) {
        return new ExporterFileException(origin(line), cause);
    }
}
