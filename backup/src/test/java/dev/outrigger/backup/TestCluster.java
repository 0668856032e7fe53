package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.node.cluster.PeerClient;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * Three nodes with their own sidecars and threads. They call each other's routes without a network. Backups are in memory. All nodes share
 * one plan store and one clock, and every node has every shard unless {@link #replicas} names its members.
 *
 * <pre>
 *   lower: shard 0 led by n1, 1 by n2        upper: shard 2 led by n3
 * </pre>
 */
final class TestCluster implements AutoCloseable {

    static final String TEST_LOCATION = TestNode.TEST_LOCATION;
    static final TableName LOWER = new TableName("lower");
    static final TableName UPPER = new TableName("upper");
    static final Map<TableName, Set<Integer>> SHARDS = Map.of(LOWER, Set.of(0, 1), UPPER, Set.of(2));

    private static final List<String> NAMES = List.of("n1", "n2", "n3");

    final MemoryStore sharedStore = new MemoryStore();
    final MemoryPlanStore plans = new MemoryPlanStore();
    final ManualClock clock = new ManualClock();
    final Map<Integer, String> leaders = new ConcurrentHashMap<>(Map.of(0, "n1", 1, "n2", 2, "n3"));
    final Map<Integer, Set<String>> replicas = new ConcurrentHashMap<>();
    final Map<String, Node> nodes = new LinkedHashMap<>();
    final Set<String> members = ConcurrentHashMap.newKeySet();
    Map<TableName, Set<Integer>> shardsByTable = SHARDS;
    Duration pollInterval = Duration.ofMillis(20);

    private final Path directory;
    private final UnaryOperator<BackupsBuilder> settings;

    TestCluster(Path directory, UnaryOperator<BackupsBuilder> settings) throws IOException {
        this(directory, settings, NAMES);
        for (Node node : nodes.values()) {
            String name = node.name;
            node.tables.put(LOWER, TableDescription.NONE, Map.of("0/a", "a at " + name, "1/b", "b at " + name));
            node.tables.put(UPPER, TableDescription.NONE, Map.of("2/c", "c at " + name));
            node.start();
        }
    }

    private TestCluster(Path directory, UnaryOperator<BackupsBuilder> settings, List<String> names) {
        this.directory = directory;
        this.settings = settings;
        members.addAll(names);
        names.forEach(name -> nodes.put(name, new Node(name)));
    }

    /** Returns a cluster with the tables and jobs that are in a directory. The caller starts each node. */
    static TestCluster stopped(Path directory, UnaryOperator<BackupsBuilder> settings) {
        return new TestCluster(directory, settings, NAMES);
    }

    Node node(String name) {
        return nodes.get(name);
    }

    StoredBackup stored(String id) {
        return new StoredBackup(sharedStore.newClient(), new BackupId(id));
    }

    /** One node of the cluster. */
    final class Node implements ShardPlacement, BackupSource, AutoCloseable {

        final String name;
        final TestTables tables;
        MemoryStore store = sharedStore.newClient();
        Backups backups;
        TestSidecar sidecar;
        volatile boolean reachable;

        /** How often other members have requested shards from this one, or renewed such a request. */
        final AtomicInteger shardRequests = new AtomicInteger();

        private Node(String name) {
            this.name = name;
            this.tables = new TestTables(directory.resolve(name));
        }

        Node start() throws IOException {
            return start(builder ->
                    builder.plans(plans).writer("cluster").cluster(this, PeerAccess.of(PeerCredentials.none())));
        }

        /** @param membership makes the node a member */
        Node start(UnaryOperator<BackupsBuilder> membership) throws IOException {
            AllowedLocations roots = AllowedLocations.of(List.of(Location.parse("s3://bucket")));
            BackupsBuilder builder = Backups.builder(
                            name, "kv-node", "1.0", this, tables, directory.resolve(name + "-ops"))
                    .root("s3://bucket")
                    .clock(clock)
                    .nanoTime(clock)
                    .peerClient(TestCluster.this::deliver, pollInterval)
                    .opener(location -> {
                        roots.check(location);
                        return store;
                    });
            backups = settings.apply(membership.apply(builder)).open();
            sidecar = new TestSidecar();
            backups.install(sidecar);
            sidecar.start();
            reachable = true;
            return this;
        }

        @Override
        public void close() throws Exception {
            reachable = false;
            sidecar.close();
            backups.close();
        }

        String get(String path) {
            return TestNode.responseText(send(Method.GET, path, ""));
        }

        String post(String path, String body) {
            return TestNode.awaitResponse(send(Method.POST, path, body));
        }

        String postAsMember(String path, String body) {
            PeerClient.Response response = sidecar.sendAsMember("/api/v1" + path, body.getBytes(UTF_8));
            return response.status() + " " + new String(response.body(), UTF_8);
        }

        Response send(Method method, String path, String body) {
            return sidecar.send(TestRequest.of(method, "/api/v1" + path, body));
        }

        JsonObject job(String id) {
            return TestNode.json(get("/jobs/" + id));
        }

        List<JsonObject> jobs(String type) {
            return TestNode.json(get("/jobs?limit=1000")).objects("jobs").stream()
                    .filter(job -> job.string("type").equals(type))
                    .toList();
        }

        JsonObject await(String job, String state) {
            Awaitility.await()
                    .untilAsserted(() -> assertThat(job(job).string("state")).isEqualTo(state));
            return job(job);
        }

        boolean isReady() {
            return sidecar.gates.get(0).isOpen();
        }

        /** Returns the files of a table, without its descriptions. */
        Map<String, String> files(TableName table) throws IOException {
            Map<String, String> files = new TreeMap<>(tables.contents(table).orElse(Map.of()));
            files.keySet().removeIf(path -> path.startsWith("about/"));
            return files;
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table) throws IOException {
            return tables.snapshot(table).map(snapshot -> new LeaderSnapshot(snapshot, name));
        }

        @Override
        public NodeAddress self() {
            return new NodeAddress(name);
        }

        @Override
        public Map<NodeAddress, URI> members() {
            Map<NodeAddress, URI> urls = new TreeMap<>();
            members.forEach(member -> urls.put(new NodeAddress(member), URI.create("http://" + member + "/ops")));
            return urls;
        }

        @Override
        public List<TableName> tables() {
            return List.copyOf(shardsByTable.keySet());
        }

        @Override
        public Set<Integer> shards(TableName table) {
            return shardsByTable.getOrDefault(table, Set.of());
        }

        @Override
        public Optional<NodeAddress> leader(TableName table, int shard) {
            return Optional.ofNullable(leaders.get(shard)).map(NodeAddress::new);
        }

        @Override
        public Set<NodeAddress> replicas(TableName table, int shard) {
            return replicas.getOrDefault(shard, members).stream()
                    .map(NodeAddress::new)
                    .collect(Collectors.toSet());
        }
    }

    /** Contains the shards of a snapshot that a node leads. */
    private final class LeaderSnapshot implements TableSnapshot {

        private final TableSnapshot all;
        private final String name;

        private LeaderSnapshot(TableSnapshot all, String name) {
            this.all = all;
            this.name = name;
        }

        @Override
        public TableDescription description() {
            return all.description();
        }

        @Override
        public List<ShardSnapshot> shards() {
            return all.shards().stream()
                    .filter(shard -> name.equals(leaders.get(shard.description().id())))
                    .toList();
        }

        @Override
        public void close() throws IOException {
            all.close();
        }
    }

    /** Passes a request of one node to the routes of another. */
    private PeerClient.Response deliver(URI sidecar, String path, byte[] body) throws IOException {
        Node peer = nodes.get(sidecar.getHost());
        assertThat(sidecar.getPath()).isEqualTo("/ops");
        if (!peer.reachable) {
            throw new ConnectException("nobody listens");
        }
        PeerClient.Response response = peer.sidecar.sendAsMember(path, body);
        if (path.endsWith("/backup/shards")) {
            peer.shardRequests.incrementAndGet();
        }
        return response;
    }

    @Override
    public void close() throws Exception {
        for (Node node : nodes.values()) {
            node.close();
        }
    }
}
