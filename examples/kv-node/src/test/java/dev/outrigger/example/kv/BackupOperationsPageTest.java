package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.PageCommands;
import dev.outrigger.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the requests of the page "Make, check and delete backups" to a node, as they are printed. */
@Tag("slow")
class BackupOperationsPageTest {

    @Test
    void aBackupIsMadeVerifiedProvenAndDeleted(@TempDir Path directory) throws IOException {
        Programs.path("curl");
        Path location = Files.createDirectory(directory.resolve("backups"));
        Path home = Files.createDirectory(directory.resolve("node"));
        PageCommands page = PageCommands.of("docs/operations/backups.md", directory);
        try (NodeProcess node = NodeProcess.startWith(home, List.of(), List.of("OUTRIGGER_BACKUP_ROOTS=" + location))) {
            page.set("API", "http://127.0.0.1:" + node.opsPort() + "/api/v1");
            page.set("AT", location.toUri());

            assertThat(page.remaining()).contains("Verify a backup", "Test restores", "Delete backups");
            page.remaining().forEach(page::follow);

            assertThat(page.run("curl -s \"$API/backups?location=$AT\"")).startsWith("{\"backups\":[]");
        }
    }
}
