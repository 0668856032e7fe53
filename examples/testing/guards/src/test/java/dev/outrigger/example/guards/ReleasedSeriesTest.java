package dev.outrigger.example.guards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.secrets.SecretValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored series of incremental backups still open, in clear and encrypted. */
final class ReleasedSeriesTest {

    private static final String LOG = "a line of the log\n".repeat(80_000);

    @TempDir
    private Path directory;

    private ReleaseSample sample;
    private NotesHost host;
    private AdminClient admin;

    @ParameterizedTest
    @ValueSource(strings = {"notes", "encrypted"})
    void aSeriesIsListedVerifiedRestoredAndDeleted(String name) throws IOException {
        sample = ReleaseSample.unpackIncremental(name, directory);
        host = new NotesHost(sample.data());
        SecretValue identity = SecretValue.of(Files.readString(directory.resolve("keys/identity")));
        Backups backups = host.backups()
                .root(sample.location())
                .signingKey(NotesHost.SIGNING_KEY)
                .decryptWith(() -> identity)
                .open();
        try (OpsSidecar sidecar = OpsSidecar.builder("notes-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .auth(BearerAuth.of("test", AdminClient.TOKEN, Permission.WRITE))
                .install(backups)
                .start()) {
            admin = new AdminClient(sidecar.address().getPort());
            await().until(sidecar::isReady);

            assertThat(admin.backups(sample.location()))
                    .containsOnly(entry("monday", "completed"), entry("tuesday", "completed"));
            assertIntact("monday");
            delete("unfinished?unfinished=true");
            delete("monday?last=true");
            assertThat(pieces())
                    .anyMatch(piece -> piece.contains("~deleted~"))
                    .noneMatch(piece -> piece.matches(".*~(monday|unfinished)~.*"));
            assertIntact("tuesday");
            delete("tuesday?last=true");
            assertThat(pieces()).hasSize(4).allMatch(file -> file.contains("-member~"));
        }
    }

    private void assertIntact(String id) {
        String at = "\"location\":\"" + sample.location() + "\"";
        assertThat(admin.complete("POST", "/api/v1/backups/" + id + "/verify", "{" + at + "}")
                        .string("status"))
                .isEqualTo("fine");
        host.hash = "";
        admin.complete("POST", "/api/v1/restore", "{\"backup_id\":\"" + id + "\"," + at + "}");
        assertThat(host.hash).isEqualTo(ReleaseSample.sha256((LOG + id + id).getBytes(UTF_8)));
    }

    private void delete(String target) {
        admin.complete("DELETE", "/api/v1/backups/" + target + "&location=" + sample.location(), "");
    }

    private List<String> pieces() throws IOException {
        return ReleaseSample.files(sample.backups().resolve("pieces")).stream()
                .map(file -> file.getFileName().toString())
                .toList();
    }
}
