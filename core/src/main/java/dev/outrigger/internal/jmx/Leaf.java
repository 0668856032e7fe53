package dev.outrigger.internal.jmx;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The place of one value in an MBean. The leaves of an MBean or a row should share one list of keys.
 *
 * @param keys the keys of the MBean in the order of registration, with their quotes, and then the indexes of rows
 * @param path the attribute and the items that enclose the value, which rules see in the second brackets
 * @param attribute the name of the attribute, or of the innermost item
 * @param description the description of the attribute, or of the composite type
 */
public record Leaf(
        String domain,
        List<Key> keys,
        List<String> path,
        String attribute,
        @Nullable String description) {

    /** A key of an MBean's name, or an index of a row. */
    public record Key(String name, String value) {}

    public Leaf {
        keys = List.copyOf(keys);
        path = List.copyOf(path);
    }

    /** Returns the text that rules see, up to the colon before the value. */
    public String text(boolean snakeCase) {
        StringBuilder text = new StringBuilder(128).append(domain).append('<');
        for (int i = 0; i < keys.size(); i++) {
            Key key = keys.get(i);
            text.append(i == 0 ? "" : ", ").append(key.name).append('=').append(key.value);
        }
        text.append("><").append(String.join(", ", path)).append('>');
        return text.append(attribute(snakeCase)).toString();
    }

    String attribute(boolean snakeCase) {
        return snakeCase ? ExporterNaming.snakeCase(attribute) : attribute;
    }
}
