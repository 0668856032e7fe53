package dev.outrigger.internal.jmx;

import dev.outrigger.internal.jmx.JmxFamilies.Sample;
import dev.outrigger.internal.metrics.FailedFamily;
import dev.outrigger.internal.metrics.NameFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.AttributeNotFoundException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.ReflectionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads one MBean, and remembers from scrape to scrape which of its attributes may hold numbers.
 *
 * <p>Only {@link #read} runs code of the host. One call of it must happen before the next; the other methods are for any thread. Two
 * instances share nothing.
 */
public final class JmxBeanReader {

    private static final Set<String> CPU_LOAD = Set.of("CpuLoad", "SystemCpuLoad");

    private final ObjectName name;
    private final BeanMetricNames names;
    private final JmxSelection selection;
    private final DeclaredAttributes declared;
    private volatile Kind kind;

    /** The attributes that may hold numbers. */
    private volatile String[] attributes = {};

    /** The attributes to read in one bulk call. Omits those that threw: the bulk call would hide the cause, and their getters would run twice. */
    private String[] together = {};

    /** The {@link #attributes} as a set if the host has excluded some attributes of this MBean; otherwise empty. */
    private Set<String> wanted = Set.of();

    /** Whether the MBean returns attributes that it does not declare. */
    private volatile boolean returnsOthers;

    public JmxBeanReader(ObjectName name, JmxSelection selection) {
        this.selection = selection;
        this.name = name;
        this.names = new BeanMetricNames(name);
        this.declared = new DeclaredAttributes(name);
        this.kind = new Kind(name.getDomain(), name.getKeyProperty("type"), null);
    }

    /** The samples and failures from reading an MBean. Immutable. Holds no reference to the objects that the MBean has returned. */
    public static final class Numbers implements SeriesWarning.BeanSeries {

        final ObjectName bean;
        final List<Sample> samples;

        /** What is left out and why. Each entry has the name of the MBean, and that of the attribute if only one is affected. */
        final List<FailedFamily> losses;

        Numbers(ObjectName bean, List<Sample> samples, List<FailedFamily> losses) {
            this.bean = bean;
            this.samples = samples;
            this.losses = losses;
        }

        @Override
        public ObjectName bean() {
            return bean;
        }

        @Override
        public int size() {
            return samples.size();
        }

        @Override
        public Stream<String> attributes() {
            return samples.stream().map(sample -> sample.family().attribute());
        }
    }

    record Kind(
            String domain, @Nullable String type, @Nullable String className) {}

    public ObjectName name() {
        return name;
    }

    /** Returns what all series of this MBean begin with. It must be unique, or two MBeans would produce duplicate series. */
    public String identity() {
        return names.identity();
    }

    /** Returns a value that is equal for MBeans that probably share a lock. It changes when the first read finds the class. */
    public Object kind() {
        return kind;
    }

    /**
     * Tells whether a scrape with this filter must read the MBean. A scrape that skips an MBean of a requested domain counts towards the next
     * refresh of its attributes, so that a new attribute is found.
     */
    boolean isSelectedBy(NameFilter filter) {
        if (filter.names().isEmpty()) {
            return true;
        }
        List<String> requested = names.withoutDomain(filter.names());
        return !requested.isEmpty()
                && (returnsOthers || BeanMetricNames.mayGive(attributes, requested) || declared.isRefreshDue());
    }

    /** Returns the result for an MBean that gave no numbers at all. */
    public Numbers failed(Throwable cause) {
        return new Numbers(name, List.of(), List.of(new FailedFamily(name.toString(), cause)));
    }

    /** Reads and converts all attributes that may hold numbers. Takes as long as the MBean does, and does not throw. */
    public Numbers read(MBeanServer server) {
        try {
            return readAttributes(server);
        } catch (InstanceNotFoundException e) {
            declared.expire();
            return new Numbers(name, List.of(), List.of()); // It was unregistered a moment ago.
        } catch (Throwable e) { // An MBean can run any code. Its errors must not affect other MBeans.
            return failed(e);
        }
    }

    private Numbers readAttributes(MBeanServer server) throws JMException {
        Optional<MBeanInfo> info = declared.ifOutdated(server);
        boolean refreshed = info.isPresent();
        if (refreshed) {
            refresh(server, info.get());
        }
        List<Attribute> values = new ArrayList<>(attributes.length);
        Throwable fault = readTogether(server, values);
        if (!wanted.isEmpty()) { // Some MBeans return all attributes, whatever they are asked for.
            values.removeIf(value -> !wanted.contains(value.getName()));
        }
        JmxValues numbers = new JmxValues(name, names);
        int absent = 0;
        for (String attribute : missing(values)) {
            try {
                values.add(new Attribute(attribute, server.getAttribute(name, attribute)));
            } catch (InstanceNotFoundException e) {
                throw e;
            } catch (JMException | RuntimeException e) {
                List<String> others = new ArrayList<>(Arrays.asList(together));
                if (others.remove(attribute) && e instanceof AttributeNotFoundException && !refreshed) {
                    declared.expire(); // The MBean's attributes have changed.
                    return readAttributes(server);
                }
                together = others.toArray(new String[0]);
                absent++;
                if (e instanceof SecurityException) { // If the server refuses all attributes, one failure is reported.
                    fault = e;
                }
                if (!meansNoValue(e)) {
                    numbers.lose(attribute, e);
                }
            }
        }
        if (fault != null && values.stream().allMatch(value -> value.getValue() == null)) {
            return failed(fault);
        }
        returnsOthers = values.size() + absent > attributes.length;
        if (kind.domain.equals("java.lang") && "OperatingSystem".equals(kind.type)) {
            shareCpuLoad(values);
        }
        values.forEach(numbers::add);
        return numbers.end();
    }

    /** Gives both attributes the value that was read first. They are one getter, which measures the time since its last call. */
    private static void shareCpuLoad(List<Attribute> values) {
        values.stream()
                .filter(value -> CPU_LOAD.contains(value.getName()))
                .findFirst()
                .ifPresent(first -> values.replaceAll(value ->
                        CPU_LOAD.contains(value.getName()) ? new Attribute(value.getName(), first.getValue()) : value));
    }

    /**
     * Tells whether an exception only means "no value", since a getter of a primitive type cannot return null. The JDK's memory pools throw
     * UnsupportedOperationException if they have no thresholds. Tomcat throws NullPointerException when it unboxes an unset socket option, and
     * NoSuchMethodException for an attribute that it still declares after it has removed the getter.
     */
    private static boolean meansNoValue(Exception failure) {
        return failure.getCause() instanceof UnsupportedOperationException
                || failure.getCause() instanceof NullPointerException
                || (failure instanceof ReflectionException && failure.getCause() instanceof NoSuchMethodException);
    }

    private void refresh(MBeanServer server, MBeanInfo info) throws InstanceNotFoundException {
        kind = new Kind(kind.domain, kind.type, info.getClassName());
        ClassLoader loader = classLoader(server);
        Set<String> numeric = new LinkedHashSet<>();
        for (MBeanAttributeInfo attribute : info.getAttributes()) {
            if (attribute != null && isWanted(attribute) && JmxValues.mayHoldNumbers(attribute.getType(), loader)) {
                numeric.add(attribute.getName());
            }
        }
        attributes = numeric.toArray(new String[0]);
        together = attributes;
        wanted = selection.excludesAttributesOf(name) ? numeric : Set.of();
        declared.refreshed(info);
    }

    /** Returns a loader for attribute types. It only serves to skip those without numbers, and any loader knows the most common ones, the JDK's. */
    private @Nullable ClassLoader classLoader(MBeanServer server) throws InstanceNotFoundException {
        try {
            ClassLoader loader = server.getClassLoaderFor(name);
            // Avoids a null loader, because looking up a class with it needs a permission too.
            return loader == null ? JmxBeanReader.class.getClassLoader() : loader;
        } catch (SecurityException e) {
            return JmxBeanReader.class.getClassLoader();
        }
    }

    /** Tells whether to read an attribute. Thread ids and the flight recorder's lists are no measurements, and reading the lists starts it. */
    private boolean isWanted(MBeanAttributeInfo attribute) {
        return attribute.isReadable()
                && attribute.getName() != null
                && !selection.excludes(name, attribute.getName())
                && !kind.domain.equals("jdk.management.jfr")
                && !(kind.domain.equals("java.lang") && attribute.getName().equals("AllThreadIds"));
    }

    /** Adds the attributes that one call returns. Returns what was wrong with the call, if anything. */
    private @Nullable Throwable readTogether(MBeanServer server, List<Attribute> values)
            throws InstanceNotFoundException {
        if (together.length == 0) {
            return null;
        }
        try {
            List<?> all = server.getAttributes(name, together.clone());
            for (Object each : all == null ? List.of() : all) {
                if (each instanceof Attribute attribute) {
                    values.add(attribute);
                }
            }
            return all != null && all.size() == values.size()
                    ? null
                    : new IllegalStateException(
                            "The MBean's getAttributes returns no list of Attribute objects. Exclude the MBean.");
        } catch (InstanceNotFoundException e) {
            throw e;
        } catch (JMException | RuntimeException e) {
            return e;
        }
    }

    private List<String> missing(List<Attribute> values) {
        boolean complete = values.size() == attributes.length;
        for (int i = 0; complete && i < attributes.length; i++) {
            complete = attributes[i].equals(values.get(i).getName());
        }
        if (complete) {
            return List.of();
        }
        Set<String> present = new HashSet<>();
        values.forEach(value -> present.add(value.getName()));
        return Arrays.stream(attributes).filter(each -> !present.contains(each)).toList();
    }
}
