package dev.outrigger.example.kv;

import static dev.outrigger.testing.RecoveryDrill.content;
import static dev.outrigger.testing.RecoveryDrill.fill;
import static dev.outrigger.testing.Systems.fileUrl;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.Jdk;
import dev.outrigger.testing.PageCommands;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.ProjectFiles;
import dev.outrigger.testing.RecoveryDrill;
import dev.outrigger.testing.Running;
import dev.outrigger.testing.S3Proxy;
import dev.outrigger.testing.SeaweedFsServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Follows the guide to Object Lock at a real SeaweedFS: sets up the bucket, overwrites and deletes its signed and encrypted backups with the key of
 * the node, and gets the data back.
 */
@Tag("slow")
class ObjectLockDrillTest {

    private static final String GUIDE = "docs/operations/object-lock.md";
    private static final String SET_UP = "Lock backups against deletion";
    private static final String BUCKET = "backups";
    private static final String LOCATION = "s3://backups/kv";
    private static final String NEW_LOCATION = "s3://backups-2/kv";
    private static final String NODE = "node";
    private static final String NEW_NODE = "new-node";
    private static final int LARGE_KEYS = 20;
    private static final Duration RETENTION = Duration.ofDays(30);

    @TempDir
    Path directory;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private SeaweedFsServer store;
    private S3Client administrator;
    private PageCommands guide;

    @BeforeEach
    void prepareStoreAndShell() throws IOException {
        List.of("aws", "rclone", "age-keygen", "curl", "redis-cli").forEach(Programs::path);
        String policy = jsonBlock(GUIDE, 1).replace("\"Statement\": [", "\"Statement\": [" + jsonBlock(GUIDE, 2) + ",");
        store = SeaweedFsServer.start(
                Files.createDirectory(directory.resolve("store")),
                Map.of(NODE, policy, NEW_NODE, policy.replace(":::backups", ":::backups-2")));
        opened.add(store);
        administrator = client(S3Proxy.ACCESS_KEY);
        RecoveryDrill.installTool(directory);
        Files.writeString(directory.resolve("lifecycle.json"), jsonBlock("docs/guides/s3.md", 2));

        guide = PageCommands.of(GUIDE, directory);
        guide.set("PATH", Jdk.firstInPath());
        guide.set("AWS_EC2_METADATA_DISABLED", true);
        guide.set("AWS_CONFIG_FILE", directory.resolve("no-profiles"));
        guide.set("AWS_SHARED_CREDENTIALS_FILE", directory.resolve("no-profiles"));
        guide.set("AWS_DEFAULT_REGION", "us-east-1");
        guide.set("AWS_ACCESS_KEY_ID", S3Proxy.ACCESS_KEY);
        guide.set("AWS_SECRET_ACCESS_KEY", S3Proxy.SECRET_KEY);
        guide.set("RCLONE_CONFIG", directory.resolve("no-remotes"));
        guide.set("RCLONE_S3_PROVIDER", "Other");
        guide.set("RCLONE_S3_ENDPOINT", store.endpoint());
        guide.define("unset AWS_CA_BUNDLE"); // rclone 1.60 fails with it, and the store has no TLS.
        // Older versions of aws ignore AWS_ENDPOINT_URL, and would ask Amazon.
        guide.define("aws() { command aws --endpoint-url " + store.endpoint() + " \"$@\"; }");
        await().ignoreExceptions()
                .until(() -> administrator.listBuckets().buckets().isEmpty());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void theGuideBringsBackAllKeysAfterTheKeyOfTheNodeHasDeletedEverything() throws IOException {
        guide.follow(SET_UP);
        List<String> oldKeys = newKeys("old");
        Map<String, String> data;
        try (NodeProcess node = start("lost", LOCATION, NODE, oldKeys)) {
            data = backUpAndDelete(node);
            guide.follow("Until when a backup is locked");
            guide.set("BEFORE", nextSecond());
            nextSecond();
            overwriteAndDeleteAll(client(NODE));
            assertThat(backups(node, LOCATION)).isEmpty();
        }
        guide.run("rm -r lost");
        revokeKey();

        guide.follow("Copy the past");
        guide.follow("Verify the copy");
        String copy = fileUrl(directory.resolve("recovered"));
        List<String> withIdentity = new ArrayList<>(oldKeys);
        withIdentity.add("--backup-identity-file=" + directory.resolve("old/key.txt"));
        try (NodeProcess node = start("replacement", copy, NEW_NODE, withIdentity)) {
            assertThat(content(node.respPort())).isEmpty();
            guide.follow("Restore it");
            assertThat(content(node.respPort()))
                    .hasSize(RecoveryDrill.KEYS + LARGE_KEYS)
                    .isEqualTo(data);
            assertThat(backups(node, copy))
                    .singleElement()
                    .satisfies(backup ->
                            assertThat(backup.optionalString("locked_until")).isEmpty());
        }

        guide.set("BUCKET", "backups-2");
        guide.follow(SET_UP);
        try (NodeProcess node = start("replacement", NEW_LOCATION, NEW_NODE, newKeys("new"))) {
            Instant begin = Instant.now();
            guide.follow("Continue at a new location");
            assertLocked(node, NEW_LOCATION, begin);
            assertThat(content(node.respPort())).isEqualTo(data);
        }
        assertThat(guide.remaining()).isEmpty();
    }

    /** Leaves the backup {@code tuesday} and the tombstone of another one. Returns the data. */
    private Map<String, String> backUpAndDelete(NodeProcess node) {
        fill(node.respPort(), "key-", "monday");
        backUp(node, "monday");
        fill(node.respPort(), "key-", "tuesday");
        fillOneShard(node);
        Instant begin = Instant.now();
        backUp(node, "tuesday");

        JsonObject deleted = resultOf(
                node, node.delete("/api/v1/backups/monday?location=" + LOCATION).body());
        assertThat(deleted.longValue("bytes")).isZero();
        assertThat(deleted.longValue("noncurrent_bytes")).isPositive();
        JsonObject collected = resultOf(
                node,
                node.post("/api/v1/gc", "{\"location\":\"" + LOCATION + "\"}").body());
        assertThat(collected.longValue("orphans")).isZero();
        assertLocked(node, LOCATION, begin);
        return content(node.respPort());
    }

    /** Adds so much noise to one shard that its archive is uploaded in parts. */
    private static void fillOneShard(NodeProcess node) {
        Random random = new Random(1);
        byte[] noise = new byte[1 << 19];
        for (int i = 0; i < LARGE_KEYS; i++) {
            random.nextBytes(noise);
            List<String> set = List.of(
                    Programs.path("redis-cli"), "-p", String.valueOf(node.respPort()), "-x", "SET", "{large}" + i);
            assertThat(Running.toEnd(set, Base64.getEncoder().encodeToString(noise))
                            .output())
                    .startsWith("OK");
        }
    }

    private static void backUp(NodeProcess node, String id) {
        String request = "{\"backup_id\":\"%s\",\"location\":\"%s\"}".formatted(id, LOCATION);
        assertThat(node.post("/api/v1/backup", request).body()).contains("],\"status\":\"completed\"");
    }

    /** Compares list and metric with the period of the guide, for the only backup at a location. */
    private static void assertLocked(NodeProcess node, String location, Instant begin) {
        List<JsonObject> backups = backups(node, location);
        assertThat(backups).hasSize(1);
        assertThat(backups.get(0).optionalBoolean("encrypted")).contains(true);
        Instant until = Instant.parse(backups.get(0).string("locked_until"));
        assertThat(until.minus(RETENTION)).isBetween(begin.truncatedTo(ChronoUnit.SECONDS), Instant.now());
        assertThat(node.get("/metrics").body().lines())
                .filteredOn(line -> line.startsWith("outrigger_backup_locked_until_timestamp_seconds "))
                .map(line -> (long) Double.parseDouble(line.substring(line.indexOf(' '))))
                .containsExactly(until.getEpochSecond());
    }

    private void overwriteAndDeleteAll(S3Client node) {
        List<ObjectVersion> versions = versions();
        List<String> names = names(node);
        assertThat(versions)
                .as("an upload in parts")
                .anyMatch(version -> version.eTag().contains("-"));
        for (String name : names) {
            node.putObject(put -> put.bucket(BUCKET).key(name), RequestBody.fromString("overwritten"));
            node.deleteObject(delete -> delete.bucket(BUCKET).key(name));
        }
        for (ObjectVersion version : versions) {
            for (S3Client client : List.of(node, administrator)) {
                assertRefused(() -> client.deleteObject(delete -> delete.bucket(BUCKET)
                        .key(version.key())
                        .versionId(version.versionId())
                        .bypassGovernanceRetention(true)));
            }
        }
        assertRefused(() -> node.putObjectLockConfiguration(put ->
                put.bucket(BUCKET).objectLockConfiguration(lock -> lock.objectLockEnabled(ObjectLockEnabled.ENABLED))));
        assertRefused(() -> node.deleteBucketLifecycle(delete -> delete.bucket(BUCKET)));

        assertThat(names(node)).isEmpty();
        assertThat(versions()).hasSize(versions.size() + names.size());
        System.out.printf("%d objects overwritten and deleted, %d versions kept%n", names.size(), versions.size());
    }

    private void revokeKey() throws IOException {
        store.keepUsers(Set.of(NEW_NODE));
        ObjectVersion any = await().ignoreExceptions()
                .until(this::versions, all -> !all.isEmpty())
                .get(0);
        await("the volumes")
                .ignoreExceptions()
                .until(() -> administrator
                                .getObjectAsBytes(
                                        get -> get.bucket(BUCKET).key(any.key()).versionId(any.versionId()))
                                .asByteArray()
                                .length
                        == any.size());
        assertRefused(() -> names(client(NODE)));
    }

    private static void assertRefused(ThrowingCallable request) {
        assertThatExceptionOfType(S3Exception.class)
                .isThrownBy(request)
                .satisfies(e -> assertThat(e.statusCode()).isEqualTo(403));
    }

    private List<ObjectVersion> versions() {
        return administrator.listObjectVersionsPaginator(list -> list.bucket(BUCKET)).versions().stream()
                .toList();
    }

    private static List<String> names(S3Client client) {
        return client.listObjectsV2Paginator(list -> list.bucket(BUCKET).prefix("kv/")).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    /** Waits for the next full second, and returns it. The times of versions have no fraction. */
    private static Instant nextSecond() {
        Instant next = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        await().until(() -> Instant.now().isAfter(next));
        return next;
    }

    /** Writes the keys of backups into a directory, and returns the options of a node that signs and encrypts, but cannot decrypt. */
    private List<String> newKeys(String name) throws IOException {
        Path keys = Files.createDirectory(directory.resolve(name));
        Path signingKey = Files.writeString(keys.resolve("backup-key"), "the " + name + " key that signs backups");
        guide.run("age-keygen -o " + name + "/key.txt");
        String recipient = guide.run("age-keygen -y " + name + "/key.txt").strip();
        return List.of("--backup-signing-key-file=" + signingKey, "--backup-recipient=" + recipient);
    }

    private NodeProcess start(String name, String root, String accessKey, List<String> keys) throws IOException {
        List<String> options = new ArrayList<>(keys);
        options.addAll(List.of("--backup-root=" + root, "--s3-endpoint=" + store.endpoint()));
        NodeProcess node = NodeProcess.launch(
                        Files.createDirectories(directory.resolve(name)),
                        List.of("-Daws.accessKeyId=" + accessKey, "-Daws.secretAccessKey=" + S3Proxy.SECRET_KEY),
                        options)
                .awaitReadiness();
        guide.set("NODE", "http://127.0.0.1:" + node.opsPort());
        return node;
    }

    private S3Client client(String accessKey) {
        S3Client client = S3Client.builder()
                .endpointOverride(store.endpoint())
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(() -> AwsBasicCredentials.create(accessKey, S3Proxy.SECRET_KEY))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .build();
        opened.add(client);
        return client;
    }

    private static JsonObject resultOf(NodeProcess node, String accepted) {
        String job = "/api/v1/jobs/" + document(accepted).string("job_id");
        await().untilAsserted(() -> assertThat(node.get(job).body()).contains("\"state\":\"completed\""));
        return document(node.get(job).body()).object("result");
    }

    private static List<JsonObject> backups(NodeProcess node, String location) {
        return document(node.get("/api/v1/backups?location=" + location).body()).objects("backups");
    }

    private static String jsonBlock(String page, int number) throws IOException {
        return Files.readString(ProjectFiles.file(page))
                .split("```json", -1)[number]
                .split("```", -1)[0];
    }

    private static JsonObject document(String json) {
        return JsonReader.object(json.getBytes(UTF_8), 1 << 20);
    }
}
