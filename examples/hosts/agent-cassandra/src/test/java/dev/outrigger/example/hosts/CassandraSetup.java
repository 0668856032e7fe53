package dev.outrigger.example.hosts;

import com.datastax.driver.core.Cluster;
import dev.outrigger.example.hosts.agent.Product;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The files and ports of one Cassandra node. */
record CassandraSetup(Path directory, int clientPort, int storagePort, int jmxPort) {

    private static final Path EXAMPLE = ProjectFiles.file("examples/hosts/cassandra");
    private static final String JVM_OPTIONS = "@" + EXAMPLE.resolve("jvm.options");

    CassandraSetup(Path directory) {
        this(directory, FreePorts.next(), FreePorts.next(), FreePorts.next());
    }

    /** Writes the configuration of a node that joins the ring of a seed, and returns its server. */
    Product server(CassandraSetup seed) throws IOException {
        String settings = Files.readString(EXAMPLE.resolve("src/main/resources/cassandra.yaml"))
                .replace("seeds: 127.0.0.1", "seeds: 127.0.0.1:" + seed.storagePort);
        Path file = Files.writeString(Files.createDirectories(directory).resolve("cassandra.yaml"), settings);
        String jamm = Product.jars().stream()
                .filter(jar -> jar.contains("jamm-"))
                .findFirst()
                .orElseThrow();
        return Product.of(
                JVM_OPTIONS,
                // As with Cassandra's start script, the node has an agent of its own, and a JMX port on loopback.
                "-javaagent:" + jamm,
                "--add-exports=java.rmi/sun.rmi.registry=ALL-UNNAMED",
                "--add-exports=java.management.rmi/com.sun.jmx.remote.internal.rmi=ALL-UNNAMED",
                "-Dcassandra.jmx.local.port=" + jmxPort,
                "-Dlogback.configurationFile=" + EXAMPLE.resolve("src/main/resources/logback.xml"),
                "-Dcassandra-foreground=yes",
                "-Dcassandra.config=" + file.toUri(),
                "-Dcassandra.storagedir=" + directory,
                "-Dcassandra.native_transport_port=" + clientPort,
                "-Dcassandra.storage_port=" + storagePort,
                "-Dcassandra.ring_delay_ms=5000",
                "-Dcassandra.skip_wait_for_gossip_to_settle=0",
                "org.apache.cassandra.service.CassandraDaemon");
    }

    Product nodetool(String... command) {
        // It writes a history into the home directory.
        Stream<String> tool = Stream.of(
                JVM_OPTIONS,
                "-Duser.home=" + directory,
                "org.apache.cassandra.tools.NodeTool",
                "-h",
                "127.0.0.1",
                "-p",
                String.valueOf(jmxPort));
        return new Product(Stream.concat(tool, Stream.of(command)).toList());
    }

    /** Reads the name of the cluster with CQL. Fails if the first connection is not served. */
    String query() {
        try (Cluster client = Cluster.builder()
                .addContactPoint("127.0.0.1")
                .withPort(clientPort)
                .withoutMetrics()
                .build()) {
            return client.connect()
                    .execute("SELECT cluster_name FROM system.local")
                    .one()
                    .getString(0);
        }
    }
}
