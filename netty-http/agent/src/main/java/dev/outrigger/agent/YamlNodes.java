package dev.outrigger.agent;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** What nodes mean in YAML 1.1: merge keys, numbers and booleans. */
final class YamlNodes {

    record Entry(Node key, Node value) {}

    private YamlNodes() {}

    /** Returns the entries of a mapping by their keys. Of two equal keys the later counts, and a merged key counts least. */
    static Map<String, Entry> entries(MappingNode mapping, YamlDocument document) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        // No recursion, since merge keys can form a chain of any length.
        List<MappingNode> stack = new ArrayList<>(List.of(mapping));
        while (!stack.isEmpty()) {
            MappingNode next = stack.remove(stack.size() - 1);
            if (seen.add(next)) {
                ownEntries(next, document).forEach(entries::putIfAbsent);
                List<MappingNode> merged = merged(next, document);
                Collections.reverse(merged);
                stack.addAll(merged);
            }
        }
        return entries;
    }

    private static Map<String, Entry> ownEntries(MappingNode mapping, YamlDocument document) {
        Map<String, Entry> own = new LinkedHashMap<>();
        for (NodeTuple tuple : mapping.getValue()) {
            Node key = tuple.getKeyNode();
            document.count(key);
            document.count(tuple.getValueNode());
            String name = key instanceof ScalarNode scalar ? scalar.getValue() : "?";
            if (!tuple.getValueNode().getTag().startsWith(Tag.PREFIX)) {
                // Otherwise the text behind a tag such as !vault would count as the value.
                throw document.fault(
                        YamlDocument.line(key), "The value of '" + name + "' begins with '!'. Put it in quotes.");
            }
            if (!key.getTag().equals(Tag.MERGE) && own.put(name, new Entry(key, tuple.getValueNode())) != null) {
                document.warn(
                        YamlDocument.line(key),
                        "The key '" + name + "' appears again, so its earlier value is ignored.");
            }
        }
        return own;
    }

    private static List<MappingNode> merged(MappingNode mapping, YamlDocument document) {
        List<MappingNode> all = new ArrayList<>();
        for (NodeTuple tuple : mapping.getValue()) {
            if (tuple.getKeyNode().getTag().equals(Tag.MERGE)) {
                Node value = tuple.getValueNode();
                for (Node merged : value instanceof SequenceNode list ? list.getValue() : List.of(value)) {
                    if (!(merged instanceof MappingNode other)) {
                        throw document.fault(
                                YamlDocument.line(tuple.getKeyNode()), "The key '<<' needs an alias of a mapping.");
                    }
                    document.count(other);
                    all.add(other);
                }
            }
        }
        return all;
    }

    /** Returns a {@link Boolean}, a {@link Long} or a {@link Double} if the node is written as one, and else its text. */
    static Optional<Object> constant(ScalarNode node) {
        if (node.getTag().equals(Tag.BOOL)) {
            return flag(node).map(flag -> flag);
        } else if (node.getTag().equals(Tag.INT) || node.getTag().equals(Tag.FLOAT)) {
            return number(node)
                    .map(number -> node.getTag().equals(Tag.INT) && Math.abs(number) < Long.MAX_VALUE
                            ? (Object) number.longValue()
                            : (Object) number)
                    .or(() -> Optional.of(node.getValue()));
        }
        return Optional.of(node.getValue());
    }

    static boolean isNull(Node node) {
        return node.getTag().equals(Tag.NULL);
    }

    /** Also reads a word in quotes. */
    static Optional<Boolean> flag(ScalarNode node) {
        return switch (node.getValue().strip().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> Optional.of(true);
            case "false", "no", "off" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Returns a number of YAML, or a text that Java reads as one. */
    static Optional<Double> number(ScalarNode node) {
        try {
            if (!node.getTag().equals(Tag.INT) && !node.getTag().equals(Tag.FLOAT)) {
                return Optional.of(Double.valueOf(node.getValue()));
            }
            String text = node.getValue().replace("_", "").toLowerCase(Locale.ROOT);
            double size = unsigned(text.replaceFirst("^[-+]", ""), node.getTag().equals(Tag.INT));
            return Optional.of(text.startsWith("-") ? -size : size);
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static double unsigned(String text, boolean whole) {
        if (text.contains(":")) {
            double sum = 0;
            for (String digit : text.split(":", -1)) {
                sum = 60 * sum + Double.parseDouble(digit);
            }
            return sum;
        } else if (text.startsWith("0x") || text.startsWith("0b")) {
            return new BigInteger(text.substring(2), text.startsWith("0x") ? 16 : 2).doubleValue();
        } else if (whole && text.startsWith("0")) {
            return new BigInteger(text, 8).doubleValue();
        }
        return Double.parseDouble(text.replace(".inf", "Infinity").replace(".nan", "NaN"));
    }
}
