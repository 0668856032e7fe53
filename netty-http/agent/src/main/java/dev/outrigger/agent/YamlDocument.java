package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;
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

    private final String name;
    private final Set<Warning> warnings = new LinkedHashSet<>();
    private final List<YamlMapping> mappings = new ArrayList<>();

    /** An alias or a merge key shows the same key in several mappings. */
    private final Set<Node> readKeys = Collections.newSetFromMap(new IdentityHashMap<>());

    private final YamlMapping root;

    private record Warning(int line, String text) {}

    /**
     * Parses the content of a file. An empty file is an empty mapping.
     *
     * @param name what messages call the file
     * @throws IllegalArgumentException with file, line and cause, if the content is not a mapping
     */
    YamlDocument(String name, byte[] content) {
        this.name = name;
        boolean utf16 = content.length > 0 && (content[0] == (byte) 0xFE || content[0] == (byte) 0xFF);
        Node node = compose(new String(content, utf16 ? UTF_16 : UTF_8));
        if (node == null || node.getTag().equals(Tag.NULL)) {
            root = mapping("", 1, Map.of());
        } else if (node instanceof MappingNode mapping) {
            root = mapping("", line(node), YamlNodes.entries(mapping, this));
        } else {
            throw fault(line(node), "The file has no keys. Write lines such as 'rules:', with a space after each colon.");
        }
    }

    private @Nullable Node compose(String text) {
        LoaderOptions options = new LoaderOptions();
        try {
            return new Composer(new ParserImpl(new StreamReader(text), options), new Resolver(), options)
                    .getSingleNode();
        } catch (MarkedYAMLException e) {
            // The message of the exception quotes the line, which may have a password.
            Mark mark = e.getProblemMark();
            String context = e.getContext() == null ? "" : e.getContext() + ", ";
            throw fault(mark.getLine() + 1, "Invalid YAML in column " + (mark.getColumn() + 1) + ": " + context + e.getProblem());
        } catch (ReaderException e) {
            String before = text.substring(0, Math.max(0, text.indexOf(e.getCodePoint())));
            throw fault(
                    before.split("\n", -1).length,
                    String.format("YAML does not allow the character U+%04X. Remove it.", e.getCodePoint()));
        } catch (YAMLException e) {
            throw fault(1, "Cannot read the YAML: " + e.getMessage());
        }
    }

    static int line(Node node) {
        return node.getStartMark().getLine() + 1;
    }

    YamlMapping root() {
        return root;
    }

    /** Returns the warnings so far in the order of their lines, with one for each key that nobody has read. */
    List<String> warnings() {
        mappings.forEach(mapping -> mapping.warnOfUnreadKeys(readKeys));
        return warnings.stream()
                .sorted(Comparator.comparingInt(Warning::line))
                .map(warning -> origin(warning.line) + ": " + warning.text)
                .toList();
    }

    YamlMapping mapping(String path, int line, Map<String, YamlNodes.Entry> entries) {
        YamlMapping mapping = new YamlMapping(this, path, line, entries);
        mappings.add(mapping);
        return mapping;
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

    IllegalArgumentException fault(int line, String cause) {
        return new IllegalArgumentException(origin(line) + ": " + cause);
    }
}
