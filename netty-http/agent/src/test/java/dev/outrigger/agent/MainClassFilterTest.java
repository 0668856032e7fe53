package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.settings.Settings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MainClassFilterTest {

    @TempDir
    Path directory;

    private static Stream<String> accepted(String options, Map<String, String> environment) {
        return Stream.of("kafka.Kafka", "a.Wrapper", "a.Tool")
                .filter(new MainClassFilter(new Arguments(options), environment)::accepts);
    }

    @Test
    void theEarlierSourceWins() {
        Map<String, String> wrapper = Map.of("OUTRIGGER_MAIN_CLASS", "a.Wrapper.class, a.Other");

        assertThat(accepted("", Map.of())).hasSize(3);
        assertThat(accepted("", Map.of("OUTRIGGER_PRESET", "KAFKA"))).containsExactly("kafka.Kafka");
        assertThat(accepted("preset=kafka", wrapper)).containsExactly("a.Wrapper");
        assertThat(accepted("preset=kafka,main-class=any", wrapper)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MAIN_CLASS", "mainClass", "outrigger.main.class"})
    void itAcceptsTheSpellingsOfTheLibrary(String name) throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "main-class=a.Tool\n" + name + "=a.Wrapper\n");

        assertThat(accepted(name + "=a.Wrapper", Map.of())).containsExactly("a.Wrapper");
        assertThat(accepted("Config=" + file, Map.of())).containsExactly("a.Wrapper");
        assertThat(Settings.fromFile(file, AgentSettings.NAMES).names()).containsExactly("main-class");
    }

    @Test
    void aToolIsLeftAloneWhateverElseIsWrong() {
        assertThat(accepted("prot=1,oops,config=missing,preset=kafka", Map.of()))
                .containsExactly("kafka.Kafka");
    }

    @Test
    void aMistypedNameInTheFileDoesNotHideThePreset() throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "prot=1\nport=none\npreset=kafka\n");

        assertThat(accepted("config=" + file, Map.of())).containsExactly("kafka.Kafka");
    }

    @Test
    void itReadsAFileAsTheLibraryDoes() throws IOException {
        String text = "\uFEFFmain-class = \"a.Wrapper\"  # ours\r\ntoken-file=C:\\users\\tokens\r\npreset=kafka\r\n";
        Path file = Files.writeString(directory.resolve("a"), text);

        assertThat(accepted("config=" + file, Map.of())).containsExactly("a.Wrapper");
        assertThat(Settings.fromFile(file, AgentSettings.NAMES).read("main-class", "", value -> value))
                .hasValue("a.Wrapper");
    }

    @Test
    void theMainClassIsFoundHoweverTheProgramWasStarted() throws IOException {
        Path jar = directory.resolve("my node.jar");
        byte[] manifest = "Manifest-Version: 1.0\nMain-Class: a.Node\n".getBytes(UTF_8);
        new JarOutputStream(Files.newOutputStream(jar), new Manifest(new ByteArrayInputStream(manifest))).close();

        assertThat(mainClass(Map.of("sun.java.command", jar + " x", "java.class.path", jar.toString())))
                .isEqualTo("a.Node");
        assertThat(mainClass(Map.of("sun.java.command", "a.Tool a.Node", "java.class.path", jar.toString())))
                .isEqualTo("a.Tool");
        assertThat(mainClass(Map.of("sun.java.command", "node/a.Node", "jdk.module.main", "node")))
                .isEqualTo("a.Node");
        assertThat(mainClass(Map.of())).isEmpty();
    }

    private static String mainClass(Map<String, String> properties) {
        Properties system = new Properties();
        system.putAll(properties);
        return MainClassFilter.mainClass(system);
    }
}
