package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares {@code docs/reference/settings.md} with the settings, and ensures that {@link FiguresTest} checks all of {@code limits.md}. */
@Tag("documents")
class SettingsReferenceTest {

    private static final Path SETTINGS = LibrarySources.ROOT.resolve("docs/reference/settings.md");
    private static final Path LIMITS = LibrarySources.ROOT.resolve("docs/reference/limits.md");

    private static final Pattern LIMIT =
            Pattern.compile("(?:1/)?" + LibraryValues.FIGURE + "<!--[A-Z]\\w*\\.[\\w.*]+-->");

    @Test
    void theOperatorSettingsAreThoseThatTheLibraryKnows() throws IOException {
        List<String> names = settingRows("## Operator settings", "### Operator settings for backups").stream()
                .map(row -> unquoted(row.get(0)))
                .toList();

        assertThat(names).map(name -> named(name, Settings::of)).containsExactlyInAnyOrder(Setting.values());
        assertThat(names).allSatisfy(name -> {
            String variable = "OUTRIGGER_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
            assertThat(named(variable, Settings::fromEnvironment)).isEqualTo(named(name, Settings::of));
        });
    }

    @Test
    void eachLimitNamesItsConstant() throws IOException {
        assertThat(rows(LIMITS, "# Limits")).isNotEmpty().allSatisfy(row -> {
            assertThat(row.get(1)).containsPattern(LIMIT);
            assertThat(LIMIT.matcher(row.get(1)).replaceAll(""))
                    .as("figures without a constant in %s", row)
                    .doesNotContainPattern("\\d");
        });
    }

    @Test
    void theLowestVersionsAreThoseThatAreTested() throws IOException {
        String script = Files.readString(LibrarySources.ROOT.resolve(".ci/run"));
        Map<String, String> tested = Pattern.compile("-D([\\w.-]+)=(\\S+)")
                .matcher(script.replaceFirst("(?s).*?\nlowest_versions=\\(([^)]*)\\).*", "$1"))
                .results()
                .filter(version -> !version.group(1).matches("(logback|s3proxy)\\.version")) // Only tests use them.
                .collect(Collectors.toMap(version -> version.group(1), version -> version.group(2)));
        Map<String, String> printed = settingRows("## Lowest versions", "### Lowest versions for backups").stream()
                .map(row -> row.get(1).split("<!--|-->", -1))
                .collect(Collectors.toMap(cell -> cell[1], cell -> cell[0]));
        assertThat(printed).isNotEmpty().isEqualTo(tested);
    }

    private static Setting named(String name, Function<Map<String, String>, Settings> source) {
        Settings settings = source.apply(Map.of(name, "1"));
        return Arrays.stream(Setting.values())
                .filter(setting -> settings.value(setting).isPresent())
                .findFirst()
                .orElseThrow();
    }

    private static List<List<String>> settingRows(String ofTheSidecar, String ofBackups) throws IOException {
        List<List<String>> rows = new ArrayList<>(rows(SETTINGS, ofTheSidecar));
        rows.addAll(rows(SETTINGS, ofBackups));
        return rows;
    }

    /** Returns the cells of all tables below a heading, without their header rows. */
    private static List<List<String>> rows(Path page, String heading) throws IOException {
        List<String> lines = Files.readAllLines(page);
        assertThat(lines).contains(heading);
        String sameOrHigher = "#{1," + heading.indexOf(' ') + "} .*";
        List<List<String>> rows = new ArrayList<>();
        for (String line : lines.subList(lines.indexOf(heading) + 1, lines.size())) {
            if (line.matches(sameOrHigher)) {
                break;
            } else if (line.startsWith("|---")) {
                rows.remove(rows.size() - 1);
            } else if (line.startsWith("| ")) {
                rows.add(List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)));
            }
        }
        return rows;
    }

    private static String unquoted(String cell) {
        return cell.replace("`", "");
    }
}
