package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.awaitResponse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.http.Method;
import dev.outrigger.testing.NeedsUnix;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore from one location adopted the backups at another too. The hold there then stayed open, and kept backups for ever. */
@NeedsUnix("DirectoryTables")
@Tag("integration")
class HoldAtOtherLocationTest {

    private static final String OTHER = "s3://bucket";

    @Test
    void aRestoreClosesTheHoldAtALocationWithEarlierAndInterimBackups(@TempDir Path directory) throws Exception {
        try (ReplaceableNode host = new ReplaceableNode(directory)) {
            host.start();
            backUpToOther(host, "earlier");
            host.backUp("real");
            host.loseTheDisk();
            host.start();
            backUpToOther(host, "empty");
            host.node
                    .store(OTHER)
                    .putIfAbsent(new ObjectName("node-1~hold~000000000001"), new byte[0]); // As 0.7.0 does.

            host.restore("real", "");
            backUpToOther(host, "next");

            assertThat(host.holds(OTHER)).containsExactly("1~2");
        }
    }

    private static void backUpToOther(ReplaceableNode host, String id) {
        host.node.clock.advance(Duration.ofSeconds(1));
        String request = "{\"backup_id\":\"" + id + "\",\"location\":\"" + OTHER + "\"}";
        assertThat(awaitResponse(host.node.send(Method.POST, "/backup", request)))
                .startsWith("200 ");
    }
}
