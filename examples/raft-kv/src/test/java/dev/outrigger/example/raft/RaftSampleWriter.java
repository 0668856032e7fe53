package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.raft.store.Directories;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.RespConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Writes the sample for {@link ReleasedDataTest} with today's code. Runs only if it is named, as {@code add-release.sh}
 * does. The cluster has one member, since Raft stores the addresses of all, and a test has other ports each time.
 */
final class RaftSampleWriter {

    @Test
    void aMemberWithKeysThatWasStoppedInOrder() throws Exception {
        Path data = Releases.next("raft-kv");
        Directories.delete(data);
        Options options = ReleasedDataTest.oneMember(data);
        try (LocalNodes nodes = new LocalNodes(options)) {
            nodes.start();
            await().until(() -> Http.status(options.localNodes().get(0).opsPort(), "/ready") == 200);
            try (RespConnection client =
                    new RespConnection(options.localNodes().get(0).respPort())) {
                for (int i = 1; i <= ReleasedDataTest.KEYS; i++) {
                    assertThat(client.ask("SET key:" + i + " value-" + i)).isEqualTo("+OK");
                }
            }
        }

        // The jobs and the text logs of RocksDB name the directory in which they were written.
        Directories.delete(data.resolve("n1/ops"));
        Directories.delete(data.resolve("backups"));
        try (Stream<Path> files = Files.walk(data)) {
            for (Path log : files.filter(file -> file.getFileName().toString().matches("LOG(\\.old.*)?"))
                    .toList()) {
                Files.delete(log);
            }
        }
    }
}
