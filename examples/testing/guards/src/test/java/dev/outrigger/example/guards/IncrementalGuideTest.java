package dev.outrigger.example.guards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.json.JsonReader;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.PageCommands;
import dev.outrigger.testing.PageExample;
import dev.outrigger.testing.Programs;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the example of the guide to incremental backups, and the commands that recover them, as they are printed. */
@Tag("documents")
@NeedsUnix("DirectoryTables")
class IncrementalGuideTest {

    private static final String GUIDE = "docs/guides/incremental.md";
    private static final String RECOVER = "An incremental backup";

    @TempDir
    Path directory;

    private Path table;
    private Path backups;
    private PageCommands recovery;

    /** Where a backup has the piece list and the metadata of the table. */
    enum Layout {
        EMBEDDED,
        FILES
    }

    @BeforeEach
    void createTable() throws IOException {
        Programs.path("zstd");
        Programs.path("jq");
        table = Files.createDirectories(directory.resolve("data/users"));
        backups = Files.createDirectory(directory.resolve("my backups"));
        byte[] log = new byte[5 << 20];
        new Random(1).nextBytes(log);
        Files.write(table.resolve("log"), log);
        Files.writeString(table.resolve("rows"), "Ada");
        recovery = PageCommands.of("docs/reference/backup-tool.md", directory);
        recovery.set("AT", backups);
    }

    @ParameterizedTest
    @EnumSource
    void theCommandsRecoverAShardWhoseFirstBackupIsDeleted(Layout layout) throws Exception {
        backUpTwice(builder(), layout);

        assertRecovers("Without encryption");
        assertThat(recovery.remaining())
                .containsExactly("list and show", "verify", "restore", "A full backup", "With encryption");
    }

    @ParameterizedTest
    @EnumSource
    void theCommandsRecoverAnEncryptedShard(Layout layout) throws Exception {
        Programs.path("age");
        PageCommands.of("docs/guides/encryption.md", directory).follow("Make the keys");
        backUpTwice(
                builder()
                        .signingKey(Files.readAllBytes(directory.resolve("signing.key")))
                        .encryptTo(Files.readString(directory.resolve("recipients.txt"))),
                layout);

        assertRecovers("With encryption");
    }

    @ParameterizedTest
    @EnumSource
    void theCommandsNoticeAMissingPiece(Layout layout) throws Exception {
        backUpTwice(builder(), layout);
        String piece = pieces().get(1);
        Files.delete(backups.resolve(piece));

        assertThatThrownBy(() -> recovery.follow(RECOVER)).hasMessageContaining(piece + ": FAILED");
    }

    private BackupsBuilder builder() throws IOException {
        DirectoryTables tables = DirectoryTables.builder(table.getParent(), name -> {}, name -> {})
                .open();
        return Backups.builder("node-1", "notes", "1.0", tables, tables, directory.resolve("ops"))
                .root(backups.toString());
    }

    /** Each large file adds two lines to the piece list, and the metadata names each empty directory. */
    private void lengthenListAndMetadata() throws IOException {
        for (int i = 0; i < 12; i++) {
            Files.writeString(table.resolve("segment-" + i), ("segment " + i + "\n").repeat(110_000));
            Files.createDirectory(table.resolve(i + "-" + "x".repeat(200)));
        }
    }

    private void backUpTwice(BackupsBuilder builder, Layout layout) throws Exception {
        if (layout == Layout.FILES) {
            lengthenListAndMetadata();
        }
        try (PageExample example = PageExample.compile(GUIDE, directory.resolve("classes"))) {
            example.call(BackupsBuilder.class, "IncrementalBackups.schedule", builder, backups.toString());
        }
        OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .auth(BearerAuth.of("test", AdminClient.TOKEN, Permission.WRITE))
                .install(builder.open())
                .start();
        try {
            AdminClient client = new AdminClient(sidecar.address().getPort());
            backUp(client, "monday");
            Files.writeString(table.resolve("log"), "one more record", StandardOpenOption.APPEND);
            Files.writeString(table.resolve("rows"), "Bob");
            backUp(client, "tuesday");
            client.complete(
                    "DELETE", "/api/v1/backups/monday?location=" + URLEncoder.encode(backups.toString(), UTF_8), "");
        } finally {
            sidecar.close(Duration.ZERO);
        }
        assertThat(backups).isDirectoryNotContaining("glob:**/shard-0-users-monday*");
        assertThat(ReleaseSample.files(backups))
                .filteredOn(file -> file.getFileName().toString().matches("(shard-0-)?users-tuesday.*"))
                .hasSize(layout == Layout.FILES ? 2 : 0);
        assertThat(pieces()).anyMatch(name -> name.contains("~monday~")).anyMatch(name -> name.contains("~tuesday~"));
    }

    private void backUp(AdminClient client, String id) {
        String request = "{\"backup_id\":\"" + id + "\",\"location\":\"" + backups + "\",\"rule\":\"default\"}";
        assertThat(client.send("POST", "/api/v1/backup", request).body()).contains("\"status\":\"completed\"");
    }

    private List<String> pieces() throws IOException {
        return PieceLists.ofFirstShard(backups, "tuesday");
    }

    private void assertRecovers(String heading) throws IOException {
        String listing = "find \"$AT\" -type f -exec cksum {} + | sort";
        String before = recovery.run(listing);

        recovery.follow(RECOVER);
        recovery.follow(heading);

        assertThat(directory.resolve("shard-0/log")).hasSameBinaryContentAs(table.resolve("log"));
        assertThat(directory.resolve("shard-0/rows")).hasContent("Bob");
        assertThat(JsonReader.object(Files.readAllBytes(directory.resolve("users.json")))
                        .string("name"))
                .isEqualTo("users");
        assertThat(recovery.run(listing)).as("the location").isEqualTo(before);
    }
}
