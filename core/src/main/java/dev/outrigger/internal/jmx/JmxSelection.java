package dev.outrigger.internal.jmx;

import dev.outrigger.internal.text.InvalidValueException;
import dev.outrigger.internal.text.ObjectNames;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** The MBeans and attributes that a source reads. Immutable. */
public final class JmxSelection {

    private final List<ObjectName> included;
    private final List<ObjectName> excluded;
    private final List<Attributes> excludedAttributes;

    private record Attributes(ObjectName beans, Pattern name) {}

    private JmxSelection(List<ObjectName> included, List<ObjectName> excluded, List<Attributes> excludedAttributes) {
        this.included = included;
        this.excluded = excluded;
        this.excludedAttributes = excludedAttributes;
    }

    /** Returns all attributes of the MBeans that match one of the patterns. */
    public static JmxSelection of(String... patterns) {
        if (patterns.length == 0) {
            throw new InvalidValueException("patterns: none", "object names such as java.lang:*");
        }
        return new JmxSelection(Stream.of(patterns).map(ObjectNames::exact).toList(), List.of(), List.of());
    }

    public JmxSelection excluding(String... patterns) {
        Stream<ObjectName> more = Stream.of(patterns).map(ObjectNames::typed);
        return new JmxSelection(included, Stream.concat(excluded.stream(), more).toList(), excludedAttributes);
    }

    public JmxSelection excludingAttributes(String pattern, String... attributes) {
        ObjectName beans = ObjectNames.typed(pattern);
        if (attributes.length == 0) {
            throw new InvalidValueException("attributes: none", "names such as Count or *Percentile");
        }
        Stream<Attributes> more = Stream.of(attributes).map(name -> new Attributes(beans, wildcards(name)));
        return new JmxSelection(
                included,
                excluded,
                Stream.concat(excludedAttributes.stream(), more).toList());
    }

    /** Returns the names of the selected MBeans. Calls none of them. */
    Set<ObjectName> beans(MBeanServer server) {
        Set<ObjectName> names = new HashSet<>();
        included.forEach(pattern -> names.addAll(server.queryNames(pattern, null)));
        excluded.forEach(pattern -> names.removeIf(pattern::apply));
        return names;
    }

    List<ObjectName> included() {
        return included;
    }

    boolean reads(ObjectName bean) {
        return included.stream().anyMatch(pattern -> matches(pattern, bean))
                && excluded.stream().noneMatch(pattern -> pattern.apply(bean));
    }

    static boolean matches(ObjectName pattern, ObjectName bean) {
        // Avoids apply() for the wildcard, because that call caches a map of the keys in each ObjectName.
        return pattern.equals(ObjectName.WILDCARD) || pattern.apply(bean);
    }

    boolean excludesAttributesOf(ObjectName bean) {
        return excludedAttributes.stream().anyMatch(each -> each.beans.apply(bean));
    }

    boolean excludes(ObjectName bean, String attribute) {
        return excludedAttributes.stream()
                .anyMatch(each ->
                        each.beans.apply(bean) && each.name.matcher(attribute).matches());
    }

    private static Pattern wildcards(String attribute) {
        if (attribute.isBlank()) {
            throw new InvalidValueException("attribute: empty", "a name such as Count or *Percentile");
        }
        String quoted = Pattern.quote(attribute.strip());
        return Pattern.compile(quoted.replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"), Pattern.DOTALL);
    }
}
