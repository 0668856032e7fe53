package dev.outrigger.agent;

import dev.outrigger.agent.YamlNodes.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * A mapping of a {@link YamlDocument}. Used by one thread at a time.
 *
 * <p>A key without a value counts as absent. A value of the wrong kind causes an {@link ExporterFileException} with file, line and key, but
 * without the value, which may be a password. A key that no method was asked for becomes a warning of the document.
 */
final class YamlMapping {

    private final YamlDocument document;
    private final String path;
    private final int line;
    private final Map<String, Entry> entries;
    private final Set<String> knownKeys = new TreeSet<>();

    /** @param path the keys that lead to this mapping, each followed by a dot; empty for the root */
    YamlMapping(YamlDocument document, String path, int line, Map<String, Entry> entries) {
        this.document = document;
        this.path = path;
        this.line = line;
        this.entries = entries;
    }

    /** Returns all keys. That does not count as reading them. */
    List<String> keys() {
        return List.copyOf(entries.keySet());
    }

    /** Tells whether the key is there, even without a value. That counts as reading it. */
    boolean has(String key) {
        knownKeys.add(key);
        Entry entry = entries.get(key);
        if (entry != null) {
            document.markAsRead(entry.key());
        }
        return entry != null;
    }

    /** Tells whether the key is there with a value of any kind. That counts as reading it. */
    boolean hasValue(String key) {
        return value(key).isPresent();
    }

    /** Tells whether the key has a value that is neither a list nor a mapping. */
    boolean hasScalar(String key) {
        return value(key).filter(ScalarNode.class::isInstance).isPresent();
    }

    /** Returns a value of any kind as it is written, or an empty text. */
    String source(String key) {
        return value(key).map(document::source).orElse("");
    }

    /** Returns a {@link Boolean}, a {@link Number} or a {@link String}. */
    Optional<Object> constant(String key) {
        return scalar(key, "a number, true, false or a text", YamlNodes::constant);
    }

    /** Returns a text, a number or a boolean as it is written. */
    Optional<String> text(String key) {
        return scalar(key, "a text", node -> Optional.of(node.getValue()));
    }

    Optional<Boolean> flag(String key) {
        return scalar(key, "true or false", YamlNodes::flag);
    }

    Optional<Double> number(String key) {
        return scalar(key, "a number", YamlNodes::number);
    }

    Optional<Integer> integer(String key) {
        return scalar(
                key,
                "a whole number",
                node -> YamlNodes.number(node)
                        .filter(number -> number == number.intValue())
                        .map(Double::intValue));
    }

    Optional<YamlMapping> mapping(String key) {
        return value(key).map(node -> child(key, node, lineOf(key)));
    }

    /** Returns a mapping, which has no keys if this key is absent. */
    YamlMapping mappingOrEmpty(String key) {
        return mapping(key).orElseGet(() -> document.mapping(path + key + ".", lineOf(key), Map.of()));
    }

    /** Returns a list of mappings, which is empty if the key is absent. */
    List<YamlMapping> mappings(String key) {
        return items(key).stream()
                .map(item -> child(key, item, YamlDocument.line(item)))
                .toList();
    }

    /** Returns a list of texts, which is empty if the key is absent. A single text is a list of one. */
    List<String> texts(String key) {
        return texts(key, text -> text);
    }

    /** Like {@link #texts(String)}, and adds the line of an item to the parser's {@link IllegalArgumentException}. */
    <T> List<T> texts(String key, Function<String, T> parser) {
        List<T> texts = new ArrayList<>();
        for (Node item : items(key)) {
            if (!(item instanceof ScalarNode scalar)) {
                throw document.fault(
                        YamlDocument.line(item),
                        "The key '" + path + key
                                + "' needs a list of texts. Put quotes around a text with ': ' in it.");
            }
            texts.add(at(YamlDocument.line(item), () -> parser.apply(scalar.getValue())));
        }
        return texts;
    }

    /** Returns file and line of this mapping, such as {@code kafka.yml:12}. */
    String origin() {
        return document.origin(line);
    }

    /** Runs a step. If it throws an {@link IllegalArgumentException}, adds the file, the line of the key and a remedy to the message. */
    <T> T at(String key, Supplier<T> step) {
        return at(lineOf(key), step);
    }

    /** Like {@link #at(String, Supplier)}, with the line of this mapping. */
    <T> T at(Supplier<T> step) {
        return at(line, step);
    }

    private <T> T at(int start, Supplier<T> step) {
        try {
            return step.get();
        } catch (ExporterFileException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw document.fault(start, e.getMessage() + ". Correct the file.");
        }
    }

    /** Returns an error whose message is file and line of the key, or of this mapping if the key is absent, and then the cause. */
    IllegalArgumentException fault(String key, String cause) {
        return document.fault(lineOf(key), cause);
    }

    /** Returns an error such as {@code kafka.yml:3: The key 'httpServer.ssl.mutualTLS' needs true or false.}. */
    IllegalArgumentException expected(String key, String expected) {
        return fault(key, "The key '" + path + key + "' needs " + expected + ".");
    }

    /** Adds a warning, in whole sentences, with file and line of the key. That counts as reading it. */
    void warn(String key, String text) {
        has(key);
        document.warn(lineOf(key), text);
    }

    /** Adds a warning with the line of this mapping. */
    void warn(String text) {
        document.warn(line, text);
    }

    /** Reads a value, and turns an error of the reader into a warning. Used for keys whose value jmx_exporter does not check. */
    <T> Optional<T> orWarn(String key, Function<String, Optional<T>> reader, String expected) {
        try {
            return reader.apply(key);
        } catch (IllegalArgumentException e) {
            warn(key, "The key '" + path + key + "' is ignored, because its value is not " + expected + ".");
            return Optional.empty();
        }
    }

    void warnOfUnreadKeys(Set<Node> readKeys) {
        entries.forEach((key, entry) -> {
            // A key with an anchor may exist only to be used elsewhere.
            if (!readKeys.contains(entry.key()) && entry.value().getAnchor() == null) {
                String hint = knownKeys.stream()
                        .filter(known -> !entries.containsKey(known) && resemble(key, known))
                        .findFirst()
                        .map(known -> " Did you mean '" + known + "'?")
                        .orElse("");
                document.warn(lineOf(key), "The key '" + path + key + "' is unknown, and has no effect." + hint);
            }
        });
    }

    private Optional<Node> value(String key) {
        has(key);
        return Optional.ofNullable(entries.get(key)).map(Entry::value).filter(node -> !YamlNodes.isNull(node));
    }

    private <T> Optional<T> scalar(String key, String expected, Function<ScalarNode, Optional<T>> parser) {
        return value(key)
                .map(node -> (node instanceof ScalarNode scalar ? parser.apply(scalar) : Optional.<T>empty())
                        .orElseThrow(() -> expected(key, expected)));
    }

    private List<Node> items(String key) {
        List<Node> items = value(key)
                .map(node -> node instanceof SequenceNode list ? list.getValue() : List.of(node))
                .orElse(List.of());
        items.forEach(document::count);
        return items.stream().filter(item -> !YamlNodes.isNull(item)).toList();
    }

    private YamlMapping child(String key, Node node, int start) {
        if (!(node instanceof MappingNode mapping)) {
            throw document.fault(
                    start, "The key '" + path + key + "' needs keys with values, and a space after each colon.");
        }
        return document.mapping(path + key + ".", start, YamlNodes.entries(mapping, document));
    }

    /** Only for a hint: tells whether two keys differ at most in their case and their ends. */
    private static boolean resemble(String key, String known) {
        int length = Math.max(key.length(), known.length());
        return key.regionMatches(true, 0, known, 0, length - Math.min(4, length / 4));
    }

    private int lineOf(String key) {
        Entry entry = entries.get(key);
        return entry == null ? line : YamlDocument.line(entry.key());
    }
}
