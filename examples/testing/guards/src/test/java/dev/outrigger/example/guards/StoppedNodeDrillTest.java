package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.Jdk;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.PageCommands;
import dev.outrigger.testing.RecoveryDrill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loses the disk of a node twice, and follows the guide to disaster recovery to restore it with the backup tool. */
@Tag("slow")
@NeedsUnix("DirectoryTables")
class StoppedNodeDrillTest {

    @TempDir
    Path directory;

    @Test
    void theToolRestoresEachLossAndTheNodeHasNoDoubt() throws IOException {
        RecoveryDrill.installTool(directory);
        PageCommands guide = PageCommands.of("docs/operations/disaster-recovery.md", directory);
        guide.follow("Restore and disaster recovery");
        guide.set("PATH", Jdk.firstInPath());
        guide.set("AT", Files.createDirectory(directory.resolve("backups")));
        guide.set("KEY", Files.writeString(directory.resolve("key"), "kept away from the node"));
        Path data = Files.createDirectories(directory.resolve("disk/data"));
        guide.set("DATA", data);

        for (String day : new String[] {"monday", "tuesday"}) {
            Files.writeString(data.resolve("rows"), day);
            runAndBackUp(data, day);
            guide.run("rm -r disk");

            guide.set("ID", day);
            guide.follow(RecoveryDrill.STOPPED_NODE);

            assertThat(data.resolve("rows")).hasContent(day);
        }
    }

    private void runAndBackUp(Path data, String id) throws IOException {
        Path root = directory.resolve("backups");
        try (DirectoryTables tables =
                        DirectoryTables.oneTable(data, table -> {}, table -> {}).open();
                OpsSidecar sidecar = OpsSidecar.builder("node-1")
                        .listen("127.0.0.1", 0)
                        .drainDelay(Duration.ZERO)
                        .install(Backups.builder("node-1", "store", "1.0", tables, tables, data.resolveSibling("state"))
                                .root(root.toString())
                                .signingKeyFile(directory.resolve("key"))
                                .waitForRestore()
                                .open())
                        .start()) {
            AdminClient client = new AdminClient(sidecar.address().getPort());
            await().until(sidecar::isReady);
            String request = "{\"backup_id\":\"" + id + "\",\"location\":\"" + root + "\"}";
            assertThat(client.send("POST", "/api/v1/backup", request).body()).contains("\"status\":\"completed\"}");
            assertThat(client.get("/api/v1/replacement").body()).contains("\"replacement\":null");
        }
    }
}
