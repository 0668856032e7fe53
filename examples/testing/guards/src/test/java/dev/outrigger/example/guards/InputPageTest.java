package dev.outrigger.example.guards;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.json.JsonReader;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.PageExample;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of the page on files and values. */
@Tag("documents")
class InputPageTest {

    private static final String PAGE = "docs/reference/input.md";

    @TempDir
    private Path directory;

    @Test
    void theFilesAreRead() throws IOException {
        Settings settings = Settings.fromFile(block("properties"));

        assertThat(settings.value(Setting.PORT)).contains("9100");
        assertThat(settings.value(Setting.TOKEN_FILE)).contains("C:\\node\\tokens.txt");
        assertThat(BearerAuth.fromFile(block("text")).watched()).hasSize(1);
    }

    @Test
    void theHostReadsATokenInUtf16() throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "example-token\r\n", UTF_16);
        try (PageExample page = PageExample.compile(PAGE, directory.resolve("classes"))) {
            PeerCredentials credentials = page.call(PeerCredentials.class, "PeerToken.from", file);

            assertThat(credentials.token().orElseThrow().get().reveal()).isEqualTo("example-token");
        }
    }

    @Test
    void eachBodyGetsItsError() throws IOException {
        assertThat(find("\\| `(\\{.*)` \\| `(.*)` \\|"))
                .isNotEmpty()
                .allSatisfy(row -> assertThatThrownBy(
                                () -> JsonReader.object(row.group(1).getBytes(UTF_8)))
                        .hasMessageStartingWith("JSON: " + row.group(2) + " at line 1"));
    }

    private Path block(String language) throws IOException {
        return Files.writeString(
                directory.resolve(language),
                find("(?s)```" + language + "\n(.*?)```").get(0).group(1));
    }

    private static List<MatchResult> find(String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(ProjectFiles.file(PAGE)))
                .results()
                .toList();
    }
}
