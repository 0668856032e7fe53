package dev.outrigger.example.hosts;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.outrigger.example.hosts.GeneratedBean.Property;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** A program that has the MBeans of one step of one case. {@code GET /SEED/STEP} chooses them. */
final class GeneratedProduct {

    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    private final Map<ObjectName, Bean> registered = new HashMap<>();
    private long seed;
    private volatile int step;

    public static void main(String[] arguments) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]));
        HttpServer http = HttpServer.create(address, 0);
        http.createContext("/", new GeneratedProduct()::handle);
        http.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String[] path = exchange.getRequestURI().getPath().split("/");
            show(Long.parseLong(path[1]), Integer.parseInt(path[2]));
            exchange.sendResponseHeaders(204, -1);
        } catch (JMException e) {
            throw new IOException(e);
        }
    }

    private void show(long newSeed, int newStep) throws JMException {
        int count = server.getMBeanCount();
        for (ObjectName name : Map.copyOf(registered).keySet()) {
            if (newSeed != seed || registered.get(name).bean.absentIn() == newStep) {
                server.unregisterMBean(name);
                registered.remove(name);
            }
        }
        seed = newSeed;
        step = newStep;
        boolean hasAdded = false;
        for (GeneratedBean bean : GeneratedBean.of(seed)) {
            ObjectName name = new ObjectName(bean.name());
            if (bean.absentIn() != step && registered.putIfAbsent(name, new Bean(bean)) == null) {
                server.registerMBean(registered.get(name), name);
                hasAdded = true;
            }
        }
        if (server.getMBeanCount() == count && hasAdded) {
            changeCount();
        }
    }

    /**
     * An accepted difference: the agent finds a new MBean up to three scrapes later if one that it does not read has gone
     * at the same time, so that the server has as many as before.
     */
    private void changeCount() throws JMException {
        ObjectName name = new ObjectName("java.filler:type=Filler");
        if (server.isRegistered(name)) {
            server.unregisterMBean(name);
        } else {
            server.registerMBean(new Bean(new GeneratedBean("java.filler", List.of(), List.of(), 0)), name);
        }
    }

    private final class Bean implements DynamicMBean {

        private final GeneratedBean bean;

        Bean(GeneratedBean bean) {
            this.bean = bean;
        }

        @Override
        public MBeanInfo getMBeanInfo() {
            MBeanAttributeInfo[] attributes =
                    bean.attributes().stream().map(Bean::describe).toArray(MBeanAttributeInfo[]::new);
            return new MBeanInfo("Generated", "A generated MBean", attributes, null, null, null);
        }

        @Override
        public Object getAttribute(String name) throws AttributeNotFoundException {
            Object value = bean.attributes().stream()
                    .filter(attribute -> attribute.name().equals(name))
                    .findFirst()
                    .orElseThrow(AttributeNotFoundException::new)
                    .value(step);
            if (value instanceof RuntimeException e) {
                throw e;
            }
            return value;
        }

        @Override
        public AttributeList getAttributes(String[] names) {
            AttributeList values = new AttributeList();
            for (String name : names) {
                try {
                    values.add(new Attribute(name, getAttribute(name)));
                } catch (AttributeNotFoundException | IllegalStateException e) {
                    // Most MBeans leave the attribute out, as those of the JDK do. Some fail the whole call.
                    if (bean.absentIn() % 4 == 0) {
                        throw new IllegalStateException(e);
                    }
                }
            }
            return values;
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
        public Object invoke(String operation, Object[] parameters, String[] signature) {
            throw new UnsupportedOperationException();
        }

        private static MBeanAttributeInfo describe(Property attribute) {
            Object first = attribute.value(0);
            boolean typed = attribute.change() > 0 && attribute.seed() % 2 == 0;
            Class<?> type = typed && first != null && !(first instanceof Exception) ? first.getClass() : Object.class;
            return new MBeanAttributeInfo(
                    attribute.name(), type.getName(), attribute.description(), attribute.readable(), true, false);
        }
    }
}
