package dev.outrigger.agent;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.LogManager;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** A program that knows nothing of the agent. It takes each step when a file of that name appears in the directory of its argument. */
public final class SteppedHost {

    private SteppedHost() {}

    public static final class OwnLogManager extends LogManager {}

    public interface Serving {}

    public static void main(String[] arguments) throws JMException {
        System.out.println("the host runs");
        if (arguments.length == 0) {
            return;
        }
        Path steps = Path.of(arguments[0]);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> awaitFile(steps.resolve("end"))));

        MBeanServer own = MBeanServerFactory.createMBeanServer("own");
        awaitFile(steps.resolve("serve"));
        MBeanServerFactory.releaseMBeanServer(own);
        System.setProperty("java.util.logging.manager", OwnLogManager.class.getName());
        System.out.println("log: " + LogManager.getLogManager().getClass().getSimpleName());
        System.out.println("servers: " + MBeanServerFactory.findMBeanServer(null));
        System.out.println("properties: "
                + System.getProperties().stringPropertyNames().stream()
                        .filter(name -> name.startsWith("io.netty"))
                        .toList());
        ManagementFactory.getPlatformMBeanServer()
                .registerMBean(new StandardMBean(new Serving() {}, Serving.class), new ObjectName("host:type=Serving"));

        awaitFile(steps.resolve("return"));
    }

    private static void awaitFile(Path file) {
        while (!Files.exists(file)) {
            LockSupport.parkNanos(10_000_000);
        }
    }
}
