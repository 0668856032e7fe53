package dev.outrigger.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.ops.UnsupportedLibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

class LibraryTest {

    private static final String UNKNOWN = "slf4j-api: unknown version (needs 1.7.26 or newer)";
    private static final Map<String, String> OLD_POM =
            Map.of("META-INF/maven/org.slf4j/slf4j-api/pom.properties", "version=1.5");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "4.1.86.Final, 4.1.86, false",
        "4.1.85.Final, 4.1.86, true",
        "4.2.0.Final, 4.1.86, false",
        "4.1, 4.1.86, true",
        "10.0, 9.9, false",
        "1.5.5-11, 1.5.5-11, false",
        "1.5.5-9, 1.5.5-11, true",
        "unreadable, 1.0, true"
    })
    void versionsAreComparedByTheirNumbers(String found, String needed, boolean tooOld) {
        assertThat(new Library("x", Optional.of(found), needed).isTooOld()).isEqualTo(tooOld);
    }

    @Test
    void whatIsTooOldIsNamedWithWhatIsNeeded() {
        List<Library> libraries = List.of(
                new Library("netty", Optional.of("4.0.1"), "4.1.86"),
                new Library("fine", Optional.of("2.0"), "1.0"),
                new Library("jackson-core", Optional.of("2.9.0"), "2.13"));
        assertThatThrownBy(() -> Library.requireAll(libraries))
                .isInstanceOf(UnsupportedLibraryException.class)
                .hasMessage("The class path has version 4.0.1 of netty. Update it to 4.1.86 or newer. The class"
                        + " path has version 2.9.0 of jackson-core. Update it to 2.13 or newer.");
    }

    @Test
    void aJarThatDoesNotSayItsVersionIsTrusted() {
        assertThatCode(() -> Library.requireAll(List.of(new Library("shaded", Optional.empty(), "1.0"))))
                .doesNotThrowAnyException();
    }

    @Test
    void theVersionIsThatOfTheJar() {
        assertThat(Library.of(
                                "com.fasterxml.jackson.core:jackson-core",
                                "com.fasterxml.jackson.core.JsonFactory",
                                "2.13")
                        .toString())
                .matches("jackson-core: 2\\.\\d+\\.\\d+ \\(needs 2\\.13 or newer\\)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.jar", "slf4j-api-demo.jar"})
    void aNodeInOneJarWithALibraryMayHaveAnyVersion(String name) throws Exception {
        assertThat(slf4jIn(jar(name, "node", Map.of(), Logger.class))).isEqualTo(UNKNOWN);
    }

    @Test
    void theManifestOfALibraryHasItsVersion() throws Exception {
        assertThat(slf4jIn(jar("slf4j-api.jar", "slf4j-api", Map.of(), Logger.class)))
                .isEqualTo("slf4j-api: 1.0 (needs 1.7.26 or newer)");
    }

    @Test
    void theFileOfMavenCountsMoreThanTheManifest() throws Exception {
        assertThat(slf4jIn(jar("org.slf4j-slf4j-api-1.5.jar", "other", OLD_POM, Logger.class)))
                .isEqualTo("slf4j-api: 1.5 (needs 1.7.26 or newer)");
    }

    /** Many clients of databases have relocated libraries in their jars, with the files of Maven in the old place. */
    @Test
    void theFileOfMavenOfARelocatedCopyDoesNotCount() throws Exception {
        URL client = jar("client.jar", "client", OLD_POM);
        assertThat(slf4jIn(client, jar("slf4j-api.jar", "other", Map.of(), Logger.class)))
                .isEqualTo(UNKNOWN);
        assertThat(slf4jIn(jar("node.jar", "node", OLD_POM, Logger.class))).isEqualTo(UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"netty-all-1.0.jar, Netty/All-in-One, 1.0", "netty-all-demo.jar, node, unknown version"})
    void theJarWithAllOfNettyIsNettysOwn(String name, String title, String version) throws Exception {
        assertThat(libraryIn("io.netty:netty-transport", "4.1.86", jar(name, title, Map.of(), Logger.class)))
                .isEqualTo("netty-transport: " + version + " (needs 4.1.86 or newer)");
    }

    /** Creates a jar of version 1.0 with these files and classes. */
    private URL jar(String name, String title, Map<String, String> files, Class<?>... types) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_TITLE, title);
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, "1.0");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(directory.resolve(name)), manifest)) {
            for (var file : files.entrySet()) {
                jar.putNextEntry(new JarEntry(file.getKey()));
                jar.write(file.getValue().getBytes(UTF_8));
            }
            for (Class<?> type : types) {
                String file = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(file));
                try (InputStream content = type.getResourceAsStream("/" + file)) {
                    content.transferTo(jar);
                }
            }
        }
        return directory.resolve(name).toUri().toURL();
    }

    /** Returns what a process with core and these jars says of SLF4J. */
    private static String slf4jIn(URL... jars) throws Exception {
        return libraryIn("org.slf4j:slf4j-api", "1.7.26", jars);
    }

    /** {@link Logger} stands for the class of the library. */
    private static String libraryIn(String artifact, String needed, URL... jars) throws Exception {
        URL[] classPath = Arrays.copyOf(jars, jars.length + 1);
        classPath[jars.length] =
                Library.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            return loader.loadClass(Library.class.getName())
                    .getMethod("of", String.class, String.class, String.class)
                    .invoke(null, artifact, Logger.class.getName(), needed)
                    .toString();
        }
    }

    /** So it is with simpleclient and the AWS SDK. */
    @Test
    void theVersionIsThatOfMavenIfTheManifestHasNone() {
        assertThat(Library.ofArtifact(
                                "io.prometheus:simpleclient", "for metrics", "io.prometheus.client.Collector", "0.12")
                        .toString())
                .matches("io.prometheus:simpleclient, for metrics: 0\\.\\d+\\.\\d+ \\(needs 0\\.12 or newer\\)");
    }

    @Test
    void aLibraryThatIsMissingIsNamed() {
        assertThatThrownBy(() -> Library.requireAll(
                        List.of(Library.of("com.github.luben:zstd-jni", "com.github.luben.None", "1.5.5-11"))))
                .hasMessage("The class path lacks zstd-jni. Add version 1.5.5-11 or newer to the application.");
    }
}
