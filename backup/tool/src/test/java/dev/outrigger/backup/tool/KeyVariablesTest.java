package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.testing.AgeKey;
import dev.outrigger.testing.NeedsUnix;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The keys that the commands other than {@code restore} take from the variables of a node. */
class KeyVariablesTest extends ToolTestBase {

    private static final String SIGNING = "OUTRIGGER_BACKUP_SIGNING_KEY_FILE";
    private static final String ACCEPTED = "OUTRIGGER_BACKUP_ACCEPT_SIGNING_KEY_FILE";
    private static final String UNSIGNED = "OUTRIGGER_BACKUP_ACCEPT_UNSIGNED";
    private static final String IDENTITY = "OUTRIGGER_BACKUP_IDENTITY_FILE";

    private static final String LIST = "list backups";
    private static final String SHOW = "show backups b1";
    private static final String VERIFY = "verify backups b1";
    private static final String EXTRACT = "extract backups b1 --to out";
    static final List<String> COMMANDS = List.of(LIST, SHOW, VERIFY, EXTRACT);

    private final Map<String, String> variables = new HashMap<>();

    @BeforeEach
    void writeKeysAndSignedBackup() throws Exception {
        Files.writeString(home.resolve("right.key"), TestBackups.KEY);
        Files.writeString(home.resolve("wrong.key"), "another key of more than 16 bytes");
        Files.writeString(home.resolve("short.key"), "hunter2");
        Files.createDirectory(home.resolve("secrets"));
        AgeKey.FIRST.writeTo(home.resolve("first.key"));
        AgeKey.SECOND.writeTo(home.resolve("second.key"));
        backups.signWith(TestBackups.KEY);
        backups.small("b1");
    }

    private void encrypt() throws Exception {
        backups.recipients = new Recipients(List.of(AgeKey.FIRST.recipient()));
        backups.small("b1");
    }

    private Run tool(String line) throws Exception {
        return tool(variables, line);
    }

    /** Moves away what {@code extract} has written, so that the same command can run again. */
    private Run tool(Map<String, String> environment, String line) throws Exception {
        if (Files.exists(home.resolve("out"))) {
            Files.move(
                    home.resolve("out"), Files.createTempDirectory(home, "old").resolve("out"));
        }
        return Run.in(home, environment, false, line.split(" "));
    }

    private static String signature(Run run) {
        return run.json().has("backups")
                ? run.each("backups", "signature").get(0)
                : run.json().string("signature");
    }

    @ParameterizedTest
    @FieldSource("COMMANDS")
    void eachCommandUsesTheKeysAndNamesTheirVariablesOnTheStandardError(String command) throws Exception {
        encrypt();
        variables.putAll(Map.of(SIGNING, "wrong.key", ACCEPTED, "right.key", IDENTITY, "first.key"));

        Run run = tool(command + " --json");

        assertThat(run.err())
                .isEqualTo("outrigger-backup-tool: Using " + IDENTITY + ", " + SIGNING + ", " + ACCEPTED
                        + " from the environment.\n");
        assertThat(signature(run.succeeded())).isEqualTo("valid");
        assertThat(run.out())
                .isEqualTo(tool(Map.of(), command + " --json --signing-key-file right.key --identity-file first.key")
                        .out());
    }

    @ParameterizedTest
    @FieldSource("COMMANDS")
    void withoutVariablesNoneIsMentioned(String command) throws Exception {
        variables.putAll(Map.of(SIGNING, "none", IDENTITY, "none", "OUTRIGGER_PORT", "tcp://127.0.0.1:8080"));

        Run run = tool(command).succeeded();

        assertThat(run.out() + run.err()).doesNotContain("OUTRIGGER_");
    }

    @ParameterizedTest
    @FieldSource("COMMANDS")
    void anOptionReplacesTheVariablesOfItsKindAndStillFailsTheCommand(String command) throws Exception {
        variables.putAll(Map.of(SIGNING, "right.key", UNSIGNED, "maybe", IDENTITY, "short.key"));

        Run run = tool(command + " --signing-key-file wrong.key --identity-file first.key");

        assertThat(run.failed(ExitCode.SIGNATURE, "does not fit").err()).doesNotContain("OUTRIGGER_");
    }

    @Test
    void aSignatureThatContradictsTheKeyFailsVerifyEvenIfUnsignedBackupsAreAccepted() throws Exception {
        backups.edit("b1-cluster-metadata.json", text -> text.replace("node-1", "node-2"));
        tool(VERIFY).succeeded();

        variables.put(SIGNING, "right.key");
        tool(VERIFY).failed(ExitCode.SIGNATURE, "does not fit", SIGNING);
        variables.put(UNSIGNED, "true");
        tool(VERIFY + " --json").failed(ExitCode.SIGNATURE, "does not fit").json();
    }

    @Test
    void aSignatureThatContradictsTheKeyOnlyWarnsInTheOtherCommands() throws Exception {
        variables.put(SIGNING, "wrong.key");

        for (String command : List.of(LIST, SHOW, SHOW + " --files", EXTRACT)) {
            assertThat(signature(tool(command + " --json").warned("b1", SIGNING)))
                    .isEqualTo("invalid");
            assertThat(withoutNoteOnSignatures(tool(command)))
                    .isEqualTo(withoutNoteOnSignatures(tool(Map.of(), command)));
        }
        assertThat(home.resolve("out/users/0/a.txt")).hasContent("users 0");
    }

    private static List<String> withoutNoteOnSignatures(Run run) {
        return run.out()
                .lines()
                .filter(line -> !line.matches("(Signatures were|The signature was|The backup is) not .*"))
                .toList();
    }

    @Test
    void aWrongLineEndIsNamedWithoutThePathOfTheKey() throws Exception {
        Files.writeString(home.resolve("echoed.key"), TestBackups.KEY + "\n");
        variables.put(ACCEPTED, "wrong.key,echoed.key");

        Run run = tool(VERIFY).failed(ExitCode.SIGNATURE, "file 2 of " + ACCEPTED + " without the line end");

        assertThat(run.err()).doesNotContain("echoed");
    }

    @ParameterizedTest
    @FieldSource("COMMANDS")
    void anUnsignedBackupFailsVerifyAndWarnsElsewhereUnlessTheVariablesAcceptIt(String command) throws Exception {
        backups.signer = ManifestSigner.NONE;
        backups.small("b1");
        variables.put(SIGNING, "right.key");
        if (command.equals(VERIFY)) { // A forger could otherwise just remove the signature.
            tool(command).failed(ExitCode.SIGNATURE, "not signed", UNSIGNED);
        } else {
            assertThat(signature(tool(command + " --json").warned("b1", "not signed")))
                    .isEqualTo("invalid");
        }

        variables.put(UNSIGNED, "true");
        Run accepted = tool(command + " --json").succeeded();
        assertThat(signature(accepted)).isEqualTo("not_checked");
        assertThat(accepted.variables()).containsExactly(SIGNING, UNSIGNED);
    }

    @Test
    void listWarnsOnlyOfTheBackupsThatTheNodeWouldRefuse() throws Exception {
        backups.signer = ManifestSigner.NONE;
        backups.small("unsigned");
        backups.signWith("the key of last year");
        backups.small("old");
        backups.write(backups.backup("gone").withStatus(ManifestStatus.DELETED));
        variables.putAll(Map.of(SIGNING, "right.key", UNSIGNED, "true"));

        Run run = tool(LIST + " --json").warned(SIGNING + ": old. ");

        assertThat(run.each("backups", "signature")).containsExactly("invalid", "not_checked", "valid");
    }

    static Stream<Arguments> unusableVariables() {
        return Stream.of(
                Arguments.of(SIGNING, "absent.key", "does not exist"),
                Arguments.of(SIGNING, "c2VjcmV0/c2lnbmluZyBrZXk", "does not exist"),
                Arguments.of(SIGNING, "short.key", "it has 7 bytes"),
                Arguments.of(SIGNING, "secrets", "it is a directory"),
                Arguments.of(SIGNING, "\"\"", "is malformed"),
                Arguments.of(ACCEPTED, "c2VjcmV0,none", "is malformed"),
                Arguments.of(UNSIGNED, "maybe", "true or false"),
                Arguments.of(IDENTITY, "offline.key", "does not exist"),
                Arguments.of(IDENTITY, "short.key", "a text that is no key"),
                Arguments.of(IDENTITY, AgeKey.FIRST.identity(), "is malformed"));
    }

    @ParameterizedTest
    @MethodSource("unusableVariables")
    void anUnusableVariableIsNamedWithoutItsValueAndFailsOnlyACheckOfSignatures(String name, String value, String cause)
            throws Exception {
        variables.put(name, value);

        for (String command : COMMANDS) {
            if (command.equals(VERIFY) && List.of(SIGNING, ACCEPTED).contains(name)) {
                Run run = tool(command).failed(ExitCode.USAGE, name, cause);
                assertThat(run.err()).doesNotContain(value, home.toString());
                continue;
            }
            for (String line : List.of(command, command + " --json --verbose")) {
                Run run = tool(line).warned(name, cause);

                assertThat(run.variables()).isEmpty();
                assertThat(run.err()).doesNotContain(value, "hunter2", home.toString());
                assertThat(run.out()).isEqualTo(tool(Map.of(), line).out());
            }
        }
    }

    @Test
    @NeedsUnix("file modes")
    void aKeyFileThatOnlyTheNodeMayReadWarns() throws Exception {
        Path key = Files.setPosixFilePermissions(home.resolve("right.key"), Set.of());
        assumeFalse(Files.isReadable(key), "root reads every file");
        variables.put(SIGNING, "right.key");

        tool(LIST).warned(SIGNING, "permission is denied");
        tool(VERIFY).failed(ExitCode.USAGE, SIGNING, "permission is denied");
    }

    @Test
    @NeedsUnix("named pipes")
    void aPipeWithoutAWriterBlocksNoCommand() throws Exception {
        Run.of(new ProcessBuilder("mkfifo", home.resolve("fifo").toString())).succeeded();
        variables.put(SIGNING, "fifo");

        tool(LIST).warned(SIGNING, "a pipe");
    }

    @Test
    void aBackupOfAnUnusableKeyDoesNotContradictTheOtherKeys() throws Exception {
        variables.putAll(Map.of(SIGNING, "wrong.key", ACCEPTED, "absent.key"));

        Run run = tool(SHOW + " --json").warned("No signature is checked", ACCEPTED);

        assertThat(signature(run)).isEqualTo("not_checked");
        assertThat(run.variables()).isEmpty();
    }

    @Test
    void anIdentityThatDoesNotFitFailsOnlyWhatNeedsTheContent() throws Exception {
        encrypt();
        variables.put(IDENTITY, "second.key");

        tool(LIST).succeeded();
        tool(SHOW).succeeded();
        assertThat(tool(VERIFY)
                        .warned(IDENTITY + " has only the private key of")
                        .out())
                .isEqualTo(tool(Map.of(), VERIFY).out());
        tool(EXTRACT).failed(ExitCode.KEY_MISSING, IDENTITY + " has only the private key of");
    }

    @Test
    void aSkippedKeyOfAnotherTypeIsAWarningAndNoNote() throws Exception {
        Files.writeString(home.resolve("mixed.key"), "AGE-PLUGIN-YUBIKEY-1ABC\n" + AgeKey.FIRST.fileText());
        variables.put(IDENTITY, "mixed.key");

        assertThat(tool(LIST).warned("skipped in the file of " + IDENTITY).out())
                .isEqualTo(tool(Map.of(), LIST).out());
    }

    @Test
    void aDirectoryNeitherUsesNorChecksTheVariablesForS3() throws Exception {
        variables.putAll(Map.of("OUTRIGGER_S3_ENDPOINT", "no URL", "OUTRIGGER_S3_REGION", "garage"));

        assertThat(tool(LIST).succeeded().err()).isEmpty();
    }
}
