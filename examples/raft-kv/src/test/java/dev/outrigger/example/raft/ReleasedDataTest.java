package dev.outrigger.example.raft;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.UsageException;
import dev.outrigger.example.raft.engine.MemberAddress;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.MetricFacts;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.RespConnection;
import dev.outrigger.testing.TarArchives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The data directory that raft-kv of a release has written still opens. */
@Tag("slow")
final class ReleasedDataTest {

    static final int KEYS = 100;

    static List<Path> archives() throws IOException {
        return Releases.files("raft-kv.tar.gz");
    }

    static Options oneMember(Path data) throws UsageException {
        String ports = FreePorts.take(3).stream().map(String::valueOf).collect(joining(":"));
        return Options.parse("--data=" + data, "--cluster=n1=127.0.0.1:" + ports);
    }

    @ParameterizedTest
    @MethodSource("archives")
    void theMemberKeepsItsIdentityAndItsKeysAndTakesWrites(Path archive, @TempDir Path data) throws Exception {
        TarArchives.unpack(archive, data);
        String identity = Files.readString(data.resolve("n1/identity"));
        Options options = oneMember(data);
        MemberAddress member = options.localNodes().get(0);

        try (LocalNodes nodes = new LocalNodes(options)) {
            nodes.start();
            await().until(() -> Http.status(member.opsPort(), "/ready") == 200);
            try (RespConnection client = new RespConnection(member.respPort())) {
                for (int i = 1; i <= KEYS; i++) {
                    assertThat(client.ask("GET key:" + i)).isEqualTo("value-" + i);
                }
                assertThat(client.ask("SET key:1 new")).isEqualTo("+OK");
                assertThat(client.ask("GET key:1")).isEqualTo("new");
            }
            assertThat(MetricFacts.of(Http.get(member.opsPort(), "/metrics").body()))
                    .as("the released metrics that a member without followers has")
                    .containsAll(MetricFacts.list("raft-kv").released().stream()
                            .filter(fact -> !fact.startsWith("metric raft_follower_"))
                            .toList());
        }
        assertThat(data.resolve("n1/identity")).hasContent(identity);
    }
}
