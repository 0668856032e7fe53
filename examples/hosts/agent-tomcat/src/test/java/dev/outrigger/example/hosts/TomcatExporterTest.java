package dev.outrigger.example.hosts;

import static org.awaitility.Awaitility.await;

import dev.outrigger.example.hosts.agent.Exporter;
import dev.outrigger.example.hosts.agent.Processes;
import dev.outrigger.example.hosts.agent.Product;
import dev.outrigger.example.hosts.agent.SideBySide;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the agent with jmx_exporter in a Tomcat with one web application. */
@Tag("slow")
final class TomcatExporterTest {

    private static final String RULES = """
            lowercaseOutputName: true
            includeObjectNames: ['Catalina:*']
            rules:
              - pattern: 'type=GlobalRequestProcessor, name="(.+)"><>(\\w+)Count:'
                name: web_$2s_total
                type: COUNTER
                help: The $2s of a connector
                labels: {connector: $1}
              - pattern: '^Catalina<type=(\\w+)><>stateName: (\\w+)'
                name: web_$1_state
                value: 1
                labels: {state: $2}
              - pattern: '.*'
            """;

    @TempDir
    Path directory;

    @RegisterExtension
    final Processes processes = new Processes(() -> directory);

    @ParameterizedTest
    @EnumSource
    void theAgentServesTheSeriesOfTheExporter(Exporter exporter) throws Exception {
        int port = FreePorts.next();
        SideBySide both = SideBySide.start(processes, exporter, server(port));
        await("the page")
                .ignoreExceptions()
                .until(() -> Http.get(port, "/shop/index.html").statusCode() == 200);
        both.assertEqualWith(RULES, ".*tomcat.*");
    }

    private Product server(int port) throws IOException {
        Path conf = Files.createDirectories(directory.resolve("conf"));
        Files.writeString(conf.resolve("server.xml"), """
                <Server port="-1">
                  <Service name="Catalina">
                    <Connector address="127.0.0.1" port="%s"/>
                    <Engine name="Catalina" defaultHost="localhost">
                      <Host name="localhost" appBase="webapps" autoDeploy="false"/>
                    </Engine>
                  </Service>
                </Server>
                """.formatted(port));
        Files.writeString(conf.resolve("web.xml"), """
                <web-app>
                  <servlet>
                    <servlet-name>default</servlet-name>
                    <servlet-class>org.apache.catalina.servlets.DefaultServlet</servlet-class>
                  </servlet>
                  <servlet-mapping>
                    <servlet-name>default</servlet-name>
                    <url-pattern>/</url-pattern>
                  </servlet-mapping>
                </web-app>
                """);
        Files.writeString(
                Files.createDirectories(directory.resolve("webapps/shop")).resolve("index.html"), "Open");
        return Product.of("-Dcatalina.home=" + directory, "org.apache.catalina.startup.Bootstrap", "start");
    }
}
