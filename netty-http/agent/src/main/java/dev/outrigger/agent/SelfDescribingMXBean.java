package dev.outrigger.agent;

import java.lang.management.PlatformManagedObject;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import javax.management.ImmutableDescriptor;
import javax.management.JMX;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.StandardMBean;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.OpenType;
import javax.management.openmbean.TabularData;
import org.jspecify.annotations.Nullable;

/**
 * An MXBean of the JVM that describes its attributes itself, for reading only. {@link StandardMBean} would ask for a logger to do so, which
 * starts {@code java.util.logging} if that has a configuration file.
 */
final class SelfDescribingMXBean extends StandardMBean {

    private final MBeanInfo info;

    SelfDescribingMXBean(PlatformManagedObject mxbean) {
        super(mxbean, null, true);
        Map<String, @Nullable MBeanAttributeInfo> attributes = new LinkedHashMap<>();
        for (Method method : getMBeanInterface().getMethods()) {
            boolean is = method.getName().startsWith("is") && method.getReturnType() == boolean.class;
            if ((is || method.getName().startsWith("get"))
                    && method.getParameterCount() == 0
                    && !Modifier.isStatic(method.getModifiers())) {
                String name = method.getName().substring(is ? 2 : 3);
                String type = openClass(method.getGenericReturnType()).getName();
                attributes.putIfAbsent(name, new MBeanAttributeInfo(name, type, name, true, false, is));
            } else if (method.getName().startsWith("set") && method.getParameterCount() == 1) {
                attributes.putIfAbsent(method.getName().substring(3), null); // It decides the order, which rules see.
            }
        }
        info = new MBeanInfo(
                mxbean.getClass().getName(),
                "Information on the management interface of the MBean",
                attributes.values().stream().filter(Objects::nonNull).toArray(MBeanAttributeInfo[]::new),
                null,
                null,
                null,
                new ImmutableDescriptor(
                        JMX.IMMUTABLE_INFO_FIELD + "=true",
                        JMX.INTERFACE_CLASS_NAME_FIELD + "="
                                + getMBeanInterface().getName()));
    }

    /** Follows the table of type mappings in the Javadoc of {@link javax.management.MXBean}. */
    private static Class<?> openClass(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Map.class.isAssignableFrom((Class<?>) generic.getRawType())
                    ? TabularData.class
                    : openClass(generic.getActualTypeArguments()[0]).arrayType();
        } else if (!(type instanceof Class<?> plain)) {
            return Object.class;
        } else if (plain.isArray()) {
            return openClass(plain.getComponentType()).arrayType();
        } else if (plain.isPrimitive() || OpenType.ALLOWED_CLASSNAMES_LIST.contains(plain.getName())) {
            return plain;
        } else {
            return plain.isEnum() ? String.class : CompositeData.class;
        }
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        return info;
    }
}
