package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.outrigger.backup.OwnBucketCheck;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.testing.ProjectFiles;
import dev.outrigger.testing.S3Proxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;

/** Runs {@link OwnBucketCheck} with the options of the manual's command, in buckets of SeaweedFS that have other people's objects. */
@Tag("slow")
@Tag("soak")
class OwnBucketCommandTest {

    private static final AtomicReference<SeaweedFs> SERVER = new AtomicReference<>();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        SERVER.set(new SeaweedFs(directory));
        for (String bucket : List.of("plain", "versions")) {
            for (String key : List.of("theirs", "kv/theirs", "kv/theirs", "kv/outrigger-test-other/a", "kv/deleted")) {
                client().putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString(key));
            }
            client().deleteObject(delete -> delete.bucket(bucket).key("kv/deleted"));
            client().createMultipartUpload(create -> create.bucket(bucket).key("kv/uploading"));
        }
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(SERVER.get()).ifPresent(SeaweedFs::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "versions"})
    void theTestsPassAndLeaveTheBucketAsItWas(String bucket) throws IOException {
        List<String> before = contents(bucket);

        TestExecutionSummary summary = run(options(bucket));

        assertThat(failures(summary)).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isGreaterThan(30);
        assertThat(contents(bucket)).isNotEmpty().isEqualTo(before);
    }

    @Test
    void aFailedTestLeavesNoVersionAndNoUpload() throws IOException {
        List<String> before = contents("versions");
        Map<String, String> options = options("versions");
        options.put("failing", "true");

        assertThat(failures(run(selectMethod(Failing.class, "failsAmidItsWrites"), options)))
                .contains("on purpose");
        assertThat(contents("versions")).isEqualTo(before);
    }

    @Test
    void aMissingBucketIsNotCreated() throws IOException {
        assertThat(failures(run(options("misspelt")))).contains("NoSuchBucket");
        assertThat(SERVER.get().buckets()).doesNotContain("misspelt");
    }

    @Test
    void nothingIsWrittenWhereItWouldBeLocked() throws IOException {
        assertThat(failures(run(options("locked")))).contains("without a default retention");
        assertThat(contents("locked")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bucket.location", "bucket.endpoint"})
    void nothingRunsWithoutALocationAndAnEndpoint(String missing) throws IOException {
        Map<String, String> options = options("plain");
        options.remove(missing);

        assertThat(run(options).getTestsStartedCount()).isZero();
    }

    private static Map<String, String> options(String bucket) throws IOException {
        String command = Files.readString(ProjectFiles.file("docs/design/development.md"))
                .replace("\\\n", "")
                .lines()
                .filter(line -> line.startsWith("    mvn ") && line.contains("OwnBucketCheck"))
                .findFirst()
                .orElseThrow();
        Map<String, String> options = Pattern.compile("-D(\\S+)=(\\S+)")
                .matcher(command)
                .results()
                .collect(Collectors.toMap(option -> option.group(1), option -> option.group(2)));
        assertThat(options).containsKeys("test", "bucket.location", "bucket.endpoint");
        options.put("bucket.location", "s3://" + bucket + "/kv");
        options.put(
                "bucket.endpoint",
                SERVER.get().settings().build().endpoint().orElseThrow().toString());
        options.put("aws.accessKeyId", S3Proxy.ACCESS_KEY);
        options.put("aws.secretAccessKey", S3Proxy.SECRET_KEY);
        return options;
    }

    private static TestExecutionSummary run(Map<String, String> options) {
        return run(selectClass("dev.outrigger.backup." + options.get("test")), options);
    }

    private static TestExecutionSummary run(DiscoverySelector tests, Map<String, String> options) {
        Properties before = (Properties) System.getProperties().clone();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        try {
            System.getProperties().keySet().removeIf(name -> name.toString().startsWith("bucket."));
            options.forEach(System::setProperty);
            System.setProperty("http.nonProxyHosts", "127.0.0.1|localhost");
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(tests)
                                    .build(),
                            listener);
        } finally {
            System.setProperties(before);
        }
        return listener.getSummary();
    }

    private static String failures(TestExecutionSummary summary) {
        return summary.getFailures().stream()
                .map(failure -> failure.getTestIdentifier().getDisplayName() + ": " + failure.getException())
                .collect(Collectors.joining("\n"));
    }

    private static List<String> contents(String bucket) {
        List<String> all = new ArrayList<>();
        ListObjectVersionsResponse page = client().listObjectVersions(list -> list.bucket(bucket));
        page.versions().forEach(version -> all.add(version.key() + " " + version.versionId() + " " + version.eTag()));
        page.deleteMarkers().forEach(marker -> all.add(marker.key() + " " + marker.versionId()));
        client().listObjectsV2(list -> list.bucket(bucket)).contents().forEach(object -> all.add(object.key()));
        client().listMultipartUploads(list -> list.bucket(bucket))
                .uploads()
                .forEach(upload -> all.add(upload.key() + " " + upload.uploadId()));
        return all;
    }

    private static S3Client client() {
        return SERVER.get().connection.client();
    }

    @EnabledIfSystemProperty(named = "failing", matches = "true")
    static class Failing extends OwnBucketCheck {

        @Test
        void failsAmidItsWrites() throws IOException {
            ObjectName name = new ObjectName("a");
            store().replace(name, content(1));
            store().delete(name);
            store().pieces().replace(name, content(2));
            store().create(name, MAX_BYTES).write(content(9 << 20));
            assertThat(store().unfinished()).containsExactly(name);
            throw new IOException("on purpose");
        }
    }
}
