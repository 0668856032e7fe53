package dev.outrigger.example.hosts;

import dev.outrigger.example.hosts.agent.Product;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** The files and ports of one ZooKeeper server. */
record ZooKeeperSetup(Path directory, int clientPort, int adminPort) {

    static final String QUORUM_MAIN = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
    static final String STANDALONE_MAIN = "org.apache.zookeeper.server.ZooKeeperServerMain";

    /** Writes the files of a server. Without members it is standalone. */
    static ZooKeeperSetup create(Path parent, int id, String members) throws IOException {
        Path directory = Files.createDirectories(parent.resolve("server-" + id));
        ZooKeeperSetup setup = new ZooKeeperSetup(directory, FreePorts.next(), FreePorts.next());
        Files.writeString(directory.resolve("myid"), String.valueOf(id));
        Files.writeString(setup.configuration(), """
                tickTime=2000
                initLimit=10
                syncLimit=5
                dataDir=%s
                clientPortAddress=127.0.0.1
                clientPort=%s
                admin.serverAddress=127.0.0.1
                admin.serverPort=%s
                %s
                """.formatted(directory, setup.clientPort, setup.adminPort, members));
        return setup;
    }

    Path configuration() {
        return directory.resolve("zoo.cfg");
    }

    Product server(String mainClass) {
        return Product.of(mainClass, configuration().toString());
    }

    ZooKeeper connect() throws IOException {
        return new ZooKeeper("127.0.0.1:" + clientPort, Timeouts.WAIT_MILLIS, event -> {});
    }

    /** Creates a node in a new session, and returns its path. Fails if the first connection is not served. */
    String write() throws Exception {
        try (ZooKeeper client = connect()) {
            return client.create("/order-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        }
    }
}
