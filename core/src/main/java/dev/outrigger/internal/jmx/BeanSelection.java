package dev.outrigger.internal.jmx;

import static java.util.stream.Collectors.toUnmodifiableMap;

import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.management.ObjectName;

/**
 * The MBeans and attributes that rules are applied to. Immutable.
 *
 * @param included patterns of object names; an empty list includes all MBeans
 * @param autoExclude whether an attribute is no longer read once its value has had an unsupported class
 */
public record BeanSelection(
        List<ObjectName> included,
        List<ObjectName> excluded,
        Map<ObjectName, Set<String>> includedAttributes,
        Map<ObjectName, Set<String>> excludedAttributes,
        boolean autoExclude) {

    public BeanSelection {
        included = List.copyOf(included);
        excluded = List.copyOf(excluded);
        includedAttributes = copy(includedAttributes);
        excludedAttributes = copy(excludedAttributes);
    }

    public boolean reads(ObjectName bean) {
        return (included.isEmpty() || included.stream().anyMatch(pattern -> pattern.apply(bean)))
                && excluded.stream().noneMatch(pattern -> pattern.apply(bean));
    }

    public boolean reads(ObjectName bean, String attribute) {
        return (includedAttributes.isEmpty()
                        || includedAttributes.getOrDefault(bean, Set.of()).contains(attribute))
                && !excludedAttributes.getOrDefault(bean, Set.of()).contains(attribute);
    }

    private static Map<ObjectName, Set<String>> copy(Map<ObjectName, Set<String>> lists) {
        return lists.entrySet().stream()
                .collect(toUnmodifiableMap(Map.Entry::getKey, list -> Set.copyOf(list.getValue())));
    }
}
