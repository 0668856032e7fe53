package dev.outrigger.backup.tool;

import static dev.outrigger.testing.AgeKey.FIRST;
import static dev.outrigger.testing.AgeKey.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.encryption.ParsedRecipients;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptionTest extends ToolTestBase {

    private static final String WITH_KEY = " --identity-file first";

    private Manifest backup;

    @BeforeEach
    void encryptABackup() throws Exception {
        backups.recipients = ParsedRecipients.parse(FIRST.recipient()).usable();
        backup = backups.small("b1");
        FIRST.writeTo(home.resolve("first"));
        SECOND.writeTo(home.resolve("second"));
    }

    @Test
    void listAndShowNameTheRecipientsWithoutAKey() throws Exception {
        backups.record(backup, Outcome.VERIFIED_STORED);
        backups.recipients = Recipients.NONE;
        backups.small("clear");

        assertThat(run("list backups").succeeded().out())
                .containsPattern("clear .* - +completed, not verified")
                .containsPattern("b1 .* age1ml0z6x\\.\\.\\. +completed, hashes checked 2026")
                .contains(FIRST.recipient());
        assertThat(run("list backups --json").out())
                .contains("\"encrypted\":false,\"recipients\":[]")
                .contains("\"encrypted\":true,\"recipients\":[\"" + FIRST.recipient() + "\"]");
        assertThat(run("show backups b1").succeeded().out()).contains("Encrypted to  " + FIRST.recipient());
    }

    @Test
    void aVerificationWithoutAKeySaysHowLittleItHasChecked() {
        assertThat(run("verify backups b1").succeeded().out())
                .contains("Only the lengths and hashes", "Nothing was decrypted", FIRST.recipient())
                .doesNotContain("intact");
        assertThat(run("verify backups b1 --json").json().string("depth")).isEqualTo("stored");
        assertThat(run("verify backups b1" + WITH_KEY).succeeded().out()).contains("is intact");
        assertThat(run("verify backups b1 --json" + WITH_KEY).json().string("depth"))
                .isEqualTo("content");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shard-0-users-b1.tar.zst.age", "users-b1-metadata.json.age"})
    void damageIsFoundWithAndWithoutAKey(String file) throws Exception {
        TestBackups.flipByte(backups.directory.resolve(file));

        for (String key : List.of("", WITH_KEY)) {
            assertThat(run("verify backups b1" + key)
                            .failed(ExitCode.DAMAGED, "is damaged")
                            .out())
                    .contains("corrupt: " + file);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "extract backups b1 --to out",
                "extract backups b1 --to out --identity-file second",
                "show backups b1 --files",
                "verify backups b1 --identity-file second"
            })
    void aMissingKeyIsNoDamageAndNamesTheRecipients(String line) {
        run(line).failed(ExitCode.KEY_MISSING, "--identity-file", FIRST.recipient());
        assertThat(home.resolve("out")).doesNotExist();
    }

    @Test
    void oneOfSeveralKeysExtractsTheBackup() {
        run("extract backups b1 --to out --identity-file second" + WITH_KEY).succeeded();

        assertThat(home.resolve("out/orders/2/a.txt")).hasContent("orders 2");
        assertThat(home.resolve("out/orders/metadata.json")).content().contains("part-2");
        assertThat(run("show backups b1 --files" + WITH_KEY).succeeded().out()).contains("sub/b.txt");
    }

    @Test
    void keysOfOtherTypesAreSkippedWithANote() throws Exception {
        Files.writeString(home.resolve("first"), FIRST.fileText() + "AGE-SECRET-KEY-PQ-1QQQQ");
        Files.writeString(home.resolve("second"), "AGE-PLUGIN-YUBIKEY-1QQQQ");

        assertThat(run("verify backups b1 --identity-file second" + WITH_KEY)
                        .succeeded()
                        .out())
                .contains("is intact", home.resolve("first").toString(), "2 of 2): line 4", "1 of 2): line 1")
                .doesNotContain("QQQQ");
        run("verify backups b1 --identity-file second").failed(ExitCode.USAGE, "another type", "line 1");
    }

    @Test
    void aHyphenIsTheStandardInput() {
        Run run = Run.withInput(home, FIRST.fileText(), "verify", "backups", "b1", "--identity-file", "-");

        assertThat(run.succeeded().out()).contains("is intact");
        run("list backups --signing-key-file -").failed(ExitCode.USAGE, "standard input", "0 bytes");
        run("list backups --signing-key-file - --identity-file -").failed(ExitCode.USAGE, "both read");
    }

    @Test
    void aKeyFileIsReadAsEditorsAndShellsSaveIt() throws Exception {
        String windows = "\uFEFF" + FIRST.fileText().replace("\n", "\r\n");
        for (byte[] file : List.of(
                windows.getBytes(UTF_8),
                ("# Jürgen's\n\n" + SECOND.fileText() + "  " + FIRST.identity() + " ").getBytes(UTF_8))) {
            Files.write(home.resolve("first"), file);

            assertThat(run("verify backups b1" + WITH_KEY).succeeded().out()).contains("is intact");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-----BEGIN OPENSSH PRIVATE KEY-----, a key of SSH",
        "-----BEGIN AGE ENCRYPTED FILE-----, itself encrypted",
        "age-encryption.org/v1, itself encrypted",
        "age1ml0z6x60r3f7zuhs9pmysgvv4wmyrlm50k344gn9rcz9fj5tc5ls6q0psv, a public key",
        "AGE-SECRET-KEY-1QQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQ, a typing error",
        "# nothing, no key"
    })
    void anotherKindOfKeyFileIsNamedAndNotQuoted(String line, String words) throws Exception {
        Files.writeString(home.resolve("second"), line);

        Run run = run("list backups --verbose" + WITH_KEY + " --identity-file second");

        assertThat(run.failed(ExitCode.USAGE, "(--identity-file 2 of 2): ", words)
                        .err())
                .doesNotContain(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"verify backups b1 --identity-file ", "verify backups ", "list ", ""})
    void aPrivateKeyAmongTheArgumentsIsNotRepeated(String line) {
        Run run = run(line + FIRST.identity() + " --json").failed(ExitCode.USAGE, "is a private key");

        assertThat(run.out() + run.err()).doesNotContain(FIRST.identity());
    }
}
