package dev.outrigger.example.raft.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.store.SetCondition;
import dev.outrigger.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A cluster of engines in this process. */
final class TestCluster implements AutoCloseable {

    private static final int WRITERS = 16;

    private final Path directory;
    private final UnaryOperator<RaftEngineSettings.Builder> tuning;
    private final List<MemberAddress> founders;
    private final Map<String, RaftEngine> engines = new LinkedHashMap<>();

    private TestCluster(
            Path directory, UnaryOperator<RaftEngineSettings.Builder> tuning, List<MemberAddress> founders) {
        this.directory = directory;
        this.tuning = tuning;
        this.founders = founders;
    }

    /** Starts three nodes with two shards, and waits until all of them know the leader of each group. */
    static TestCluster ofThree(Path directory) {
        return ofThree(directory, builder -> builder);
    }

    static TestCluster ofThree(Path directory, UnaryOperator<RaftEngineSettings.Builder> tuning) {
        TestCluster cluster = stopped(directory, tuning);
        cluster.startAll("n1", "n2", "n3");
        cluster.awaitLeaders();
        return cluster;
    }

    /** Creates three nodes without starting them. */
    static TestCluster stopped(Path directory, UnaryOperator<RaftEngineSettings.Builder> tuning) {
        return new TestCluster(directory, tuning, List.of(address("n1"), address("n2"), address("n3")));
    }

    /** Starts or restarts a node. */
    RaftEngine start(String id) {
        return open(listen(id));
    }

    /** Starts nodes that wait for each other. */
    void startAll(String... ids) {
        Stream.of(ids).map(this::listen).toList().forEach(TestCluster::open);
    }

    /** Starts a node on another thread. Returns when it has ended its start or waits for other nodes. */
    Future<RaftEngine> startInBackground(String id) {
        RaftEngine engine = listen(id);
        FutureTask<RaftEngine> start = new FutureTask<>(() -> open(engine));
        Thread thread = new Thread(start);
        thread.start();
        await().pollInterval(Duration.ofMillis(10)).until(() -> start.isDone() || pauses(thread));
        return start;
    }

    /** Starts a node that joins the cluster. */
    RaftEngine join(MemberAddress self) {
        return open(listen(self, true));
    }

    /** Lets a node answer the others, without starting it. */
    RaftEngine listen(String id) {
        return listen(founder(id), false);
    }

    void stop(String... ids) {
        close(Stream.of(ids).map(engines::remove).toList());
    }

    RaftEngine node(String id) {
        return engines.get(id);
    }

    List<RaftEngine> nodes() {
        return List.copyOf(engines.values());
    }

    Path directoryOf(String id) {
        return directory.resolve(id);
    }

    MemberAddress founder(String id) {
        return founders.stream()
                .filter(member -> member.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** Waits until all running nodes know a leader for each group. */
    void awaitLeaders() {
        await().until(() -> nodes().stream()
                .flatMap(engine -> engine.divisions().stream())
                .allMatch(division ->
                        division.leader().filter(engines::containsKey).isPresent()));
    }

    /** Returns the leader of a group, once it knows that it is. */
    RaftEngine leaderOf(GroupName group) {
        awaitLeaders();
        return await().pollDelay(Duration.ZERO)
                .until(
                        () -> view(nodes().get(0), group).leader().map(engines::get),
                        leader -> leader.filter(engine -> view(engine, group).role() == DivisionRole.LEADER)
                                .isPresent())
                .orElseThrow();
    }

    /** Returns a node that is not the leader of a group. */
    RaftEngine followerOf(GroupName group) {
        RaftEngine leader = leaderOf(group);
        return nodes().stream().filter(engine -> engine != leader).findFirst().orElseThrow();
    }

    static DivisionView view(RaftEngine engine, GroupName group) {
        return engine.divisions().stream()
                .filter(division -> division.group().equals(group))
                .findFirst()
                .orElseThrow();
    }

    static MemberAddress address(String id) {
        List<Integer> ports = FreePorts.take(3);
        return new MemberAddress(id, "127.0.0.1", ports.get(0), ports.get(1), ports.get(2));
    }

    /** Sets keys at the same time: Raft forces concurrent writes to the disk together. */
    static void setAll(ClusterKeys keys, List<byte[]> names, UnaryOperator<byte[]> valueOf) {
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        try {
            CompletableFuture.allOf(names.stream()
                            .map(name -> CompletableFuture.runAsync(
                                    () -> keys.set(name, valueOf.apply(name), SetCondition.ALWAYS), threads))
                            .toArray(CompletableFuture[]::new))
                    .join();
        } finally {
            threads.shutdownNow();
        }
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    @Override
    public void close() {
        close(nodes());
    }

    /** Closes nodes at the same time. A single node would wait for seconds until its connections to the others are closed. */
    private static void close(List<RaftEngine> nodes) {
        List<Thread> threads =
                nodes.stream().map(engine -> new Thread(engine::close)).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
    }

    private RaftEngine listen(MemberAddress self, boolean joining) {
        RaftEngineSettings.Builder builder = RaftEngineSettings.builder(self, founders, directoryOf(self.id()))
                .shards(2)
                .joining(joining);
        RaftEngine engine = new RaftEngine(tuning.apply(builder).build());
        engines.put(self.id(), engine);
        try {
            engine.listen();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return engine;
    }

    private static RaftEngine open(RaftEngine engine) {
        try {
            engine.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return engine;
    }

    private static boolean pauses(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(Deadline.class.getName()));
    }
}
