package dev.outrigger.agent;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.InstanceNotFoundException;
import javax.management.IntrospectionException;
import javax.management.MBeanException;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.QueryExp;
import javax.management.ReflectionException;
import org.jspecify.annotations.Nullable;

/**
 * Shows what the platform's MBean server would have, without creating it: the host may still want to install its own, or its own log manager.
 * The JVM's MBeans come from {@link JvmMBeanServer}, and all others from the host's server as soon as it has one. For any thread.
 *
 * <p>The MBeans of {@code java.util.logging} therefore appear only once the platform's server exists.
 */
final class PlatformMBeanView extends ReadOnlyMBeanServer {

    private static final ObjectName RUNTIME = objectName("java.lang:type=Runtime");

    /** Identifies the platform's server. Unlike the other MBeans of the JVM, a host cannot register this one in a server of its own. */
    private static final ObjectName DIAGNOSTIC_COMMAND = objectName("com.sun.management:type=DiagnosticCommand");

    private static final PlatformMBeanView VIEW = new PlatformMBeanView(PlatformMBeanView::allServers, false);
    private static final PlatformMBeanView STRICT_VIEW = new PlatformMBeanView(PlatformMBeanView::allServers, true);

    private final Supplier<List<MBeanServer>> allServers;
    private final boolean strict;
    private final AtomicBoolean refusalLogged = new AtomicBoolean();

    /** The servers that the last query or count has found. Reads of MBeans reuse them, because finding them takes a global lock. */
    private volatile List<MBeanServer> hostServers = List.of();

    PlatformMBeanView(Supplier<List<MBeanServer>> allServers, boolean strict) {
        this.allServers = allServers;
        this.strict = strict;
    }

    /**
     * Returns the server for metrics. It can list names, and read descriptions and attributes. It logs the first refusal of the host,
     * and still lists the MBeans of the JVM if the host refuses to list its own.
     */
    static MBeanServer view() {
        return VIEW;
    }

    /** Returns the server for those who must tell a refusal from a missing MBean. Its queries throw the host's {@link SecurityException}. */
    static MBeanServer strictView() {
        return STRICT_VIEW;
    }

    /** Tells whether the host has created the platform's server. Always false in a JVM without diagnostic commands. */
    static boolean exists() {
        return allServers().stream().anyMatch(server -> server.isRegistered(DIAGNOSTIC_COMMAND));
    }

    /** Tells whether the host has created any server, and so can have MBeans. */
    static boolean hostHasServer() {
        return !allServers().isEmpty();
    }

    private static List<MBeanServer> allServers() {
        return MBeanServerFactory.findMBeanServer(null);
    }

    @Override
    public Set<ObjectName> queryNames(@Nullable ObjectName pattern, @Nullable QueryExp query) {
        Set<ObjectName> ofJvm = JvmMBeanServer.INSTANCE.queryNames(pattern, query);
        Set<ObjectName> names = new HashSet<>(ofJvm);
        for (MBeanServer server : findHostServers()) {
            try {
                Set<ObjectName> ofHost = server.queryNames(pattern, null);
                if (ofHost != null) { // A guard of Artemis returns null while the broker starts.
                    names.addAll(ofHost);
                }
            } catch (SecurityException e) {
                if (strict && ofJvm.isEmpty()) {
                    throw e;
                }
                logRefusal("list its MBeans", e);
            }
        }
        return names;
    }

    /** Counts the MBeans, and those of the JVM only once. A source can then skip its query if it already knows that many MBeans. */
    @Override
    public Integer getMBeanCount() {
        Set<ObjectName> onlyOfJvm = JvmMBeanServer.INSTANCE.queryNames(null, null);
        int count = 0;
        for (MBeanServer server : findHostServers()) {
            try {
                count += server.getMBeanCount();
                onlyOfJvm.removeIf(server::isRegistered);
            } catch (SecurityException e) {
                // The count only serves to avoid queries. If the host refuses those too, queryNames() logs it.
            }
        }
        return count + onlyOfJvm.size();
    }

    /**
     * Returns the platform's server, and before it the first one that the host has created, if that is another. Tomcat and Spring register in the
     * first server that they find, which is the platform's only if somebody has created it early, as jmx_exporter does.
     */
    @SuppressWarnings("ReferenceEquality") // equals() would be code of the host.
    private List<MBeanServer> findHostServers() {
        List<MBeanServer> all = allServers.get();
        List<MBeanServer> found = all.size() <= 1
                ? all
                : all.stream()
                        .filter(server -> server == all.get(0) || server.isRegistered(RUNTIME))
                        .toList();
        hostServers = found;
        return found;
    }

    @Override
    public boolean isRegistered(ObjectName name) {
        return serverOf(name).isRegistered(name);
    }

    @Override
    public MBeanInfo getMBeanInfo(ObjectName name)
            throws InstanceNotFoundException, IntrospectionException, ReflectionException {
        return serverOf(name).getMBeanInfo(name);
    }

    @Override
    public Object getAttribute(ObjectName name, String attribute)
            throws MBeanException, AttributeNotFoundException, InstanceNotFoundException, ReflectionException {
        try {
            return serverOf(name).getAttribute(name, attribute);
        } catch (SecurityException e) {
            logRefusal("read " + attribute + " of " + name, e);
            throw e;
        }
    }

    @Override
    public AttributeList getAttributes(ObjectName name, String[] attributes)
            throws InstanceNotFoundException, ReflectionException {
        return serverOf(name).getAttributes(name, attributes);
    }

    @Override
    public ClassLoader getClassLoaderFor(ObjectName name) throws InstanceNotFoundException {
        return serverOf(name).getClassLoaderFor(name);
    }

    /** Logs the first refusal. The strict view logs none, because a check reports the refusal in its own message. */
    private void logRefusal(String attempt, SecurityException refusal) {
        if (!strict && !refusalLogged.getAndSet(true)) {
            Agent.LOG.warn(
                    "metrics: the product refuses to let the agent {} ({}). The metrics of all refused MBeans are missing. "
                            + "Let callers without a user read them, since the agent does not log in.",
                    attempt,
                    refusal.toString());
        }
    }

    /** Returns the server that has an MBean. If none has it, returns any server, which then reports the MBean as missing. */
    private MBeanServer serverOf(ObjectName name) {
        if (JvmMBeanServer.INSTANCE.isRegistered(name)) {
            return JvmMBeanServer.INSTANCE;
        }
        List<MBeanServer> servers = hostServers.isEmpty() ? findHostServers() : hostServers;
        for (int i = servers.size() - 1; i >= 0; i--) {
            if (i == 0 || servers.get(i).isRegistered(name)) {
                return servers.get(i);
            }
        }
        return JvmMBeanServer.INSTANCE;
    }
}
