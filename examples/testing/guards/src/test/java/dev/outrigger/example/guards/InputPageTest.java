package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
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
