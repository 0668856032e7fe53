package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.file.DirectoryStore;
import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.ops.UnsupportedLibraryException;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Jdk;
import dev.outrigger.testing.Running;
import dev.outrigger.testing.StressRun;
import dev.outrigger.testing.Timeouts;
import dev.outrigger.testing.TmpfsMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes in processes of their own, with real variables, properties, languages and limits. */
@Tag("slow")
class ProcessEnvironmentTest {

    private static final String PASSWORD = "password";

    @TempDir
    Path directory;

    /** Runs in the process: prints the check of locations, the answer to a backup, and all threads that the node has left. */
    public static void main(String[] arguments) throws Exception {
        Awaitility.setDefaultTimeout(Timeouts.WAIT);
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (NodeAtRealStore at = new NodeAtRealStore(
                Files.createTempDirectory(Path.of(arguments[0]), "node"),
                arguments[1],
                builder -> builder.settings(Settings.fromEnvironment(System.getenv())))) {
            StressRun.print("check: " + at.check().message().orElse("healthy"));
            StressRun.print("backup: " + at.backUp("b1"));
        } catch (UnsupportedLibraryException e) {
            StressRun.print("open: " + e.getMessage());
        }
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread) && !thread.getName().matches("(outrigger|awaitility)-.*"))
                .forEach(thread -> StressRun.print("foreign thread: " + thread.getName()));
    }

    /** Starts a process that has only these variables, and cannot reach the metadata of a machine. */
    private String run(Class<?> program, List<String> variables, List<String> options, String root) {
        List<String> command = new ArrayList<>(List.of("env", "-i", "AWS_EC2_METADATA_DISABLED=true"));
        command.addAll(variables);
        command.addAll(ChildJvm.of(program, directory, root)
                .options("-XX:-UsePerfData", "-Duser.home=" + directory)
                .options(options)
                .command());
        return Running.toEnd(command, "").output();
    }

    private String node(List<String> variables, List<String> options, String root) {
        return run(ProcessEnvironmentTest.class, variables, options, root);
    }

    /** Nothing listens on port 1, so only the proxy leads to the bucket and to STS. */
    @Test
    void aPodWithAServiceAccountBacksUpThroughAProxy() throws Exception {
        Path keystore = directory.resolve("keystore.p12");
        Path token = Files.writeString(directory.resolve("token"), FakeS3.WEB_TOKEN);
        try (FakeS3 s3 = new FakeS3(serverWithTls(keystore));
                TunnelProxy proxy = new TunnelProxy(s3.port(), "me:p@ss")) {
            s3.region = "eu-west-3";
            List<String> pod = List.of(
                    "HTTPS_PROXY=http://me:p%40ss@127.0.0.1:" + proxy.port(),
                    "OUTRIGGER_S3_ENDPOINT=https://127.0.0.1:1",
                    "AWS_ENDPOINT_URL_STS=https://127.0.0.1:1",
                    "AWS_REGION=eu-west-3",
                    "AWS_ROLE_ARN=arn:aws:iam::111122223333:role/backups",
                    "AWS_WEB_IDENTITY_TOKEN_FILE=" + token);
            List<String> trust =
                    List.of("-Djavax.net.ssl.trustStore=" + keystore, "-Djavax.net.ssl.trustStorePassword=" + PASSWORD);

            assertThat(node(pod, trust, "s3://backups/kv"))
                    .contains("check: healthy", "backup: 200")
                    .doesNotContain("foreign thread");
            assertThat(s3.calls.get(0).query()).containsEntry("RoleArn", "arn:aws:iam::111122223333:role/backups");
            assertThat(s3.calls.subList(1, s3.calls.size()))
                    .allMatch(call -> call.header("x-amz-security-token").equals(Optional.of("session")));

            Files.writeString(token, "of another cluster");
            assertThat(node(pod, trust, "s3://backups/kv"))
                    .contains("answered AssumeRoleWithWebIdentity", "400 InvalidIdentityToken");

            List<String> keys = List.of(pod.get(1), "AWS_ACCESS_KEY_ID=known", "AWS_SECRET_ACCESS_KEY=secret");
            List<String> properties =
                    List.of("-Dhttps.proxyHost=127.0.0.1", "-Dhttps.proxyPort=" + proxy.port(), "-Dhttps.proxyUser=me");
            assertThat(node(keys, with(properties, "-Dhttps.proxyPassword=p@ss"), "s3://backups/kv"))
                    .contains("backup: 502", "the certificate of the server is not accepted");
            List<String> withoutPassword = with(with(properties, "-Dhttps.proxyPassword=p@ss"), trust.get(0));
            assertThat(node(keys, withoutPassword, "s3://backups/kv"))
                    .contains("Set javax.net.ssl.trustStorePassword")
                    .doesNotContain("scheme and port");
            assertThat(node(keys, with(properties, "-Dhttps.proxyPassword=wrong"), "s3://backups/kv"))
                    .contains("backup: 502", "with 407: it needs a user and password");
        }
    }

    private static List<String> with(List<String> list, String more) {
        return Stream.concat(list.stream(), Stream.of(more)).toList();
    }

    private static HttpsServer serverWithTls(Path keystore) throws Exception {
        Jdk.generateKeyPair(keystore, PASSWORD, "-keyalg EC -dname CN=store -ext san=ip:127.0.0.1");
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(keystore.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return server;
    }

    @Test
    void aNodeBacksUpToTheEndpointOfTheSdkAndNamesAHostThatIsUnknown() throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost store.test\n");
        List<String> names = List.of("-Djdk.net.hosts.file=" + hosts);
        List<String> keys = List.of("AWS_ACCESS_KEY_ID=known", "AWS_SECRET_ACCESS_KEY=secret");
        try (FakeS3 s3 = new FakeS3()) {
            assertThat(node(with(keys, "AWS_ENDPOINT_URL=http://store.test:" + s3.port()), names, "s3://backups/kv"))
                    .contains("check: healthy", "backup: 200")
                    .doesNotContain("foreign thread");
        }
        assertThat(node(with(keys, "AWS_ENDPOINT_URL=http://typo.test:1"), names, "s3://backups/kv"))
                .containsPattern("backup: 503.*Cannot connect to http://typo.test:1 .*the host name is unknown");
    }

    @Test
    void missingCredentialsHaveAMessageOfTheirOwn() {
        assertThat(node(List.of("OUTRIGGER_S3_ENDPOINT=http://127.0.0.1:1"), List.of(), "s3://backups/kv"))
                .contains("backup: 503", "There are no credentials for s3://backups/kv. Set AWS_ACCESS_KEY_ID");
    }

    @Test
    void aNativeLibraryThatCannotBeLoadedIsAnErrorOfOpen() {
        assertThat(node(List.of(), List.of("-DZstdNativePath=" + directory.resolve("none.so")), directory.toString()))
                .contains("open: Cannot load the native library of com.github.luben:zstd-jni");
    }

    /** The C library translates its messages if its translations are installed, and Java passes them on. */
    @Test
    void aReadOnlyDirectoryIsRefusedInAnyLanguage() throws Exception {
        Path root = Files.createDirectory(directory.resolve("backups"));
        try (TmpfsMount disk = TmpfsMount.mount(root, "ro")) {
            assumeTrue(disk.isMounted(), "this process may not mount");
            String output = node(List.of("LC_ALL=C.UTF-8", "LANGUAGE=de"), List.of(), root.toString());

            assertThat(output)
                    .contains("check: No backup can be written", "the file system is read-only", "backup: 502");
            assumeFalse(output.contains("Read-only file system"), "the C library has no translations");
        }
    }

    /** Runs in the process: prints how a write fails. */
    static final class Write {

        public static void main(String[] arguments) throws IOException {
            FileLocation location = (FileLocation) Location.parse(arguments[1]);
            try {
                new DirectoryStore(location, AllowedLocations.of(List.of(location)))
                        .putIfAbsent(new ObjectName("a"), new byte[1 << 20]);
            } catch (StoreException e) {
                StressRun.print(e.getClass().getSimpleName());
            }
        }
    }

    /** Like a quota, a limit for the size of files allows an empty file, but no content, and has its own error. */
    @Test
    void aDirectoryThatTakesFilesButNoDataIsFull() {
        assertThat(run(Write.class, List.of("/usr/bin/prlimit", "--fsize=4096"), List.of(), directory.toString()))
                .contains("StoreFullException");
    }
}
