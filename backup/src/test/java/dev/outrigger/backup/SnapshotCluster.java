package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.node.cluster.PeerClient;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.SnapshotEngine;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.http.Method;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowingConsumer;
import org.awaitility.Awaitility;

/** Three members around an engine whose data is one text, and which refuses a snapshot without its empty directory. Backups are in memory. */
final class SnapshotCluster implements AutoCloseable {

    static final List<String> NAMES = List.of("n1", "n2", "n3");

    final SampleMemory memory = SampleMemory.of(new MemoryStore());
    final List<String> taken = new CopyOnWriteArrayList<>();
    final List<String> restored = new CopyOnWriteArrayList<>();
    final AtomicInteger failingRestores = new AtomicInteger();
    volatile String data = "monday";
    volatile boolean rebalances;
    volatile boolean refuses;
    volatile boolean mustDrop;
    volatile StepListener.IoAction afterCheck = () -> {};
    volatile StepListener.IoAction duringRestore = () -> {};

    /** The member that misses the next snapshot. */
    volatile String absent = "";

    /** Runs at the beginning and at the end of each snapshot. */
    volatile ThrowingConsumer<String> beforeSnapshot = _ -> {};

    volatile ThrowingConsumer<String> afterSnapshot = _ -> {};

    private final Path directory;
    private final UnaryOperator<BackupsBuilder> settings;
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    private record Running(Backups backups, TestSidecar sidecar) {}

    SnapshotCluster(Path directory, UnaryOperator<BackupsBuilder> settings) {
        this.directory = directory;
        this.settings = settings;
    }

    Path snapshots(String member) {
        return directory.resolve(member).resolve("snapshots");
    }

    private final class Engine implements SnapshotEngine {

        private final String self;

        Engine(String self) {
            this.self = self;
        }

        @Override
        public Path snapshotDirectory() {
            return snapshots(self);
        }

        @Override
        public void takeSnapshot(String name) throws IOException {
            beforeSnapshot.accept(name);
            for (String member : NAMES) {
                if (!member.equals(absent)) {
                    Path part = snapshots(member).resolve(name);
                    Files.createDirectories(part.resolve("db/marshaller"));
                    Files.writeString(part.resolve("db/" + member), name + " " + data);
                }
            }
            absent = "";
            taken.add(name);
            afterSnapshot.accept(name);
        }

        @Override
        public void checkSnapshot(String name) throws IOException {
            if (refuses) {
                throw new IOException("the snapshot is of another version");
            }
            afterCheck.run();
        }

        @Override
        public boolean dropData() {
            boolean drops = mustDrop && !data.isEmpty();
            data = drops ? "" : data;
            return drops;
        }

        @Override
        public void restoreSnapshot(String name) throws IOException {
            duringRestore.run();
            if (failingRestores.getAndDecrement() > 0) {
                throw new IOException("the cluster is inactive");
            }
            for (String member : NAMES) {
                Path part = snapshots(member).resolve(name);
                assertThat(part.resolve("db/marshaller")).isEmptyDirectory();
                assertThat(part.resolve("db/" + member)).content().startsWith(name + " ");
                data = Files.readString(part.resolve("db/" + member)).substring(name.length() + 1);
            }
            restored.add(name + " by " + self);
        }

        @Override
        public boolean rebalances() {
            return rebalances;
        }
    }

    /** Starts the members that do not run. */
    SnapshotCluster start() throws IOException {
        Map<String, String> sidecars = NAMES.stream().collect(Collectors.toMap(name -> name, name -> "http://" + name));
        for (String name : NAMES) {
            if (!running.containsKey(name)) {
                BackupsBuilder builder = ClusterSnapshots.of(
                                new Engine(name), name, sidecars, memory.plans(), PeerAccess.of(PeerCredentials.none()))
                        .builder("grid", "1.0", directory.resolve(name).resolve("ops"))
                        .writer("cluster")
                        .root("s3://bucket")
                        .clock(memory.clock())
                        .nanoTime(memory.clock())
                        .peerClient(this::deliver, Duration.ofMillis(20))
                        .opener(location -> memory.bucket().newClient());
                Running member = new Running(settings.apply(builder).open(), new TestSidecar());
                member.backups().install(member.sidecar());
                member.sidecar().start();
                running.put(name, member);
            }
        }
        return this;
    }

    private PeerClient.Response deliver(URI sidecar, String path, byte[] body) throws IOException {
        Running peer = running.get(sidecar.getHost());
        if (peer == null) {
            throw new ConnectException("nobody listens");
        }
        return peer.sidecar().sendAsMember(path, body);
    }

    TestSidecar sidecar(String member) {
        return running.get(member).sidecar();
    }

    String send(String member, Method method, String path, String body) {
        return TestNode.awaitResponse(sidecar(member).send(TestRequest.of(method, "/api/v1" + path, body)));
    }

    void backUp(String id) {
        memory.clock().advance(Duration.ofSeconds(1));
        assertThat(send("n2", Method.POST, "/backup", TestNode.backupRequest(id, "\"rule\":\"default\"")))
                .contains("\"status\":\"completed\"");
    }

    /** Runs a job on {@code n2} to its end, and returns it. */
    String complete(String path, String body) {
        String job = TestNode.jobIdOf(send("n2", Method.POST, path, body));
        Awaitility.await().untilAsserted(() -> {
            memory.clock().advance(Duration.ofSeconds(1));
            // The job's own state comes before its first nested object. Its children complete earlier.
            assertThat(send("n2", Method.GET, "/jobs/" + job, ""))
                    .containsPattern("^200 \\{[^{]*\"state\":\"completed\"");
        });
        return send("n2", Method.GET, "/jobs/" + job, "");
    }

    void restore(String id) {
        assertThat(complete("/restore", TestNode.backupRequest(id, "\"restore_mode\":\"overwrite\"")))
                .contains("\"status\":\"completed\"");
    }

    /** Cancels a restore when the engine has failed at it, and returns the state in which its job ends. */
    String cancelFailingRestore(String id) {
        String job = TestNode.jobIdOf(
                send("n2", Method.POST, "/restore", TestNode.backupRequest(id, "\"restore_mode\":\"overwrite\"")));
        Awaitility.await().until(() -> {
            memory.clock().advance(Duration.ofSeconds(1)); // An earlier step may fail first.
            return sidecar("n2").statusLines.get("restore").get().contains("(IOException)");
        });
        send("n2", Method.POST, "/jobs/" + job + "/cancel", "");
        return Awaitility.await()
                .until(
                        () -> {
                            if (data.isEmpty()) { // The job waits in vain for the members to give up.
                                memory.clock().advance(Duration.ofSeconds(1));
                            }
                            return TestNode.json(send("n2", Method.GET, "/jobs/" + job, ""))
                                    .string("state");
                        },
                        state -> state.equals("canceled") || state.equals("failed"));
    }

    long readyMembers() {
        return NAMES.stream()
                .filter(name -> sidecar(name).gates.getFirst().isOpen())
                .count();
    }

    void stop(String name) throws Exception {
        Running member = running.remove(name);
        member.sidecar().close();
        member.backups().close();
    }

    @Override
    public void close() throws Exception {
        for (String name : List.copyOf(running.keySet())) {
            stop(name);
        }
    }
}
