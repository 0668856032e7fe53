package dev.outrigger.example.bench.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * The floor of a scrape: a Java agent that reads the attributes that some rules match, and answers with their number. The first request
 * selects them. Later ones make one call for each MBean, and neither look for new MBeans nor write or compress a series.
 */
public final class AttributeReader {

    private final Pattern rules;

    /** Only for the thread of the server. */
    private final List<Selected> selected = new ArrayList<>();

    @SuppressWarnings("ArrayRecordComponent") // The MBean server takes an array.
    private record Selected(ObjectName name, String[] attributes) {}

    private AttributeReader(Pattern rules) {
        this.rules = rules;
    }

    /** Starts the server. The option is {@code PORT:FILE}, where the file has the pattern of a rule in each line. */
    public static void premain(String option) throws IOException {
        String[] parts = option.split(":", 2);
        AttributeReader reader =
                new AttributeReader(Pattern.compile(String.join("|", Files.readAllLines(Path.of(parts[1])))));
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(parts[0])), 0);
        server.createContext("/metrics", reader::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = Integer.toString(read(ManagementFactory.getPlatformMBeanServer()))
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        } catch (JMException e) {
            throw new IOException(e);
        }
    }

    private int read(MBeanServer server) throws JMException {
        if (selected.isEmpty()) {
            for (ObjectName name : server.queryNames(null, null)) {
                select(name, server.getMBeanInfo(name).getAttributes());
            }
        }
        int values = 0;
        for (Selected each : selected) {
            try {
                values += server.getAttributes(each.name, each.attributes).size();
            } catch (InstanceNotFoundException e) {
                // Kafka removes the MBeans of a client that has left.
            }
        }
        return values;
    }

    private void select(ObjectName name, MBeanAttributeInfo[] all) {
        String prefix = name.getDomain() + "<" + name.getKeyPropertyListString().replace(",", ", ") + "><>";
        String[] attributes = Arrays.stream(all)
                .map(MBeanAttributeInfo::getName)
                .filter(attribute -> rules.matcher(prefix + attribute + ": 0").lookingAt())
                .toArray(String[]::new);
        if (attributes.length > 0) {
            selected.add(new Selected(name, attributes));
        }
    }
}
