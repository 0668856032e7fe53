package dev.outrigger.backup;

import static dev.outrigger.backup.TestKey.OFFLINE;
import static dev.outrigger.backup.TestKey.ONLINE;
import static dev.outrigger.backup.TestKey.OTHER;
import static dev.outrigger.backup.TestKey.encryptingTo;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.health.HealthResult;
import dev.outrigger.secrets.SecretValue;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose keys are in files, which the host or the operator names. */
class KeyFilesTest {

    private static final String IDENTITY = "backup-identity-file";
    private static final String RECIPIENTS = "backup-recipients-file";
    private static final String SIGNING = "backup-signing-key-file";
    private static final String ACCEPTED = "backup-accept-signing-key-file";
    private static final String POST_QUANTUM = "AGE-SECRET-KEY-PQ-1" + "Q".repeat(58);
    private static final String SSH = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 ops@example";

    @TempDir
    Path directory;

    private TestNode node;
    private Path file;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
        file = directory.resolve("key");
    }

    @AfterEach
    void close() throws Exception {
        if (node.sidecar != null) {
            node.close();
        }
    }

    @Test
    void aKeyOfAnotherTypeCostsNoOtherKey() throws Exception {
        Files.writeString(file, POST_QUANTUM + "\n" + ONLINE.identity());
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.WARN)) {
            startWith(IDENTITY, file);
            node.backUp("b1");

            assertThat(restore()).startsWith("200 ");
            assertThat(check().status()).isEqualTo(HealthResult.healthy().status());
            assertThat(check().toString()).contains(file.toString(), "skipped", "line 1");
            assertThat(log.events())
                    .filteredOn(event -> event.getFormattedMessage().contains("skipped"))
                    .hasSize(1);
        }
    }

    @Test
    @NeedsUnix("symbolic links")
    void anIdentityFileComesAndGoesAsKubernetesMountsIt() throws Exception {
        Files.createSymbolicLink(file, Path.of("..data/key"));
        startWith(IDENTITY, file);
        node.backUp("b1");
        assertThat(restore())
                .startsWith("422 ")
                .contains("it has no private key", file + " (" + IDENTITY + "): it does not exist");
        assertThat(check().status()).isEqualTo(HealthResult.healthy().status());

        Path version = Files.createDirectory(directory.resolve("..1"));
        Files.writeString(version.resolve("key"), "\uFEFF" + ONLINE.file().reveal());
        Path link = Files.createSymbolicLink(directory.resolve("..data"), version);
        assertThat(restore()).startsWith("200 ");

        Files.delete(link);
        assertThat(restore()).startsWith("422 ");
    }

    @Test
    @NeedsUnix("paths that JSON does not escape")
    void answerAndStatusNameAnUnusableFileAndItsCause() throws Exception {
        Files.writeString(file, "# from paper\n\n" + ONLINE.identity().substring(0, 73) + "O");
        startWith(IDENTITY, file);
        assertThat(node.backUp("b1")).startsWith("200 ");
        assertUnusable(file.toString(), "typing error", "line 3");
        String verification =
                new Operator(node, TestNode.TEST_LOCATION).verify("b1").string("id");
        assertThat(node.get("/jobs/" + verification)).contains("Nothing was decrypted", file.toString(), "line 3");

        Files.writeString(file, ONLINE.identity(), UTF_16LE);
        assertUnusable(file.toString(), "Save the file as UTF-8");
        Files.writeString(file, POST_QUANTUM);
        assertUnusable(file.toString(), "another type");
        Files.writeString(file, "");
        assertUnusable(file.toString(), "empty");
        makeHuge();
        assertUnusable(file.toString(), "larger than 1 MiB");
        Files.delete(file);
        Files.createDirectory(file);
        assertUnusable(file.toString(), "a directory");

        Files.delete(file);
        Files.writeString(file, ONLINE.identity());
        assertThat(check()).isEqualTo(HealthResult.healthy());
    }

    @Test
    void aSupplierThatCannotDecodeItsFileIsNotTakenForOneWithoutAKey() throws Exception {
        Files.writeString(file, "\uFEFF" + ONLINE.identity(), UTF_16LE);
        start(builder -> encryptingTo(ONLINE).apply(builder).decryptWith(() -> {
            try {
                return SecretValue.of(Files.readString(file));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
        node.backUp("b1");
        assertUnusable("another encoding");

        Files.delete(file);
        assertThat(check().status()).isEqualTo(HealthResult.healthy().status());
    }

    @Test
    void privateKeysThatFitNoRecipientFailTheCheckWheneverTheyAppear() throws Exception {
        Files.writeString(file, OTHER.identity());
        startWith(IDENTITY, file);
        assertThat(check().toString())
                .contains("UNHEALTHY", "fit none of the recipients", ONLINE.recipient(), OTHER.recipient())
                .doesNotContain(OTHER.identity().substring(20, 50));
        assertThat(node.backUp("b1")).startsWith("200 ");

        Files.writeString(file, ONLINE.identity());
        assertThat(check()).isEqualTo(HealthResult.healthy());
        Files.writeString(file, OFFLINE.identity());
        assertThat(check().toString()).contains("UNHEALTHY", OFFLINE.recipient());
        Files.delete(file);
        assertThat(check().status()).isEqualTo(HealthResult.healthy().status());
    }

    @Test
    void aSupplierIsAskedAgainOnlyUntilItsKeysFit() throws Exception {
        AtomicReference<TestKey> supplied = new AtomicReference<>(OTHER);
        start(builder -> encryptingTo(ONLINE)
                .apply(builder)
                .decryptWith(() -> supplied.get().file()));
        assertThat(check().toString()).contains("fit none of the recipients");

        supplied.set(ONLINE);
        assertThat(check()).isEqualTo(HealthResult.healthy());
        supplied.set(OTHER);
        assertThat(check()).isEqualTo(HealthResult.healthy());
    }

    @Test
    void noStepOfAChangeOfKeysOrOfTheEndOfEncryptionFailsTheCheck() throws Exception {
        Files.writeString(file, ONLINE.identity() + "\n" + OTHER.identity());
        for (UnaryOperator<BackupsBuilder> recipients :
                List.of(encryptingTo(ONLINE), encryptingTo(OTHER, OFFLINE), BackupsBuilder::allowClear)) {
            start(builder -> recipients.apply(builder).identityFile(file));
            assertThat(check()).isEqualTo(HealthResult.healthy());
        }
    }

    @Test
    void aHugeOrMissingFileOfOtherKeysStopsTheStart() throws Exception {
        makeHuge();
        for (String setting : List.of(SIGNING, ACCEPTED, RECIPIENTS)) {
            assertThatThrownBy(() -> startWith(setting, file))
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("Cannot read " + file + " (" + setting + "): it is larger than 1 MiB");
            assertThatThrownBy(() -> startWith(setting, file + "2"))
                    .hasMessageContaining(file + "2 (" + setting + "): it does not exist");
        }
    }

    @Test
    void aSkippedRecipientNeverLeadsToABackupInClear() throws Exception {
        for (String text : List.of(SSH, "", "# " + OTHER.recipient())) {
            Files.writeString(file, text);
            assertThatThrownBy(() -> startWith(RECIPIENTS, file))
                    .hasMessageStartingWith("Cannot use " + file + " (" + RECIPIENTS + "): ");
        }

        Files.writeString(file, OTHER.recipient() + " # online\n" + SSH);
        startWith(RECIPIENTS, file);
        node.backUp("b1");

        assertThat(list()).contains("\"recipients\":[\"" + OTHER.recipient() + "\"]");
        assertThat(check().toString()).contains("skipped", "line 2");
    }

    @Test
    void aMissingFileWithAUsualNameIsShown() {
        assertThatThrownBy(() -> startWith(RECIPIENTS, "recipients.txt"))
                .hasMessageContaining("recipients.txt (" + RECIPIENTS + "): it does not exist");
    }

    @Test
    void theRecipientsInPlaceOfTheSigningKeyAreWarnedOf() throws Exception {
        Files.writeString(file, OTHER.recipient() + "\n");
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.WARN)) {
            startWith(SIGNING, file);
            assertThat(log.events())
                    .anyMatch(event -> event.getFormattedMessage().contains("only public keys"));
        }
    }

    @Test
    void eachByteOfASigningKeyCounts() throws Exception {
        byte[] key = "\u00ff\u00fe# a key of any bytes \0\r\n".getBytes(ISO_8859_1);
        Files.write(file, key);
        Path other = Files.writeString(directory.resolve("other"), "another signing key");
        start(builder -> builder.signingKey(key));
        node.backUp("b1");

        startWith(SIGNING, other);
        assertThat(restore()).startsWith("422 ").contains(ACCEPTED);
        startWith(SIGNING, file);
        assertThat(restore()).startsWith("200 ");
        startWith(ACCEPTED, other + ", " + file);
        assertThat(restore()).startsWith("200 ");
    }

    @Test
    void theOperatorDecidesWhetherUnsignedBackupsAreAccepted() throws Exception {
        start(builder -> builder);
        node.backUp("b1");

        startWith("backup-accept-unsigned", true);
        assertThat(restore()).startsWith("200 ");
        start(builder -> builder.settings(setting("backup-accept-unsigned", false))
                .signingKey(new byte[16])
                .acceptUnsigned());
        assertThat(restore()).startsWith("422 ").contains("backup-accept-unsigned");
    }

    @Test
    void theLaterSettingWinsAndAReplacedFileIsNotRead() throws Exception {
        Files.writeString(file, OFFLINE.recipient());
        start(builder -> ONLINE.withPrivateKey()
                .apply(builder.settings(setting(RECIPIENTS, "missing"))
                        .settings(setting(RECIPIENTS, file))
                        .settings(setting(IDENTITY, "None"))));
        node.backUp("b1");

        assertThat(restore())
                .contains("it has no private key", OFFLINE.recipient())
                .doesNotContain(ONLINE.recipient());
    }

    @Test
    void noneRemovesEachFileOfTheHost() throws Exception {
        start(builder -> builder.settings(
                        Settings.of(Map.of(SIGNING, "none", ACCEPTED, "none", RECIPIENTS, "none", IDENTITY, "none")))
                .signingKeyFile(file)
                .acceptSigningKeyFile(file)
                .recipientsFile(file)
                .identityFile(file));
        node.backUp("b1");

        assertThat(list()).contains("\"encrypted\":false");
        assertThat(node.sidecar.checks).doesNotContainKey("backup-keys");
    }

    @Test
    void keysThatDoNotFitTogetherNameTheSetting() {
        assertThatThrownBy(() -> startWith(SIGNING, "none")).hasMessageContainingAll("need a signing key", SIGNING);
        assertThatThrownBy(() -> start(builder -> encryptingTo(ONLINE)
                        .apply(builder)
                        .policy(BackupPolicy.at(TEST_LOCATION).proveAt("02:00"))))
                .hasMessageContainingAll("has no private key", IDENTITY);
    }

    @Test
    void aSecretInPlaceOfAPathIsNotShown() throws IOException {
        String secret = ONLINE.identity().substring(20, 50);
        for (String setting : List.of(SIGNING, ACCEPTED, RECIPIENTS, IDENTITY)) {
            List<String> values = setting.equals(IDENTITY)
                    ? List.of(ONLINE.identity(), ONLINE.file().reveal())
                    : List.of(secret, "/Zq/" + secret + "=", secret + "\0", secret + ",,", secret.repeat(20));
            for (String value : values) {
                Throwable failure = catchThrowable(() -> startWith(setting, value));
                assertThat(failure).hasMessageMatching("(?s)(Cannot read )?" + setting + ".*");
                assertThat(Throwables.getStackTrace(failure)).doesNotContain(secret);
            }
        }
    }

    @Test
    void aKeyFileThatIsPastedIntoASettingsFileIsNotShown() throws IOException {
        Files.writeString(file, IDENTITY + "=" + ONLINE.file().reveal());

        assertThatThrownBy(() -> Settings.fromFile(file))
                .hasMessageContaining("line 3")
                .hasMessageNotContaining(ONLINE.identity().substring(20, 50));
    }

    private void assertUnusable(String... words) throws Exception {
        assertThat(restore()).startsWith("422 ").contains(words);
        assertThat(check().status()).isNotEqualTo(HealthResult.healthy().status());
        assertThat(check().toString()).contains(words);
        assertThat(restore() + check())
                .doesNotContain("it has no private key", ONLINE.identity().substring(20, 50));
    }

    private void makeHuge() throws IOException {
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(300_000_000);
        }
    }

    private static Settings setting(String name, Object value) {
        return Settings.of(Map.of(name, value.toString()));
    }

    /** The host sets its own keys after those of the operator. */
    private void startWith(String name, Object value) throws Exception {
        start(builder -> encryptingTo(ONLINE).apply(builder.settings(setting(name, value))));
    }

    private void start(UnaryOperator<BackupsBuilder> settings) throws Exception {
        close();
        node.install(new TestSidecar(), settings);
        node.sidecar.start();
    }

    private String restore() {
        return node.post("/restore?dry_run=files", backupRequest("b1", "\"restore_mode\":\"overwrite\""));
    }

    private String list() {
        return node.get("/backups?location=" + TEST_LOCATION);
    }

    private HealthResult check() throws Exception {
        return node.sidecar.checks.get("backup-keys").check();
    }
}
