package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ProjectFiles;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator searches the troubleshooting page for the text of a message, so the page must quote today's words. */
@Tag("documents")
class QuotedMessagesTest {

    private static final Pattern QUOTE = Pattern.compile("\"([^\"]+)\"");
    private static final Pattern JOINED_LITERALS = Pattern.compile("\"\\s*\\+\\s*\"");

    @Test
    void eachTextInTheFirstColumnStandsInTheCode() {
        String code = ManualTest.files().stream()
                .filter(file -> file.toString().replace('\\', '/').matches(".*/src/main/.*\\.java"))
                .map(file -> JOINED_LITERALS.matcher(ManualTest.read(file)).replaceAll(""))
                .collect(Collectors.joining());

        List<String> quoted = ManualTest.read(ProjectFiles.file("docs/troubleshooting.md"))
                .lines()
                .filter(line -> line.startsWith("| \""))
                .flatMap(row -> QUOTE.matcher(row.split("\\|", 3)[1]).results())
                .flatMap(quote -> Stream.of(quote.group(1).split(" ?… ?")))
                .toList();

        assertThat(quoted).isNotEmpty().filteredOn(text -> !code.contains(text)).isEmpty();
    }
}
