package dev.outrigger.agent;

import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.LogManager;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import jdk.jfr.FlightRecorder;

/** A program that names its own log manager and its own builder of MBean servers late, as Artemis does. It takes steps as {@link SteppedHost}. */
public final class GuardingHost {

    private GuardingHost() {}

    public static final class OwnLogManager extends LogManager {}

    public interface Broker {
        int getState();

        int getSessions();
    }

    /** Its servers refuse to read the domain {@code guarded}. */
    public static final class Guard extends MBeanServerBuilder {

        @Override
        public MBeanServer newMBeanServer(String domain, MBeanServer outer, MBeanServerDelegate delegate) {
            MBeanServer server = super.newMBeanServer(domain, outer, delegate);
            return (MBeanServer) Proxy.newProxyInstance(
                    null, new Class<?>[] {MBeanServer.class}, (proxy, method, arguments) -> {
                        if (method.getName().startsWith("getAttribute")
                                && ((ObjectName) arguments[0]).getDomain().equals("guarded")) {
                            throw new SecurityException("no user");
                        }
                        try {
                            return method.invoke(server, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        }
    }

    public static void main(String[] arguments) throws JMException {
        Path steps = Path.of(arguments[0]);
        awaitFile(steps.resolve("serve"));
        System.out.println("servers: " + MBeanServerFactory.findMBeanServer(null));
        System.setProperty("java.util.logging.manager", OwnLogManager.class.getName());
        System.out.println("log: " + LogManager.getLogManager().getClass().getSimpleName());
        System.setProperty("javax.management.builder.initial", Guard.class.getName());
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        System.out.println("guarded: " + Proxy.isProxyClass(server.getClass()));
        Broker broker = (Broker) Proxy.newProxyInstance(
                Broker.class.getClassLoader(), new Class<?>[] {Broker.class}, (proxy, method, none) -> 1);
        server.registerMBean(new StandardMBean(broker, Broker.class), new ObjectName("guarded:type=Broker"));
        server.registerMBean(new StandardMBean(broker, Broker.class), new ObjectName("open:type=Broker"));

        awaitFile(steps.resolve("return"));
        System.out.println("recorder: " + FlightRecorder.isInitialized());
    }

    private static void awaitFile(Path file) {
        while (!Files.exists(file)) {
            LockSupport.parkNanos(10_000_000);
        }
    }
}
