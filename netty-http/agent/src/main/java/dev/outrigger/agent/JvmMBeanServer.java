package dev.outrigger.agent;

import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanException;
import javax.management.MBeanInfo;
import javax.management.ObjectName;
import javax.management.QueryExp;
import javax.management.ReflectionException;
import javax.management.RuntimeMBeanException;
import org.jspecify.annotations.Nullable;

/**
 * The private server of the JVM's own MBeans, which have the names and descriptions that the platform's server gives them. Immutable.
 *
 * <p>It is not a server of the JDK. {@code MBeanServerFactory} would load and keep the builder that the host has named. Even a server from a plain
 * builder asks for loggers, which starts {@code java.util.logging} if that has a configuration file, and looks up the name of the machine.
 */
final class JvmMBeanServer extends ReadOnlyMBeanServer {

    /** Asking for these MXBeans would start the log manager and load the flight recorder. Neither has a numeric attribute. */
    private static final Set<String> LEFT_OUT =
            Set.of("java.lang.management.PlatformLoggingMXBean", "jdk.management.jfr.FlightRecorderMXBean");

    /** Created at the first read, so not on the thread that starts the host. */
    static final JvmMBeanServer INSTANCE = new JvmMBeanServer();

    private final Map<ObjectName, SelfDescribingMXBean> mbeans = new HashMap<>();
    private final Set<String> domains = new HashSet<>();

    private JvmMBeanServer() {
        for (Class<? extends PlatformManagedObject> type : ManagementFactory.getPlatformManagementInterfaces()) {
            if (!LEFT_OUT.contains(type.getName())) {
                for (PlatformManagedObject mxbean : ManagementFactory.getPlatformMXBeans(type)) {
                    mbeans.computeIfAbsent(nameOf(mxbean), name -> new SelfDescribingMXBean(mxbean));
                }
            }
        }
        mbeans.keySet().forEach(name -> domains.add(name.getDomain()));
    }

    /** Rules see the keys in the order of registration, and the platform registers the canonical name. */
    private static ObjectName nameOf(PlatformManagedObject mxbean) {
        return objectName(mxbean.getObjectName().getCanonicalName());
    }

    @Override
    public Set<ObjectName> queryNames(@Nullable ObjectName pattern, @Nullable QueryExp query) {
        if (query != null) {
            throw new UnsupportedOperationException("The agent selects MBeans only by their names");
        }
        if (pattern != null && !pattern.isDomainPattern() && !domains.contains(pattern.getDomain())) {
            return Set.of(); // A fast path, since each check queries once a second.
        }
        Set<ObjectName> names = new HashSet<>();
        for (ObjectName name : mbeans.keySet()) {
            if (pattern == null || pattern.apply(name)) {
                names.add(name);
            }
        }
        return names;
    }

    @Override
    public boolean isRegistered(ObjectName name) {
        return mbeans.containsKey(name);
    }

    @Override
    public Integer getMBeanCount() {
        return mbeans.size();
    }

    @Override
    public MBeanInfo getMBeanInfo(ObjectName name) throws InstanceNotFoundException {
        return mbean(name).getMBeanInfo();
    }

    @Override
    public Object getAttribute(ObjectName name, String attribute)
            throws MBeanException, AttributeNotFoundException, InstanceNotFoundException, ReflectionException {
        try {
            return mbean(name).getAttribute(attribute);
        } catch (RuntimeException e) {
            throw new RuntimeMBeanException(e, e.toString());
        }
    }

    @Override
    public AttributeList getAttributes(ObjectName name, String[] attributes) throws InstanceNotFoundException {
        return mbean(name).getAttributes(attributes);
    }

    @Override
    public ClassLoader getClassLoaderFor(ObjectName name) throws InstanceNotFoundException {
        return mbean(name).getImplementationClass().getClassLoader();
    }

    private SelfDescribingMXBean mbean(ObjectName name) throws InstanceNotFoundException {
        SelfDescribingMXBean mbean = mbeans.get(name);
        if (mbean == null) {
            throw new InstanceNotFoundException(name.toString());
        }
        return mbean;
    }
}
