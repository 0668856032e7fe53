package dev.outrigger.example.guards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.Node;
import dev.outrigger.example.kv.Options;
import dev.outrigger.secrets.Keystore;
import dev.outrigger.secrets.KeystorePassword;
import dev.outrigger.secrets.SecretEntry;
import dev.outrigger.secrets.SecretKey;
import dev.outrigger.secrets.SecretStoreException;
import dev.outrigger.secrets.SecretValue;
import dev.outrigger.testing.RespConnection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What kv-node of each release has stored still opens: data, jobs, backups and secrets. */
@Tag("integration")
final class ReleasedDataTest {

    private static final String RELEASES = "dev.outrigger.example.guards.ReleaseSample#releases";
    private static final String FIRST_RELEASE = "136167b";
    static final String PASSWORD = "fixture password";
    private static final SecretKey GREETING = new SecretKey("app.greeting");
    private static final SecretKey ACCESS_KEY = new SecretKey("s3.access_key");

    @TempDir
    private Path directory;

    private ReleaseSample sample;
    private Node node;
    private InetSocketAddress resp;
    private AdminClient admin;

    @AfterEach
    void close() {
        if (node != null) {
            node.close();
        }
    }

    private void start(String... more) throws Exception {
        close();
        List<String> options = new ArrayList<>(List.of(
                "--port=0",
                "--ops-port=0",
                "--drain-seconds=0",
                "--data=" + sample.data(),
                "--backup-root=" + sample.backups(),
                "--token=" + AdminClient.TOKEN));
        options.addAll(List.of(more));
        node = new Node(Options.parse(options.toArray(String[]::new)));
        var addresses = node.start();
        resp = addresses.respAddress();
        admin = new AdminClient(addresses.opsAddress().getPort());
        await("readiness").until(() -> admin.get("/ready").statusCode() == 200);
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void backupsAreListedVerifiedRestoredAndDeleted(String release) throws Exception {
        sample = ReleaseSample.unpack(release, "kv", directory);
        List<String> jobs = ReleaseSample.files(sample.state().resolve("tasks")).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(".json"))
                .map(name -> name.replace(".json", ""))
                .toList();
        boolean knowsReplacements = !sample.replacementFiles().isEmpty();
        start();

        assertKeys(600);
        assertThat(admin.get("/api/v1/replacement").body())
                .as("an upgraded node is no replacement")
                .contains("{\"replacement\":null,\"state\":" + (knowsReplacements ? "{" : "null}"));
        assertThat(jobs)
                .hasSize(6)
                .allSatisfy(
                        job -> assertThat(admin.awaitEnd(job).string("state")).isEqualTo("completed"));
        assertThat(admin.backups(sample.location()))
                .containsOnly(entry("monday", "completed"), entry("tuesday", "completed"));
        if (!release.equals(FIRST_RELEASE)) { // It stored no results beside the backups.
            assertThat(admin.json("/api/v1/backups/tuesday?location=" + sample.location())
                            .object("verification")
                            .longValue("fine"))
                    .isEqualTo(18);
        }
        assertThat(verify("monday")).isEqualTo("fine");
        assertThat(verify("tuesday")).isEqualTo("fine");

        restore("monday");
        assertKeys(500);
        restore("tuesday");
        assertKeys(600);

        admin.complete("DELETE", "/api/v1/backups/monday?last=true&location=" + sample.location(), "");
        assertThat(admin.backups(sample.location())).containsOnlyKeys("tuesday");
        assertThat(ReleaseSample.files(sample.backups()))
                .noneMatch(file -> file.toString().endsWith("-monday.tar.zst"));
    }

    @Test
    void encryptedBackupsAreListedAndCollectedWithoutAPrivateKey() throws Exception {
        sample = ReleaseSample.unpackEncrypted(directory);
        String location = "location=" + sample.location();
        assertThat(backupFiles()).contains("shard-0-lower-deleted.tar.zst.age", "shard-0-lower-unfinished.tar.zst.age");

        start("--backup-signing-key-file=" + key("signing"));

        assertThat(admin.json("/api/v1/backups?" + location).objects("backups"))
                .singleElement()
                .satisfies(backup -> {
                    assertThat(backup.string("backup_id")).isEqualTo("monday");
                    assertThat(backup.string("status")).isEqualTo("completed");
                    assertThat(backup.optionalStrings("recipients").orElseThrow())
                            .hasSize(2);
                    assertThat(backup.optionalBoolean("key_missing")).contains(true);
                    assertThat(backup.optionalString("verified_at")).isPresent();
                });
        assertThat(admin.json("/api/v1/backups/monday?" + location)
                        .object("verification")
                        .string("depth"))
                .isEqualTo("stored");

        admin.complete("POST", "/api/v1/gc", "{\"location\":\"" + sample.location() + "\"}");
        assertThat(backupFiles())
                .noneMatch(file -> file.endsWith("-deleted.tar.zst.age"))
                .contains("shard-0-lower-unfinished.tar.zst.age");
        admin.complete("DELETE", "/api/v1/backups/unfinished?unfinished=true&" + location, "");

        assertThat(backupFiles())
                .filteredOn(file -> !file.contains("monday") && !file.endsWith(".index"))
                .containsExactly("deleted-cluster-metadata.json", "unfinished-cluster-metadata.json");
        assertThat(verify("monday")).isEqualTo("fine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"online", "offline"})
    void anEncryptedBackupIsVerifiedAndRestoredWithTheKeyOfEitherRecipient(String identity) throws Exception {
        sample = ReleaseSample.unpackEncrypted(directory);

        start("--backup-signing-key-file=" + key("signing"), "--backup-identity-file=" + key(identity));

        assertThat(verify("monday")).isEqualTo("fine");
        restore("monday");
        assertKeys(100);
    }

    private Path key(String name) {
        return directory.resolve("keys").resolve(name);
    }

    private List<String> backupFiles() throws IOException {
        return ReleaseSample.files(sample.backups()).stream()
                .map(file -> file.getFileName().toString())
                .toList();
    }

    private String verify(String backup) {
        return admin.complete(
                        "POST", "/api/v1/backups/" + backup + "/verify", "{\"location\":\"" + sample.location() + "\"}")
                .string("status");
    }

    private void restore(String backup) {
        String request = "{\"backup_id\":\"%s\",\"location\":\"%s\",\"restore_mode\":\"overwrite\"}"
                .formatted(backup, sample.location());
        assertThat(admin.complete("POST", "/api/v1/restore", request).string("status"))
                .isEqualTo("completed");
    }

    /** Checks that exactly the first keys exist, with their values. */
    private void assertKeys(int count) throws IOException {
        try (RespConnection client = new RespConnection(resp.getPort())) {
            for (int i = 1; i <= 600; i++) {
                assertThat(client.ask("GET key:" + i)).isEqualTo(i <= count ? "value-" + i : RespConnection.NIL);
            }
        }
    }

    @Test
    void damageThatTheFirstReleaseFoundIsKnownUntilALaterVerification() throws Exception {
        unpackWithFinding();
        Path archive = sample.backups().resolve("shard-0-lower-monday.tar.zst");
        Path aside = Files.move(archive, directory.resolve("aside"));
        start();

        assertThat(admin.backups(sample.location()))
                .containsOnly(entry("monday", "damaged"), entry("tuesday", "completed"));
        assertThat(admin.get("/api/v1/backups/monday?location=" + sample.location())
                        .body())
                .contains("shard-0-lower-monday.tar.zst is missing");

        Files.move(aside, archive);
        assertThat(verify("monday")).isEqualTo("fine");
        start();

        assertThat(admin.backups(sample.location())).containsEntry("monday", "completed");
    }

    @Test
    void damageOfAnotherBackupWithTheSameIdIsIgnored() throws Exception {
        for (Path job : unpackWithFinding()) {
            Files.writeString(
                    job, Files.readString(job).replaceFirst("\"token\":\"[0-9a-f]{8}", "\"token\":\"00000000"));
        }
        start();

        assertThat(admin.backups(sample.location())).containsEntry("monday", "completed");
    }

    @Test
    void damageThatAScrubOfTheFirstReleaseFoundIsKnown() throws Exception {
        for (Path job : unpackWithFinding()) {
            Files.writeString(
                    job,
                    Files.readString(job)
                            .replace("\"type\":\"verify\"", "\"type\":\"scrub\"")
                            .replace("\\\"monday\\\"", "null")
                            .replaceFirst(
                                    "\"result\":(.*)}",
                                    "\"result\":{\"backups\":2,\"fine\":35,\"missing\":1,\"corrupt\":0,\"damaged\":[$1]}}"));
        }
        start();

        assertThat(admin.backups(sample.location()))
                .containsOnly(entry("monday", "damaged"), entry("tuesday", "completed"));
    }

    /** Returns the added records of jobs. */
    private List<Path> unpackWithFinding() throws IOException {
        sample = ReleaseSample.unpack(FIRST_RELEASE, "kv", directory);
        Path found = ReleaseSample.RELEASES.resolve(FIRST_RELEASE).resolve("found-damaged");
        sample.addJobs(found);
        return ReleaseSample.files(found).stream()
                .map(job -> sample.state().resolve("tasks").resolve(job.getFileName()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    @Tag("slow")
    void aNodeListsTheSecrets(String release) throws Exception {
        sample = ReleaseSample.unpack(release, "kv", directory);
        start("--keystore-password-file=" + passwordFile(PASSWORD));

        assertThat(admin.get("/api/v1/secrets").body()).contains(GREETING.value(), ACCESS_KEY.value());
    }

    /** One test reads and changes, because each opening of a released keystore takes seconds. */
    @ParameterizedTest
    @MethodSource(RELEASES)
    void secretsAreReadAndSurviveAChange(String release) throws IOException {
        Path file = ReleaseSample.unpack(release, "kv", directory).data().resolve("secrets.keystore");
        byte[] released = Files.readAllBytes(file);
        List<SecretEntry> entries;
        try (Keystore keystore = open(file, PASSWORD)) {
            assertThat(keystore.value(GREETING).map(SecretValue::reveal)).contains("Grüße \"世界\"");
            assertThat(file).as("reading changes nothing").hasBinaryContent(released);
            entries = keystore.entries();
            keystore.put(new SecretKey("new"), SecretValue.of("value"));
        }

        assertThat(new String(Files.readAllBytes(file), UTF_8))
                .as("the first layout shows the names")
                .doesNotContain(GREETING.value());
        try (Keystore keystore = open(file, PASSWORD)) {
            assertThat(keystore.entries()).hasSize(3).containsAll(entries);
            assertThat(keystore.value(GREETING).map(SecretValue::reveal)).contains("Grüße \"世界\"");
            assertThat(keystore.value(ACCESS_KEY).map(SecretValue::reveal)).contains("fixture-access");
        }
    }

    @Test
    void aKeystoreOfTheFirstReleaseTellsAWrongPasswordFromDamage() throws IOException {
        Path file = ReleaseSample.unpack(FIRST_RELEASE, "kv", directory).data().resolve("secrets.keystore");
        byte[] released = Files.readAllBytes(file);
        assertRefused(file, "another password", SecretStoreException.Reason.WRONG_PASSWORD);

        Files.write(file, Arrays.copyOf(released, 80));
        assertRefused(file, PASSWORD, SecretStoreException.Reason.DAMAGED);

        released[75] ^= 1; // in the first name
        Files.write(file, released);
        assertRefused(file, PASSWORD, SecretStoreException.Reason.DAMAGED);
    }

    private void assertRefused(Path file, String password, SecretStoreException.Reason reason) {
        assertThatThrownBy(() -> open(file, password))
                .isInstanceOfSatisfying(
                        SecretStoreException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    private Keystore open(Path file, String password) throws IOException {
        return Keystore.builder(file, KeystorePassword.fromFile(passwordFile(password)))
                .open();
    }

    private Path passwordFile(String password) throws IOException {
        return Files.writeString(directory.resolve("password"), password);
    }
}
