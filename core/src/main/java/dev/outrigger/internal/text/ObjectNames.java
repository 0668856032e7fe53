package dev.outrigger.internal.text;

import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** Reads patterns for the names of MBeans. */
public final class ObjectNames {

    private ObjectNames() {}

    /**
     * Reads a pattern without the spaces around it.
     *
     * @throws IllegalArgumentException if it is malformed, or empty: JMX would match everything for an empty line of a configuration
     */
    public static ObjectName typed(String pattern) {
        if (pattern.isBlank()) {
            throw new InvalidValueException("pattern: empty", "an object name such as java.lang:type=Memory,*");
        }
        return exact(pattern.strip());
    }

    /**
     * Reads a pattern exactly as JMX does.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static ObjectName exact(String pattern) {
        try {
            return new ObjectName(pattern);
        } catch (MalformedObjectNameException e) {
            throw new InvalidValueException(
                    "pattern: '" + pattern + "'", "an object name such as java.lang:type=Memory,*", e);
        }
    }
}
