package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All spellings of a directory are one location for the routes. */
@NeedsUnix("its spellings of paths")
class TypedLocationTest {

    @TempDir
    private Path directory;

    private final TestSidecar sidecar = new TestSidecar();
    private TestTables tables;
    private Path root;

    @BeforeEach
    void start() throws IOException {
        root = Files.createDirectory(directory.resolve("backups"));
        tables = new TestTables(directory.resolve("data"));
        tables.put("orders", Map.of("0/data/a", "alpha"));
        builder("ops").open().install(sidecar);
        sidecar.start();
    }

    private BackupsBuilder builder(String state) {
        return Backups.builder("node-1", "store", "1.0", tables, tables, directory.resolve(state))
                .root("file://" + root);
    }

    @AfterEach
    void stop() throws Exception {
        sidecar.close();
    }

    private String send(Method method, String path, String body) {
        return awaitResponse(sidecar.send(TestRequest.of(method, "/api/v1" + path, body)));
    }

    private String backUp(String location) {
        return send(Method.POST, "/backup", "{\"backup_id\":\"b1\",\"location\":\"" + location + "\"}");
    }

    @Test
    void aSchemeInCapitalsAndAnEncodedSpaceNameTheDirectory() {
        String body = "\uFEFF{\"backup_id\":\"b1\",\"location\":\"FILE://" + root + "/my%20node\"}";

        assertThat(send(Method.POST, "/backup", body)).startsWith("200 ");
        assertThat(root.resolve("my node")).isNotEmptyDirectory();
    }

    @Test
    void aBackupIsFoundByEachSpellingAndShownWithOne() {
        String plain = root + "/my node/jürgen";
        String canonical = "file://" + root + "/my%20node/j%C3%BCrgen";
        assertThat(backUp(plain)).startsWith("200 ");

        assertThat(Path.of(URI.create(canonical))).isNotEmptyDirectory();
        for (String spelling : List.of(canonical, " " + plain + "/ ", "File:" + plain, "file://" + plain)) {
            assertThat(backUp(spelling)).startsWith("409 ");
            assertThat(listedAt(URLEncoder.encode(spelling, UTF_8))).containsExactly(canonical);
        }
        assertThat(listedAt(canonical)).containsExactly(canonical);
        assertThat(send(Method.GET, "/backups/b1?location=" + canonical, ""))
                .contains("\"backup_location\":\"" + canonical + "\"");
        String restore = "{\"backup_id\":\"b1\",\"location\":\"" + plain + "\",\"restore_mode\":\"overwrite\"}";
        String job = "/jobs/" + jobIdOf(send(Method.POST, "/restore", restore));
        await().until(() -> json(send(Method.GET, job, "")).string("state").equals("completed"));
    }

    private List<String> listedAt(String query) {
        return json(send(Method.GET, "/backups?location=" + query, "")).objects("backups").stream()
                .map(backup -> backup.string("location"))
                .toList();
    }

    @Test
    void aPlusAtTheEndOfAQueryDeletesNothingInAnotherDirectory() {
        backUp(root + "/c");
        backUp(root + "/c++");

        assertThat(send(Method.DELETE, "/backups/b1?last=true&location=" + root + "/c++", ""))
                .startsWith("400 ")
                .contains("%2B for a +");
        assertThat(send(Method.DELETE, "/backups/b1?last=true&location=" + root + "/c%2B%2B", ""))
                .startsWith("202 ");
        assertThat(listedAt(root + "/c")).hasSize(1);
    }

    @Test
    void theRootsApplyToTheDecodedPath() throws IOException {
        Path outside = Files.createDirectory(directory.resolve("outside"));
        Files.createSymbolicLink(root.resolve("way out"), outside);

        assertThat(backUp("file://" + root + "/%2e%2e/outside")).startsWith("400 ");
        assertThat(backUp("file://" + root + "/..%2Foutside")).startsWith("400 ");
        assertThat(backUp("file://" + root + "/way%20out"))
                .startsWith("403 ")
                .contains("has a symbolic link that leads out of the allowed locations", "these: file://" + root + ".");
        assertThat(outside).isEmptyDirectory();
    }

    @Test
    void twoSpellingsCannotHaveTwoPolicies() {
        assertThatThrownBy(() -> builder("other")
                        .policy(BackupPolicy.at(root + "/my node"))
                        .policy(BackupPolicy.at("file:" + root + "/my%20node/")))
                .hasMessageContaining("one policy for each location");
    }
}
