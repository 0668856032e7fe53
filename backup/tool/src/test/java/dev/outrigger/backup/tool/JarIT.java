package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.encryption.ParsedRecipients;
import dev.outrigger.testing.AgeKey;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ProjectFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the jar that the build has made, without a locale. */
@Tag("jar")
class JarIT extends ToolTestBase {

    private static final String JAR = System.getProperty("tool.jar");
    private static final String LICENSES = "META-INF/licenses/";

    /** By way of a shell, since this JVM may be unable to name such files too. */
    @Test
    @NeedsUnix("sh")
    void umlautsWorkWithoutALocaleAndNothingIsPrintedBesideTheResult() throws Exception {
        backups.small("b1");
        ProcessBuilder process = Run.java(home, "-jar", JAR);
        process.command().addAll(0, List.of("/bin/sh", "-ec", """
                u=$(printf '\\303\\274')
                mkdir "j$u"; mv backups "j$u/b $u"; cd "j$u"
                "$@" extract "b $u" b1 --to "$u" --table users --shard 0 --file a.txt --json
                mv "$u/a.txt" ..
                """, "sh"));

        assertThat(Run.of(process).succeeded().json().string("file")).isEqualTo(home + "/jü/ü/a.txt");
        assertThat(home.resolve("a.txt")).hasContent("users 0");
    }

    @Test
    void aProfileGivesRegionAndCredentialsAndWithoutThemTheErrorSaysWhatToSet() throws Exception {
        backups.small("b1");
        try (FakeBucket bucket = new FakeBucket(backups.directory)) {
            Files.writeString(Files.createDirectory(home.resolve(".aws")).resolve("config"), """
                    [profile rescue]
                    region = eu-north-1
                    aws_access_key_id = rescuer
                    aws_secret_access_key = not-a-secret
                    """);
            ProcessBuilder process = Run.java(home, "-jar", JAR, "verify", "s3://backups", "b1");
            process.environment().put("AWS_ENDPOINT_URL", bucket.endpoint());
            Run.of(process).failed(ExitCode.STORE, "AWS_ACCESS_KEY_ID", "AWS_PROFILE");

            process.environment().put("AWS_PROFILE", "rescue");
            assertThat(Run.of(process).succeeded().out()).contains("is intact");
            assertThat(bucket.authorizations)
                    .isNotEmpty()
                    .allMatch(header -> header.matches(".*=rescuer/\\d+/eu-north-1/.*"));
        }
    }

    @Test
    void theJarDecrypts() throws Exception {
        backups.recipients = ParsedRecipients.parse(AgeKey.FIRST.recipient()).usable();
        backups.small("b1");
        AgeKey.FIRST.writeTo(home.resolve("key"));

        Run.of(Run.java(home, "-jar", JAR, "extract", "backups", "b1", "--to", "out", "--identity-file", "key"))
                .succeeded();

        assertThat(home.resolve("out/users/0/a.txt")).hasContent("users 0");
    }

    @Test
    void theJarTellsItsVersion() throws Exception {
        assertThat(Run.of(Run.java(home, "-jar", JAR, "--version")).succeeded().out())
                .isEqualToIgnoringNewLines("outrigger-backup-tool " + ProjectFiles.version());
    }

    @Test
    void theJarKeepsTheNoticesAndServicesOfItsLibraries() throws IOException {
        try (JarFile jar = new JarFile(JAR)) {
            assertThat(text(jar, "licenses/jackson-core/NOTICE")).contains("Jackson");
            assertThat(text(jar, "licenses/httpclient5/NOTICE")).contains("HttpClient");
            assertThat(text(jar, "licenses/commons-compress/NOTICE.txt")).contains("Commons Compress");
            assertThat(text(jar, "licenses/s3/NOTICE.txt")).contains("AWS SDK");
            assertThat(text(jar, "licenses/slf4j-api/LICENSE.txt")).contains("QOS.ch");
            assertThat(text(jar, "services/software.amazon.awssdk.http.SdkHttpService"))
                    .contains("apache5");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "zstd-jni, Luben Karavelov, Redistributions in binary form",
        "zstandard, Meta Platforms, Neither the name of Facebook",
        "progressbar, Tongfei Chen, Permission is hereby granted"
    })
    void aLibraryWithoutALicenceInItsJarGetsTheTextWithItsCopyright(String library, String holder, String terms)
            throws IOException {
        try (JarFile jar = new JarFile(JAR)) {
            assertThat(text(jar, "licenses/" + library + "-LICENSE.txt"))
                    .contains(holder, terms)
                    .doesNotContain("${");
        }
    }

    @Test
    void eachBundledLibraryHasALicence() throws IOException {
        try (JarFile jar = new JarFile(JAR)) {
            List<String> entries = jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.startsWith(LICENSES) && !name.equals(LICENSES))
                    .map(name -> name.substring(LICENSES.length()))
                    .toList();
            // The build makes a directory for each library. The jar lacks those that have stayed empty.
            List<String> libraries = Stream.of(Path.of(JAR)
                            .resolveSibling("classes/" + LICENSES)
                            .toFile()
                            .listFiles(File::isDirectory))
                    .map(File::getName)
                    .toList();

            assertThat(libraries).contains("zstd-jni", "progressbar", "jackson-core");
            assertThat(libraries)
                    .filteredOn(library -> entries.stream().noneMatch(entry -> isLicenceOf(library, entry)))
                    .as("libraries without a licence (add them to src/build/licenses.xml); MIT-0 asks for none")
                    .containsExactly("reactive-streams");
        }
    }

    private static boolean isLicenceOf(String library, String entry) {
        return entry.startsWith(library + "/LICENSE") || library.startsWith(entry.replace("-LICENSE.txt", ""));
    }

    private static String text(JarFile jar, String name) throws IOException {
        return new String(jar.getInputStream(jar.getEntry("META-INF/" + name)).readAllBytes(), UTF_8);
    }
}
