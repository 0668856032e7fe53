package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.s3.SeaweedFs;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.S3Credentials;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.S3Proxy;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node at a real SeaweedFS. */
@Tag("slow")
@Tag("soak")
class SeaweedFsBackupsTest {

    private static final AtomicReference<SeaweedFs> SERVER = new AtomicReference<>();

    @TempDir
    Path directory;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        SERVER.set(new SeaweedFs(data));
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(SERVER.get()).ifPresent(SeaweedFs::close);
    }

    private NodeAtRealStore node(String root, S3Settings.Builder settings) throws IOException {
        return new NodeAtRealStore(directory, root, builder -> builder.s3(settings.build()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "versions"})
    void aBackupIsRestoredVerifiedAndDeleted(String bucket) throws Exception {
        try (NodeAtRealStore at = node("s3://" + bucket + "/kv", SERVER.get().settings())) {
            assertThat(at.check().status()).isEqualTo(HealthStatus.HEALTHY);
            at.addLargeTable();
            Map<String, Integer> before = at.data();
            assertThat(at.backUp("b1")).startsWith("200");
            at.node.tables.put("users", Map.of("0/data/c", "changed"));
            assertThat(at.restore("b1", "")).startsWith("202");
            assertThat(at.data()).hasSize(4).isEqualTo(before);
            assertThat(at.run(Method.POST, "/backups/b1/verify").string("status"))
                    .isEqualTo("fine");

            JsonObject deleted = at.run(Method.DELETE, "/backups/b1?last=true");
            assertThat(deleted.longValue(bucket.equals("plain") ? "bytes" : "noncurrent_bytes"))
                    .isGreaterThan(9 << 20);
            assertThat(deleted.longValue("bytes") == 0).isEqualTo(bucket.equals("versions"));
            assertThat(at.run(Method.POST, "/gc").longValue("orphans")).isZero();
        }
    }

    @Test
    void theRecordsOfRetentionWorkUnderObjectLock() throws Exception {
        String root = "s3://locked/retention";
        AtomicReference<Settings> settings = new AtomicReference<>(ConfiguredNode.settings("keep-yearly=3"));
        try (NodeAtRealStore at = new NodeAtRealStore(
                directory,
                root,
                builder -> builder.s3(SERVER.get().settings().build())
                        .policy(BackupPolicy.at(root).keepLast(1))
                        .settings(settings.get()))) {
            Operator operator = new Operator(at.node, root);
            operator.backUp("oldest", "real"); // By the clock of the store, the oldest stays in any case.
            at.node.close();
            TestFiles.remove(directory.resolve("ops"));
            settings.set(ConfiguredNode.settings("keep-yearly=2"));
            at.node.start();
            operator.backUp("empty");
            at.restore("real", "");
            at.node.clock.advance(Duration.ofDays(365));
            operator.backUp("next");

            settings.set(ConfiguredNode.settings());
            at.node.restart();
            operator.run("/gc");
            assertThat(operator.listed("retention").get("real"))
                    .contains("backup-keep-yearly=3 (2026)", "may be empty");

            assertThat(at.node.delete("/replacement")).startsWith("204");
            operator.run("/gc");
            assertThat(operator.listed("status")).containsOnlyKeys("oldest", "empty", "next");
            assertThat(operator.listed("retention").values()).noneMatch(text -> text.contains("may be empty"));

            assertThat(operator.acknowledge("stricter-rule")).hasSize(1);
            assertThat(operator.listed("status")).containsOnlyKeys("next");
        }
    }

    /** SeaweedFS would create the bucket for the first write. */
    @Test
    void aMissingBucketIsNamedAndNotCreated() throws Exception {
        try (NodeAtRealStore at = node("s3://misspelt/kv", SERVER.get().settings())) {
            assertThat(at.check().message().orElseThrow()).contains("404 NoSuchBucket");
            assertThat(SERVER.get().buckets()).doesNotContain("misspelt");
        }
    }

    @Test
    void aWrongSecretIsNamed() throws Exception {
        S3Credentials wrong = S3Credentials.of(S3Proxy.ACCESS_KEY, "wrong");
        try (NodeAtRealStore at = node("s3://plain/kv", SERVER.get().settings().credentials(() -> wrong))) {
            assertThat(at.check().message().orElseThrow()).contains("403 SignatureDoesNotMatch");
        }
    }
}
