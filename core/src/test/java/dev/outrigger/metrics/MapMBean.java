package dev.outrigger.metrics;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;

/** An MBean whose attributes are the entries of a map. A value that is a {@link Supplier} is the getter. */
class MapMBean implements DynamicMBean {

    final Map<String, Object> values = new LinkedHashMap<>();

    MapMBean(Object... namesAndValues) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
    }

    /** Returns the type that the MBean declares for a value. */
    String typeOf(Object value) {
        return value == null || value instanceof Supplier
                ? "java.lang.Object"
                : value.getClass().getName();
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        if (!values.containsKey(name)) {
            throw new AttributeNotFoundException(name);
        }
        return values.get(name) instanceof Supplier<?> getter ? getter.get() : values.get(name);
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        AttributeList list = new AttributeList();
        for (String name : names) {
            try {
                list.add(new Attribute(name, getAttribute(name)));
            } catch (AttributeNotFoundException | RuntimeException e) {
                // JMX leaves out an attribute that cannot be read.
            }
        }
        return list;
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        MBeanAttributeInfo[] attributes = values.entrySet().stream()
                .map(each -> new MBeanAttributeInfo(each.getKey(), typeOf(each.getValue()), "", true, false, false))
                .toArray(MBeanAttributeInfo[]::new);
        return new MBeanInfo(getClass().getName(), "", attributes, null, null, null);
    }

    @Override
    public void setAttribute(Attribute attribute) {
        throw new UnsupportedOperationException();
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Object invoke(String action, Object[] arguments, String[] signature) {
        throw new UnsupportedOperationException();
    }

    /** A number that cannot be read. */
    static final class BrokenNumber extends AtomicLong {

        private static final long serialVersionUID = 1;

        @Override
        public double doubleValue() {
            throw new NoClassDefFoundError("gone");
        }
    }
}
