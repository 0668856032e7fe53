package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ObjectStoreContract;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.internal.store.s3.TemporaryPrefix;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.http.Method;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.StressRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract of stores, and backups, in a bucket that the command line names: see docs/design/development.md. The name does not end in
 * "Test", so that Maven runs it only when it is asked for.
 *
 * <p>It needs {@code -Dbucket.location} and {@code -Dbucket.endpoint}, even for Amazon S3. Pass any other setting {@code s3-NAME} as
 * {@code -Dbucket.NAME}. {@code -Dbucket.path-style=false} puts the bucket in the host name. The access keys need the full policy of
 * docs/guides/s3.md for this prefix, plus {@code s3:ListBucketVersions} and {@code s3:DeleteObjectVersion}.
 *
 * <p>It sends a few thousand requests and a few hundred MB. It prints a random prefix, writes only there, and removes it afterwards. After
 * an interruption, remove the prefix yourself. It refuses a bucket that locks new objects, and may leave a locked one-byte file there.
 */
@EnabledIfSystemProperty(named = "bucket.location", matches = ".*")
@Timeout(OwnBucketCheck.TIMEOUT_SECONDS)
public class OwnBucketCheck extends ObjectStoreContract {

    /** One test, and the removal, send more than 1,200 requests one after another, perhaps to another continent. */
    static final int TIMEOUT_SECONDS = 1_800;

    private static final String PROPERTY = "bucket.";
    private static final String RULE = ",\"rule\":\"default\"";
    private static final AtomicReference<TemporaryPrefix> PREFIX = new AtomicReference<>();

    private final String child = UUID.randomUUID().toString();

    @BeforeAll
    protected static void choosePrefix(@TempDir Path directory) throws IOException {
        Location parent = Location.parse(System.getProperty(PROPERTY + "location"));
        if (!(parent instanceof S3Location bucket)) {
            throw new IllegalArgumentException("bucket.location: " + parent + " (expected: s3://bucket/prefix)");
        }
        PREFIX.set(TemporaryPrefix.below(bucket, settings(), directory));
        StressRun.print("The tests write below " + PREFIX.get().location());
    }

    @AfterAll
    @Timeout(TIMEOUT_SECONDS)
    protected static void removePrefix() throws IOException {
        TemporaryPrefix prefix = PREFIX.getAndSet(null);
        if (prefix != null) {
            prefix.close();
            StressRun.print("Removed " + prefix.location());
        }
    }

    /** Reads each other property {@code bucket.NAME} as the operator's setting {@code s3-NAME}. */
    private static S3Settings settings() {
        Map<String, String> given = new HashMap<>();
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith(PROPERTY))
                .forEach(name -> given.put("s3-" + name.substring(PROPERTY.length()), System.getProperty(name)));
        given.remove("s3-location");
        S3Settings.Builder code = S3Settings.builder();
        Optional.ofNullable(given.remove("s3-path-style"))
                .map(TypedValues::flag)
                .ifPresent(code::pathStyle);
        S3Settings settings = new OperatorS3Settings(Settings.of(given)).replace(code.build());
        if (settings.endpoint().isEmpty()) {
            throw new IllegalArgumentException(
                    "bucket.endpoint: not set (expected: the URL of the store, also for Amazon S3)");
        }
        return settings;
    }

    @Override
    protected ObjectStore open() throws IOException {
        return PREFIX.get().open(child);
    }

    @Test
    void aWholeBackupIsRestoredVerifiedAndDeleted(@TempDir Path directory) throws Exception {
        try (NodeAtRealStore at = node(directory)) {
            at.addLargeTable();
            assertThat(at.backUp("b1")).contains("\"status\":\"completed\"");

            assertRestores(at, "b1");
            at.run(Method.DELETE, "/backups/b1?last=true");
            assertThat(store().list("shard-", "", 10)).isEmpty();
        }
    }

    @Test
    void anIncrementalBackupSharesPiecesAndOutlivesTheFirst(@TempDir Path directory) throws Exception {
        try (NodeAtRealStore at = node(directory)) {
            at.addLargeTable();
            assertThat(at.post("/backup", at.request("b1", RULE))).contains("\"status\":\"completed\"");
            long first = bytesOfPieces();
            at.node.tables.put("users", Map.of("0/data/c", "changed"));

            String answer = at.post("/backup", at.request("b2", RULE));

            assertThat(answer).contains("\"status\":\"completed\"");
            assertThat(series("b2")).as("the series after %s", answer).isEqualTo(series("b1"));
            assertThat(bytesOfPieces() - first).isLessThan(first / 10);
            at.run(Method.DELETE, "/backups/b1");
            assertRestores(at, "b2");
        }
    }

    private NodeAtRealStore node(Path directory) throws IOException {
        String root = PREFIX.get().location().child(child).toString();
        return new NodeAtRealStore(
                directory,
                root,
                builder -> builder.s3(settings()).policy(BackupPolicy.at(root).incremental(5)));
    }

    private static void assertRestores(NodeAtRealStore at, String id) throws IOException {
        Map<String, Integer> before = at.data();
        at.node.tables.put("large", Map.of("0/data/noise", "lost"));
        assertThat(at.restore(id, "")).startsWith("202");
        assertThat(at.data()).isEqualTo(before);
        assertThat(at.run(Method.POST, "/backups/" + id + "/verify").string("status"))
                .isEqualTo("fine");
    }

    private long bytesOfPieces() throws IOException {
        return store().pieces().list("", "", 1_000).stream()
                .mapToLong(StoredObject::bytes)
                .sum();
    }

    private SeriesId series(String id) throws Exception {
        return new StoredManifests(store(), ManifestSigner.NONE)
                .read(new BackupId(id))
                .orElseThrow()
                .series()
                .orElseThrow();
    }
}
