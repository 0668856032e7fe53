package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The version stands once in the build, and the documents show no other. They may name earlier releases in sentences. */
@Tag("documents")
class VersionTest {

    private static final Path ROOT = ProjectFiles.file("");
    private static final String NUMBER = "(\\d+\\.\\d+\\.\\d+(?:-SNAPSHOT)?)";

    /** What precedes our version in a POM, in coordinates, in the name of a jar, in the output of the tool, and in the status. */
    private static final Pattern SHOWN = Pattern.compile("(?:outrigger[\\w-]*</artifactId>\\s*<version>"
            + "|outrigger-[a-z-]+[: -]"
            + "|\"outrigger_version\": ?\""
            + "|sidecar +Outrigger "
            + "|(?=[\\d.]+-SNAPSHOT)(?<![\\d.]))"
            + NUMBER);

    @Test
    void documentsShowTheVersionOfTheBuild() throws IOException {
        assertThat(versionsIn(".*\\.(md|html|sh|ya?ml|service)|Dockerfile"))
                .anyMatch(shown -> shown.startsWith("README.md: "))
                .filteredOn(shown -> !shown.endsWith(": " + ProjectFiles.version()))
                .as("versions other than %s, which .mvn/maven.config has", ProjectFiles.version())
                .isEmpty();
    }

    @Test
    void documentsShowTheVersionOfJaggedThatTheBuildTests() throws IOException {
        String pom = Files.readString(ROOT.resolve("pom.xml"));
        Pattern jagged = Pattern.compile("jagged-x25519(?:</artifactId>\\s*<version>|:)" + NUMBER);
        assertThat(ManualTest.pages()
                        .flatMap(page -> jagged.matcher(ManualTest.read(page)).results())
                        .map(found -> found.group(1)))
                .isNotEmpty()
                .allMatch(version -> pom.contains("<jagged.version>" + version + "<"));
    }

    @Test
    void noPomHasTheNumber() throws IOException {
        assertThat(versionsIn("pom\\.xml"))
                .as("numbers in place of ${revision}")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<artifactId>outrigger-bom</artifactId>\n    <version>9.8.7</version>",
                "implementation(\"dev.outrigger:outrigger-backup:9.8.7\")",
                "java -jar outrigger-backup-tool-9.8.7-executable.jar",
                "outrigger-backup-tool 9.8.7",
                "\"outrigger_version\":\"9.8.7\"",
                "sidecar   Outrigger 9.8.7",
                "Main is `9.8.7-SNAPSHOT`."
            })
    void eachWayToShowAVersionIsFound(String text) {
        assertThat(SHOWN.matcher(text).results().map(found -> found.group(1)))
                .singleElement()
                .asString()
                .startsWith("9.8.7");
    }

    private static List<String> versionsIn(String fileNames) throws IOException {
        List<String> versions = new ArrayList<>();
        for (Path file : ManualTest.files()) {
            if (file.getFileName().toString().matches(fileNames) && !file.startsWith(ReleaseSample.RELEASES)) {
                SHOWN.matcher(Files.readString(file))
                        .results()
                        .forEach(found -> versions.add(ROOT.relativize(file) + ": " + found.group(1)));
            }
        }
        return versions;
    }
}
