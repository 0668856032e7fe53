package dev.outrigger.internal.jmx;

import java.util.List;
import java.util.Map;
import javax.management.ObjectName;

/** Extra labels and constant metrics for the MBeans that have a given domain and given key properties. */
public record BeanCustomizer(
        String domain, Map<String, String> properties, List<String> attributesAsLabels, List<Extra> extraMetrics) {

    /** A constant that passes through the rules as an attribute. */
    public record Extra(String name, Object value, String description) {}

    boolean fits(ObjectName bean) {
        return bean.getDomain().equals(domain)
                && properties.entrySet().stream()
                        .allMatch(key -> key.getValue().equals(bean.getKeyProperty(key.getKey())));
    }
}
