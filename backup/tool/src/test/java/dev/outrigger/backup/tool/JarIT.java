package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.encryption.Recipients;
import dev.outrigger.testing.AgeKey;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the jar that the build has made, without a locale. */
@Tag("jar")
class JarIT extends ToolTestBase {

    private static final String JAR = System.getProperty("tool.jar");

    /** By way of a shell, since this JVM may be unable to name such files too. */
    @Test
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
        backups.recipients = Recipients.parse(AgeKey.FIRST.recipient());
        backups.small("b1");
        AgeKey.FIRST.writeTo(home.resolve("key"));

        Run.of(Run.java(home, "-jar", JAR, "extract", "backups", "b1", "--to", "out", "--identity-file", "key"))
                .succeeded();

        assertThat(home.resolve("out/users/0/a.txt")).hasContent("users 0");
    }

    @Test
    void theJarKeepsTheNoticesAndServicesOfItsLibraries() throws IOException {
        try (JarFile jar = new JarFile(JAR)) {
            assertThat(text(jar, "NOTICE")).contains("Jackson", "HttpClient");
            assertThat(text(jar, "NOTICE.txt")).contains("Commons Compress", "AWS SDK");
            assertThat(text(jar, "LICENSE.txt")).contains("Apache License", "QOS.ch");
            assertThat(text(jar, "THIRD-PARTY.txt")).contains("zstd-jni", "jagged");
            assertThat(text(jar, "services/software.amazon.awssdk.http.SdkHttpService"))
                    .contains("apache5");
        }
    }

    private static String text(JarFile jar, String name) throws IOException {
        return new String(jar.getInputStream(jar.getEntry("META-INF/" + name)).readAllBytes(), UTF_8);
    }
}
