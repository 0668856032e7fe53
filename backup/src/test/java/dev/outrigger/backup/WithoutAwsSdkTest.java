package dev.outrigger.backup;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Method;
import dev.outrigger.ops.UnsupportedLibraryException;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host that backs up to directories may exclude the AWS SDK, and one that does not encrypt needs no jagged. */
class WithoutAwsSdkTest {

    @TempDir
    Path directory;

    @Test
    void directoriesNeedNoAwsSdk() throws Exception {
        Path backups = Files.createDirectory(directory.resolve("backups"));
        assertThat(backUpInSuchAHost(fileUrl(backups))).isEqualTo("completed");
    }

    @Test
    void aBucketNamesTheMissingLibraries() throws Exception {
        assertThat(backUpInSuchAHost("s3://bucket/backups"))
                .isEqualTo("The class path lacks software.amazon.awssdk:s3, for locations s3://. Add version"
                        + " 2.41 or newer to the application. The class path lacks"
                        + " software.amazon.awssdk:apache5-client, for locations s3://. Add version 2.41 or"
                        + " newer to the application.");
    }

    @Test
    void recipientsNameTheMissingLibrary() throws Exception {
        assertThat(backUpInSuchAHost(fileUrl(Files.createDirectory(directory.resolve("encrypted")))))
                .isEqualTo("The class path lacks com.exceptionfactory.jagged:jagged-x25519, for encrypted"
                        + " backups. Add version 1.0.0 or newer to the application.");
    }

    private String backUpInSuchAHost(String location) throws Exception {
        try (URLClassLoader host = new URLClassLoader(classPathWithoutAwsSdk(), ClassLoader.getPlatformClassLoader())) {
            Class<?> backup = host.loadClass(Backup.class.getName());
            @SuppressWarnings("unchecked") // loaded by another class loader, whose String is ours
            UnaryOperator<String> backUp =
                    (UnaryOperator<String>) backup.getConstructor(Path.class).newInstance(directory);
            return backUp.apply(location);
        }
    }

    private static URL[] classPathWithoutAwsSdk() throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("awssdk") && !entry.contains("jagged")) {
                urls.add(Path.of(entry).toUri().toURL());
            }
        }
        return urls.toArray(URL[]::new);
    }

    /** Runs in the host: backs up to a location, and returns the state of the job or what is wrong with the class path. */
    public static final class Backup implements UnaryOperator<String> {

        private final Path directory;

        public Backup(Path directory) {
            this.directory = directory;
        }

        @Override
        public String apply(String location) {
            try {
                TestTables tables = new TestTables(directory.resolve("data"));
                tables.put("orders", Map.of("0/data/a", "alpha"));
                Path state = directory.resolve("ops");
                BackupsBuilder builder = Backups.builder("node-1", "kv-node", "1.0", tables, tables, state)
                        .root(location);
                if (location.endsWith("/encrypted")) {
                    builder.signingKey(new byte[16]).encryptTo("age1" + "q".repeat(58));
                }
                try (Backups backups = builder.open()) {
                    TestSidecar sidecar = new TestSidecar();
                    backups.install(sidecar);
                    sidecar.start();
                    String job = TestNode.jobIdOf(request(
                            sidecar,
                            Method.POST,
                            "backup",
                            "{\"backup_id\":\"b-1\",\"location\":\"" + location + "\"}"));
                    Awaitility.await().until(() -> !state(sidecar, job).matches("queued|running"));
                    String end = state(sidecar, job);
                    sidecar.close();
                    return end;
                }
            } catch (UnsupportedLibraryException e) {
                return e.getMessage();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        private static String state(TestSidecar sidecar, String job) {
            return TestNode.json(request(sidecar, Method.GET, "jobs/" + job, ""))
                    .string("state");
        }

        private static String request(TestSidecar sidecar, Method method, String path, String body) {
            return TestNode.awaitResponse(sidecar.send(TestRequest.of(method, "/api/v1/" + path, body)));
        }
    }
}
