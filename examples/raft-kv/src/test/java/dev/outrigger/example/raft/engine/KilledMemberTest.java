package dev.outrigger.example.raft.engine;

import static dev.outrigger.example.raft.engine.TestCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.store.SetCondition;
import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.StressRun;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills nodes while others write. */
@Tag("stress")
@Tag("slow")
class KilledMemberTest {

    private static final int WRITERS = 4;

    @TempDir
    Path directory;

    private final Map<String, Process> processes = new HashMap<>();

    @AfterEach
    void killAll() throws InterruptedException {
        for (Process process : processes.values()) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void noAcknowledgedWriteIsLostOrDoneTwiceWhenNodesAreKilled() throws Exception {
        StressRun run = StressRun.start(StressRun.Kind.RAFT_KV, 2);
        List<MemberAddress> members =
                List.of(TestCluster.address("n1"), TestCluster.address("n2"), TestCluster.address("n3"));
        start("n2", members);
        start("n3", members);
        Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
        try (RaftEngine engine =
                new RaftEngine(RaftEngineSettings.builder(members.get(0), members, directory.resolve("n1"))
                        .shards(2)
                        .build())) {
            engine.start();
            AtomicBoolean stop = new AtomicBoolean();
            List<Thread> writers = writers(engine, acknowledged, stop);
            for (int kills = 0; run.continuesAfter(kills); kills++) {
                String victim = kills % 2 == 0 ? "n2" : "n3";
                awaitMore(engine, acknowledged);
                kill(victim);
                awaitMore(engine, acknowledged);
                start(victim, members);
            }
            awaitMore(engine, acknowledged);
            stop.set(true);
            for (Thread writer : writers) {
                writer.join();
            }
        }
        // The writing node is closed. The others must have all data, even after both were killed at the same time.
        kill("n2");
        kill("n3");
        start("n2", members);
        start("n3", members);
        MemberAddress reader = members.get(0);
        try (RaftEngine engine = new RaftEngine(RaftEngineSettings.builder(reader, members, directory.resolve("n1"))
                .shards(2)
                .build())) {
            engine.start();
            await().until(() ->
                    engine.divisions().stream().allMatch(view -> view.leader().isPresent()));
            List<String> lost = new ArrayList<>();
            for (String key : acknowledged) {
                if (engine.keys().get(bytes(key)).isEmpty()) {
                    lost.add(key);
                }
            }
            assertThat(lost).as("of %d", acknowledged.size()).isEmpty();
        }
    }

    private static List<Thread> writers(RaftEngine engine, Queue<String> acknowledged, AtomicBoolean stop) {
        AtomicInteger next = new AtomicInteger();
        List<Thread> writers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            Thread writer = new Thread(() -> {
                while (!stop.get()) {
                    String key = "k" + next.incrementAndGet();
                    try {
                        boolean first = engine.keys().set(bytes(key), bytes(key), SetCondition.IF_ABSENT);
                        acknowledged.add(first ? key : "done twice: " + key);
                    } catch (StoreException e) {
                        // not acknowledged, so the outcome is unknown
                    }
                }
            });
            writer.start();
            writers.add(writer);
        }
        return writers;
    }

    private void awaitMore(RaftEngine engine, Queue<String> acknowledged) {
        int now = acknowledged.size();
        await().untilAsserted(() -> assertThat(acknowledged.size())
                .as(() -> "writes with the processes " + processes + " and the replicas " + engine.divisions())
                .isGreaterThan(now + 60));
    }

    private void start(String id, List<MemberAddress> members) throws IOException {
        List<String> command = ChildJvm.of(KilledMember.class, directory.resolve(id), id)
                .options("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                .command();
        members.forEach(member -> command.add(member.id() + ":" + member.raftPort()));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        processes.put(id, process);
        BufferedReader output = process.inputReader();
        await().until(() -> "listening".equals(output.readLine()));
    }

    /** Kills a node with SIGKILL. */
    private void kill(String id) throws InterruptedException {
        processes.remove(id).destroyForcibly().waitFor();
    }
}
