package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.settings.Settings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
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
import org.junit.platform.commons.support.ReflectionSupport;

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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "token-file=/etc/\\unix",
                "node-id=gr\u00fcn",
                "backup-roots=/a #b",
                "mbeans=a:*, # first\\\n b:*"
            })
    void aMalformedLineDoesNotHideThePreset(String line) throws IOException {
        Path file = Files.writeString(directory.resolve("a"), line + "\npreset=kafka\n", ISO_8859_1);

        assertThat(accepted("config=" + file, Map.of())).containsExactly("kafka.Kafka");
        assertThatThrownBy(() -> Settings.fromFile(file, AgentSettings.NAMES))
                .isInstanceOf(UnusableFileException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void aWrongEncodingDoesNotHideThePreset(String encoding) throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "\uFEFFpreset=kafka\r\n", Charset.forName(encoding));

        assertThat(accepted("config=" + file, Map.of())).containsExactly("kafka.Kafka");
    }

    @Test
    void aFileAboveTheLimitIsLeftToTheStart() throws IOException {
        String largest = "preset=kafka\n#".concat("x".repeat(1 << 20)).substring(0, 1 << 20);
        Path file = Files.writeString(directory.resolve("a"), largest);
        assertThat(accepted("config=" + file, Map.of())).containsExactly("kafka.Kafka");

        Files.writeString(file, largest + "x");
        assertThat(accepted("config=" + file, Map.of())).hasSize(3);
        assertThatThrownBy(() -> Settings.fromFile(file, AgentSettings.NAMES))
                .isInstanceOf(UnusableFileException.class);
    }

    /** The library needs Java 17, and logs its warnings about the file. */
    @Test
    void itNeedsNoClassOfTheLibrary() throws Exception {
        Path file = Files.writeString(directory.resolve("a"), "preset=kafka\n");
        URL[] agent = {
            MainClassFilter.class.getProtectionDomain().getCodeSource().getLocation()
        };

        try (URLClassLoader alone = new URLClassLoader(agent, ClassLoader.getPlatformClassLoader())) {
            Object arguments =
                    ReflectionSupport.newInstance(alone.loadClass(Arguments.class.getName()), "config=" + file);
            Class<?> type = alone.loadClass(MainClassFilter.class.getName());
            Constructor<?> constructor = type.getDeclaredConstructor(arguments.getClass(), Map.class);
            constructor.setAccessible(true);
            Object filter = constructor.newInstance(arguments, Map.of());

            assertThat(ReflectionSupport.invokeMethod(
                            type.getDeclaredMethod("accepts", String.class), filter, "a.Tool"))
                    .isEqualTo(false);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\uFEFFmain-class = \"a.Wrapper\"  # ours\r\ntoken-file=C:\\users\\tokens\r\npreset=kafka\r\n",
                "# main-class=a.Tool\\\nmain-class: a.Wrapper # ours\n! main-class=a.Tool",
                "port=1\r\uFEFFmain-class 'a.\\\r    Wr\\u0061pper'\r"
            })
    void itReadsAFileAsTheLibraryDoes(String text) throws IOException {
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
