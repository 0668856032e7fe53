package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.json.JsonObject;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.secrets.SecretValue;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The six samples in {@code series.tar.gz}, which a host named shop has written with {@link DirectoryTables}. */
@NeedsUnix("DirectoryTables")
@Tag("integration")
final class ReleasedShopTest {

    private static final String MONDAY = "24183e7eef98942c7fbfe6abe39568c9e6ff5312c7e32d3fa5fc0923356d01b6";
    private static final String TUESDAY = "44e10d9eb22cb5a0a760ce167d1ef5160378ca6882bce064bc566c0a32513aa4";

    @TempDir
    private Path directory;

    private ReleaseSample sample;
    private DirectoryTables tables;
    private OpsSidecar sidecar;
    private AdminClient admin;

    static List<Path> archives() throws IOException {
        return Releases.files("series.tar.gz");
    }

    /** Each of the two private keys opens one sample. */
    static Stream<Arguments> series() throws IOException {
        return archives().stream()
                .flatMap(archive -> Stream.of(
                        Arguments.of(archive, "clear", "online.key"),
                        Arguments.of(archive, "encrypted", "offline.key"),
                        Arguments.of(archive, "incremental", "online.key"),
                        Arguments.of(archive, "encrypted-incremental", "online.key")));
    }

    @AfterEach
    void close() throws IOException {
        if (sidecar != null) {
            sidecar.close();
            tables.close();
        }
    }

    @ParameterizedTest(name = "{1} of {0}")
    @MethodSource("series")
    void backupsAreListedVerifiedRestoredAndDeleted(Path archive, String name, String identity) throws IOException {
        sample = ReleaseSample.unpackOne(archive, name, directory);
        List<String> jobs = ReleaseSample.files(sample.state().resolve("tasks")).stream()
                .map(file -> file.getFileName().toString())
                .filter(file -> file.endsWith(".json"))
                .map(file -> file.replace(".json", ""))
                .toList();
        start(host(identity));

        assertThat(jobs)
                .isNotEmpty()
                .allSatisfy(
                        job -> assertThat(admin.awaitEnd(job).string("state")).isEqualTo("completed"));
        assertThat(admin.backups(sample.location()))
                .containsOnly(entry("monday", "completed"), entry("tuesday", "completed"));
        assertThat(show("monday").object("verification").optionalString("depth").orElse("content"))
                .isEqualTo(name.equals("encrypted") ? "stored" : "content");
        assertThat(listed("tuesday").string("proven_by")).isEqualTo("restore");
        assertThat(listed("tuesday").optionalString("series").isPresent()).isEqualTo(name.endsWith("incremental"));
        assertFine("monday");
        assertFine("tuesday");

        assertRestores("monday", MONDAY);
        admin.complete("DELETE", "/api/v1/backups/monday?last=true&location=" + sample.location(), "");
        assertThat(admin.backups(sample.location())).containsOnlyKeys("tuesday");
        assertRestores("tuesday", TUESDAY);
    }

    @ParameterizedTest
    @MethodSource("archives")
    void aHeldBackupStaysUntilTheNoteIsDismissed(Path archive) throws IOException {
        sample = ReleaseSample.unpackOne(archive, "held", directory);
        start(host("online.key").policy(BackupPolicy.at(sample.location()).keepLast(1)));

        await().untilAsserted(() ->
                assertThat(admin.get("/api/v1/replacement").body()).contains("\"monday\""));
        backUp("second");
        await().untilAsserted(() ->
                assertThat(admin.backups(sample.location())).containsOnlyKeys("monday", "empty", "second"));

        assertThat(admin.send("DELETE", "/api/v1/replacement", "").statusCode()).isEqualTo(204);
        backUp("third");
        await().untilAsserted(() ->
                assertThat(admin.get("/api/v1/acknowledgements").body()).contains("shrunk-table"));
        admin.send("POST", "/api/v1/acknowledgements", "{\"reasons\":[\"shrunk-table\"]}");
        await().untilAsserted(() -> assertThat(admin.backups(sample.location())).containsOnlyKeys("third"));
    }

    @ParameterizedTest
    @MethodSource("archives")
    void aBackupWhoseProcessWasKilledCompletes(Path archive) throws IOException {
        ReleaseSample.assumeUtf8();
        sample = ReleaseSample.unpackOne(archive, "unfinished", directory);
        start(host("offline.key")
                .encryptTo(Files.readString(key("recipients.txt")))
                .policy(BackupPolicy.at(sample.location()).keepLast(10).incremental(5)));

        await().untilAsserted(() -> assertThat(admin.backups(sample.location()))
                .containsOnly(entry("monday", "completed"), entry("tuesday", "completed")));
        assertThat(listed("tuesday").string("series"))
                .isEqualTo(listed("monday").string("series"));
        assertFine("tuesday");
        assertRestores("monday", MONDAY);
        assertRestores("tuesday", TUESDAY);
    }

    private BackupsBuilder host(String identity) throws IOException {
        tables = DirectoryTables.builder(Files.createDirectories(data()), table -> {}, table -> {})
                .open();
        SecretValue privateKey = SecretValue.of(Files.readString(key(identity)));
        return Backups.builder("shop-1", "shop", "1.0", tables, tables, sample.state())
                .root(sample.location())
                .signingKey(Files.readAllBytes(key("signing.key")))
                .acceptSigningKey(Files.readAllBytes(key("old-signing.key")))
                .decryptWith(() -> privateKey);
    }

    private void start(BackupsBuilder backups) throws IOException {
        sidecar = OpsSidecar.builder("shop-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .auth(BearerAuth.of("test", AdminClient.TOKEN, Permission.WRITE))
                .install(backups.open())
                .start();
        admin = new AdminClient(sidecar.address().getPort());
        await().until(sidecar::isReady);
    }

    private Path key(String name) {
        return directory.resolve("var/lib/keys").resolve(name);
    }

    private Path data() {
        return sample.data().resolve("data");
    }

    private JsonObject show(String id) {
        return admin.json("/api/v1/backups/" + id + "?location=" + sample.location());
    }

    private JsonObject listed(String id) {
        return admin.json("/api/v1/backups?location=" + sample.location()).objects("backups").stream()
                .filter(backup -> backup.string("backup_id").equals(id))
                .findFirst()
                .orElseThrow();
    }

    private String request(String id, String more) {
        return "{\"backup_id\":\"%s\",\"location\":\"%s\",%s}".formatted(id, sample.location(), more);
    }

    private void backUp(String id) {
        admin.complete("POST", "/api/v1/backup", request(id, "\"rule\":\"default\""));
    }

    private void assertFine(String id) {
        String at = "{\"location\":\"" + sample.location() + "\"}";
        assertThat(admin.complete("POST", "/api/v1/backups/" + id + "/verify", at)
                        .string("status"))
                .isEqualTo("fine");
    }

    private void assertRestores(String id, String digest) throws IOException {
        ReleaseSample.assumeUtf8();
        admin.complete("POST", "/api/v1/restore", request(id, "\"restore_mode\":\"overwrite\""));

        assertThat(ReleaseSample.digest(data(), "")).as(id).isEqualTo(digest);
        assertThat(data().resolve("users/empty")).isEmptyDirectory();
    }
}
