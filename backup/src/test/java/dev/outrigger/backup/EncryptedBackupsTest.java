package dev.outrigger.backup;

import static dev.outrigger.backup.TestKey.OFFLINE;
import static dev.outrigger.backup.TestKey.ONLINE;
import static dev.outrigger.backup.TestKey.OTHER;
import static dev.outrigger.backup.TestKey.encryptingTo;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import com.github.luben.zstd.ZstdInputStream;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.operation.verify.BackupReader;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.json.JsonObject;
import dev.outrigger.secrets.SecretValue;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.TestFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedBackupsTest {

    private static final String LOCATION = "{\"location\":\"" + TEST_LOCATION + "\"}";
    private static final String OVERWRITE = "\"restore_mode\":\"overwrite\"";
    private static final String SHARD = "shard-0-users-b1.tar.zst.age";
    private static final String MARKER = "MARKER";
    private static final TableName USERS = new TableName("users");

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
        node.tables.allowTestRestores();
    }

    @AfterEach
    void close() throws Exception {
        if (node.sidecar != null) {
            node.close();
        }
    }

    private void start(UnaryOperator<BackupsBuilder> settings) throws Exception {
        close();
        node.install(new TestSidecar(), settings);
        node.sidecar.start();
    }

    @Test
    void anEncryptedBackupIsVerifiedProvenAndRestored() throws Exception {
        start(ONLINE.withPrivateKey());
        Map<String, String> before = data();
        assertThat(node.backUp("b1")).startsWith("200 ");
        node.tables.put("users", Map.of("0/data/c", "changed"));

        assertThat(run("/backups/b1/verify").has("depth")).isFalse();
        assertThat(listed("b1").string("proven_by")).isEqualTo("reading");
        assertThat(run("/backups/b1/prove").string("proven_by")).isEqualTo("restore");
        assertThat(restore("b1")).isEqualTo("completed");

        assertThat(data()).isEqualTo(before);
        assertThat(files()).containsKeys(SHARD, "users-b1-metadata.json.age");
        assertThat(listed("b1").optionalBoolean("encrypted")).hasValue(true);
        assertThat(listed("b1").optionalBoolean("key_missing")).hasValue(false);
        assertThat(listed("b1").optionalStrings("recipients").orElseThrow())
                .containsExactlyInAnyOrder(ONLINE.recipient(), OFFLINE.recipient());
    }

    @Test
    void nothingOfDataSchemasOrFileNamesIsAtTheLocation() throws Exception {
        node.tables.put(
                USERS,
                new TableDescription(MARKER + "-text", "\"" + MARKER + "-schema\"", "null", "null"),
                Map.of("0/" + MARKER + "-name", MARKER + "-data"));
        AtomicInteger snapshots = new AtomicInteger();
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("snapshot") && snapshots.incrementAndGet() % 2 == 1) {
                    throw new TableException("file: " + MARKER + "-error has changed");
                }
            }
        });
        start(builder -> builder);
        node.backUp("clear");
        assertThat(storedText())
                .contains(MARKER + "-text", MARKER + "-schema", MARKER + "-name", MARKER + "-data", MARKER + "-error");
        for (String name : files().keySet()) {
            node.store().newClient().delete(new ObjectName(name));
        }

        start(ONLINE.withPrivateKey());
        assertThat(node.backUp("b1")).as("the job has the reason").contains(MARKER + "-error");
        run("/backups/b1/verify");
        run("/backups/b1/prove");

        assertThat(listed("b1").string("status")).isEqualTo("partial");
        assertThat(storedText()).doesNotContain(MARKER);
    }

    @Test
    void aNodeWithOnlyPublicKeysVerifiesWhatIsStoredAndDeletes() throws Exception {
        start(encryptingTo(ONLINE, OFFLINE));
        node.backUp("b1");

        JsonObject result = run("/backups/b1/verify");
        assertThat(result.string("status")).isEqualTo("fine");
        assertThat(result.string("depth")).isEqualTo("stored");
        assertThat(listed("b1").optionalString("verified_at")).isPresent();
        assertThat(listed("b1").string("depth")).isEqualTo("stored");
        assertThat(listed("b1").optionalString("proven_at")).isEmpty();
        assertThat(listed("b1").optionalBoolean("key_missing")).hasValue(true);

        node.await(jobIdOf(node.delete("/backups/b1?last=true&location=" + TEST_LOCATION)), "completed");
        assertThat(files().keySet()).noneMatch(name -> name.endsWith(".age") || name.contains("verified"));
        assertThat(new String(files().get("b1-cluster-metadata.json"), UTF_8))
                .startsWith("{\"format_version\":1,\"min_reader_version\":1,");
    }

    @Test
    void aMissingKeyIs422WithTheRecipientsAndNoDamage() throws Exception {
        start(encryptingTo(ONLINE, OFFLINE));
        node.backUp("b1");

        for (UnaryOperator<BackupsBuilder> settings :
                List.of(encryptingTo(ONLINE), OTHER.withPrivateKey(), UnaryOperator.<BackupsBuilder>identity())) {
            start(settings);
            for (String path : List.of("/restore", "/restore?dry_run=files", "/restore?dry_run=data")) {
                assertThat(node.post(path, backupRequest("b1", OVERWRITE)))
                        .startsWith("422 ")
                        .contains(ONLINE.recipient(), OFFLINE.recipient());
            }
            assertThat(node.post("/backups/b1/prove", LOCATION))
                    .startsWith("422 ")
                    .contains("cannot restore or test");
            assertThat(listed("b1").string("status")).isEqualTo("completed");
        }
        assertThat(files().keySet()).noneMatch(name -> name.contains("damaged") || name.contains("restore"));
    }

    @Test
    void aKeyCanComeAndGoWithoutARestartAndIsNeverShown() throws Exception {
        AtomicReference<String> file = new AtomicReference<>();
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.DEBUG)) {
            start(builder -> encryptingTo(ONLINE).apply(builder).decryptWith(() -> {
                if (file.get() == null) {
                    throw new IllegalStateException("cannot parse " + ONLINE.identity());
                }
                return SecretValue.of(file.get());
            }));
            node.backUp("b1");
            String refused = node.post("/restore", backupRequest("b1", OVERWRITE));
            file.set(ONLINE.identity() + "X");
            String malformed = node.post("/restore", backupRequest("b1", OVERWRITE));
            file.set(ONLINE.identity());
            assertThat(restore("b1")).isEqualTo("completed");

            assertThat(List.of(refused, malformed)).allMatch(answer -> answer.startsWith("422 "));
            StringBuilder shown = new StringBuilder(refused + malformed + node.get("/jobs") + storedText());
            log.events()
                    .forEach(event -> shown.append(event.getFormattedMessage())
                            .append(ThrowableProxyUtil.asString(event.getThrowableProxy())));
            shown.append(TestFiles.contents(directory.resolve("ops")));
            assertThat(shown.toString().toUpperCase(Locale.ROOT))
                    .contains("NO PRIVATE KEY")
                    .doesNotContain(ONLINE.identity().substring(16, 40), "THE SIGNING KEY OF TESTS");
        }
    }

    @Test
    void aRestoreWaitsForAKeyThatDisappearsBetweenTwoTables() throws Exception {
        AtomicBoolean missing = new AtomicBoolean();
        start(builder ->
                encryptingTo(ONLINE).apply(builder).decryptWith(() -> (missing.get() ? OTHER : ONLINE).file()));
        node.backUp("b1");
        node.tables.setListener(new StepListener() {
            @Override
            public void after(String step) {
                missing.compareAndSet(false, step.startsWith("commit"));
            }
        });

        String job = jobIdOf(node.post("/restore", backupRequest("b1", OVERWRITE)));
        await().until(() -> node.job(job).longValue("waits") == 1);
        assertThat(node.job(job).string("last_error")).contains(ONLINE.recipient());
        assertThat(listed("b1").string("status")).isEqualTo("completed");

        node.tables.setListener(StepListener.NONE);
        missing.set(false);
        node.advance(Duration.ofMinutes(5));
        assertThat(node.await(job, "completed").object("result").string("status"))
                .isEqualTo("completed");
    }

    @Test
    void aScheduledVerificationWithoutTheKeySaysSo() throws Exception {
        start(builder -> encryptingTo(ONLINE)
                .apply(builder)
                .policy(BackupPolicy.at(TEST_LOCATION).verifyEvery(Duration.ofHours(1))));
        node.backUp("b1");

        node.advance(Duration.ofHours(2));

        String job = await().until(() -> node.jobs("scrub"), jobs -> !jobs.isEmpty())
                .get(0)
                .string("id");
        assertThat(node.await(job, "completed").object("result").string("depth"))
                .isEqualTo("stored");
    }

    @Test
    void recipientsChangeWithoutRewritingOlderBackups() throws Exception {
        start(ONLINE.withPrivateKey());
        node.backUp("b1");
        byte[] before = files().get(SHARD);

        start(builder -> encryptingTo(OTHER)
                .apply(builder)
                .decryptWith(() -> SecretValue.of(OTHER.identity() + "\n" + OFFLINE.identity())));
        node.backUp("b2");

        assertThat(restore("b1")).isEqualTo("completed");
        assertThat(restore("b2")).isEqualTo("completed");
        assertThat(files().get(SHARD)).isEqualTo(before);
        assertThat(listed("b2").optionalStrings("recipients")).hasValue(List.of(OTHER.recipient()));
    }

    @Test
    void onlyANodeWithTheKeyEndsDamageThatOneWithTheKeyHasFound() throws Exception {
        start(ONLINE.withPrivateKey());
        node.backUp("b1");
        byte[] intact = files().get(SHARD);
        write(SHARD, new byte[intact.length]);
        assertThat(run("/backups/b1/verify").string("status")).isEqualTo("damaged");

        start(encryptingTo(ONLINE));
        assertThat(run("/backups/b1/verify").string("status")).isEqualTo("damaged");
        write(SHARD, intact);
        assertThat(run("/backups/b1/verify").string("status")).isEqualTo("damaged");
        assertThat(listed("b1").string("status")).isEqualTo("damaged");

        start(ONLINE.withPrivateKey());
        assertThat(run("/backups/b1/verify").string("status")).isEqualTo("fine");
        assertThat(listed("b1").string("status")).isEqualTo("completed");
    }

    @Test
    void aNodeWithoutTheKeyEndsTheDamageThatItHasFound() throws Exception {
        start(encryptingTo(ONLINE));
        node.backUp("b1");
        byte[] intact = files().get(SHARD);
        write(SHARD, new byte[intact.length]);
        run("/backups/b1/verify");
        assertThat(listed("b1").string("status")).isEqualTo("damaged");

        write(SHARD, intact);
        run("/backups/b1/verify");

        assertThat(listed("b1").string("status")).isEqualTo("completed");
    }

    @Test
    @Tag("slow")
    void eachOf200FlippedBitsAndCutsIsDamageAndRestoresNothing() throws Exception {
        Random random = new Random(30);
        byte[] noise = new byte[200_000];
        random.nextBytes(noise);
        node.tables.put("users", Map.of("0/data/c", Base64.getEncoder().encodeToString(noise)));
        start(ONLINE.withPrivateKey());
        node.backUp("b1");
        node.tables.put("users", Map.of("0/data/c", "newer"));
        Map<String, String> live = data();
        Map<String, byte[]> intact = files();
        BackupReader withoutKey = new BackupReader(
                TestRepository.repository(node.store().newClient()), JobControl.NONE, Throttle.NONE, 1);

        for (int round = 0; round < 200; round++) {
            String name = round % 5 == 0 ? "users-b1-metadata.json.age" : SHARD;
            byte[] bytes = intact.get(name).clone();
            // A third is in the header, which is a thousandth of the archive.
            int at = random.nextInt(round % 3 == 0 ? 300 : bytes.length);
            bytes[at] ^= (byte) (1 << random.nextInt(8));
            write(name, round % 2 == 0 ? bytes : Arrays.copyOf(bytes, at));
            String where = "round " + round + ", byte " + at + " of " + name;

            String answer = node.post("/restore", backupRequest("b1", OVERWRITE + ",\"table_names\":[\"users\"]"));
            assertThat(
                            answer.startsWith("202 ")
                                    ? node.await(jobIdOf(answer), "failed").string("last_error")
                                    : answer)
                    .as(where)
                    .contains(name);
            assertThat(listed("b1").string("status")).as(where).isEqualTo("damaged");
            assertThat(data()).as(where).isEqualTo(live);
            assertThat(run("/backups/b1/verify").objects("findings"))
                    .as(where)
                    .extracting(found -> found.string("file"))
                    .containsExactly(name);
            assertThat(withoutKey.run(new BackupId("b1")).findings())
                    .as(where)
                    .extracting(found -> found.file().value())
                    .containsExactly(name);

            write(name, intact.get(name));
            assertThat(run("/backups/b1/verify").string("status")).isEqualTo("fine");
        }
        assertThat(node.tables.leftovers()).isEmpty();
    }

    @Test
    void settingsThatCannotWorkAreRefusedAtTheStart() {
        String key = ONLINE.recipient();
        Map<String, UnaryOperator<BackupsBuilder>> refused = Map.of(
                "Encrypted backups need a signing key", builder -> builder.encryptTo(key),
                "Other signing keys are accepted", builder -> builder.acceptSigningKey(new byte[16]),
                "has no private key",
                        builder -> encryptingTo(ONLINE)
                                .apply(builder)
                                .policy(BackupPolicy.at(TEST_LOCATION).proveEvery(Duration.ofDays(1))),
                "the private key: line 1 has a public key", builder -> builder.decryptWith(() -> SecretValue.of(key)),
                "has a typing error",
                        builder -> encryptingTo(ONLINE)
                                .apply(builder)
                                .encryptTo(key.substring(0, 61) + (key.endsWith("q") ? "p" : "q")));

        refused.forEach((message, settings) -> assertThatIllegalArgumentException()
                .isThrownBy(() -> start(settings))
                .withMessageContaining(message));
    }

    private JsonObject run(String path) {
        return node.await(jobIdOf(node.post(path, LOCATION)), "completed").object("result");
    }

    private String restore(String id) {
        return node.await(jobIdOf(node.post("/restore", backupRequest(id, OVERWRITE))), "completed")
                .object("result")
                .string("status");
    }

    private JsonObject listed(String id) {
        return TestNode.json(node.get("/backups?location=" + TEST_LOCATION)).objects("backups").stream()
                .filter(backup -> backup.string("backup_id").equals(id))
                .findFirst()
                .orElseThrow();
    }

    private Map<String, String> data() throws IOException {
        Map<String, String> files = new TreeMap<>(node.tables.contents(USERS).orElseThrow());
        files.keySet().removeIf(path -> !path.startsWith("shards/"));
        return files;
    }

    private Map<String, byte[]> files() throws IOException {
        MemoryStore store = node.store().newClient();
        Map<String, byte[]> files = new TreeMap<>();
        store.forEach(object -> store.read(object.name(), 1 << 20)
                .ifPresent(content -> files.put(object.name().value(), content)));
        return files;
    }

    private void write(String name, byte[] content) throws IOException {
        node.store().newClient().replace(new ObjectName(name), content);
    }

    /** Returns all that somebody without a key can read. */
    private String storedText() throws IOException {
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, byte[]> file : files().entrySet()) {
            boolean isCompressed = file.getValue().length > 0 && file.getValue()[0] == 0x28;
            InputStream stored = new ByteArrayInputStream(file.getValue());
            try (InputStream in = isCompressed ? new ZstdInputStream(stored) : stored) {
                text.append(file.getKey()).append(new String(in.readAllBytes(), ISO_8859_1));
            }
        }
        return text.toString();
    }
}
