package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static org.assertj.core.api.Assertions.assertThat;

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
            assertThat(host.holds(OTHER)).containsExactly("1");

            host.restore("real", "");
            backUpToOther(host, "next");

            assertThat(host.holds(TEST_LOCATION)).doesNotContain("1");
            assertThat(host.holds(OTHER)).doesNotContain("1");
        }
    }

    private static void backUpToOther(ReplaceableNode host, String id) {
        host.node.clock.advance(Duration.ofSeconds(1));
        String request = "{\"backup_id\":\"" + id + "\",\"location\":\"" + OTHER + "\"}";
        assertThat(awaitResponse(host.node.send(Method.POST, "/backup", request)))
                .startsWith("200 ");
    }
}
