package dev.outrigger.example.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first elections of a new cluster. */
@Tag("slow")
class FoundingTest {

    private static final String ON_APPEND = "RaftServerImpl.appendEntries";

    @TempDir
    Path directory;

    private final Map<RaftGroupIdProto, Object> firstLeaders = new ConcurrentHashMap<>();
    private final Map<RaftGroupIdProto, AtomicInteger> heartbeats = new ConcurrentHashMap<>();

    @AfterEach
    void stopInterfering() {
        CodeInjectionForTesting.remove(ON_APPEND);
    }

    @Test
    void aFirstLeaderWhomNobodyHasHeardCatchesUpWithTheNextOne() {
        CodeInjectionForTesting.put(ON_APPEND, this::interfere);

        try (TestCluster cluster = TestCluster.ofThree(directory)) {
            await().untilAsserted(() -> assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.membership().members()).hasSize(3)));
        }
        assertThat(heartbeats).isNotEmpty();
    }

    /** Drops what the first leader of a group sends. Lets heartbeats of the next one overtake its entries on the way to the first. */
    private boolean interfere(Object receiver, Object sender, Object... arguments) {
        AppendEntriesRequestProto request = (AppendEntriesRequestProto) arguments[1];
        RaftGroupIdProto group = request.getServerRequest().getRaftGroupId();
        Object firstLeader = firstLeaders.computeIfAbsent(group, unused -> sender);
        if (sender.equals(firstLeader)) {
            throw new IllegalStateException("dropped by the test");
        }
        if (receiver.equals(firstLeader)) {
            AtomicInteger arrived = heartbeats.computeIfAbsent(group, unused -> new AtomicInteger());
            if (request.getEntriesCount() > 0) {
                await().until(() -> arrived.get() > 1); // the second one arrives when the first is handled
            } else if (request.getLeaderCommit() >= 0) {
                arrived.incrementAndGet();
            }
        }
        return true;
    }
}
