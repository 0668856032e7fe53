package dev.outrigger.agent;

import java.lang.management.ManagementFactory;
import java.util.stream.Stream;
import javax.management.MBeanServerFactory;

/**
 * Looks at the platform's MBean server without creating it. To create it also starts {@code java.util.logging}, and the host may still want to
 * replace either.
 */
final class PlatformServer {

    private PlatformServer() {}

    /** Other servers of the host do not have the MBeans of the JVM. */
    static boolean exists() {
        return MBeanServerFactory.findMBeanServer(null).stream()
                .anyMatch(server ->
                        server.isRegistered(ManagementFactory.getRuntimeMXBean().getObjectName()));
    }

    /** Tells whether the options of the JVM name a replacement that only a class loader of the host can find, as in application servers. */
    static boolean onlyHostCanCreate() {
        return Stream.of("java.util.logging.manager", "javax.management.builder.initial")
                .map(property -> System.getProperty(property, ""))
                .anyMatch(name ->
                        !name.isEmpty() && ClassLoader.getSystemResource(name.replace('.', '/') + ".class") == null);
    }
}
