package dev.outrigger.example.kv;

import static dev.outrigger.testing.AgeKey.FIRST;
import static dev.outrigger.testing.AgeKey.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.AgeKey;
import dev.outrigger.testing.RespConnection;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The options for keys, on a process of kv-node. */
@Tag("slow")
class EncryptingNodeTest {

    @TempDir
    Path directory;

    private Path root;
    private Path identity;

    @BeforeEach
    void writeSigningKeys() throws IOException {
        root = Files.createDirectory(directory.resolve("backups"));
        identity = directory.resolve("identity");
        Files.writeString(directory.resolve("old"), "the earlier signing key");
        Files.writeString(directory.resolve("new"), "the current signing key");
    }

    @Test
    void thePrivateKeyIsNeededOnlyForTheRestoreAndEarlierKeysStillWork() throws IOException {
        try (NodeProcess node = start("old", FIRST, "old")) {
            assertThat(node.log()).contains(identity + " (identity file): it does not exist");
            assertThat(ask(node, "SET greeting hello")).isEqualTo("+OK");
            assertThat(node.post("/api/v1/backup", request("")).statusCode()).isEqualTo(200);
            assertThat(root.toFile().list()).anyMatch(name -> name.endsWith(".tar.zst.age"));
            assertRefusesToRestore(node);
        }

        try (NodeProcess node = start("new", SECOND, "old")) {
            SECOND.writeTo(identity);
            assertRefusesToRestore(node);

            String both = SECOND.fileText() + FIRST.fileText();
            Files.writeString(identity, "\uFEFF" + both.replace("\n", "\r\n"));
            String job = NodeJobs.json(restore(node)).string("job_id");
            assertThat(NodeJobs.awaitEnd(node, job).state()).isEqualTo("completed");
            assertThat(ask(node, "EXISTS greeting")).isEqualTo(":1");

            Files.delete(identity);
            assertRefusesToRestore(node);
            assertThat(node.log() + node.get("/api/v1/jobs").body()).doesNotContain("AGE-SECRET-KEY", "signing key");
        }
    }

    @Test
    void aBackupFromBeforeTheFirstKeysIsRestoredIfUnsignedOnesAreAccepted() throws Exception {
        try (NodeProcess node =
                NodeProcess.start(Files.createDirectory(directory.resolve("plain-node")), "--backup-root=" + root)) {
            assertThat(node.post("/api/v1/backup", request("")).statusCode()).isEqualTo(200);
        }

        try (NodeProcess node = NodeProcess.start(
                Files.createDirectory(directory.resolve("new-node")),
                "--backup-root=" + root,
                "--backup-signing-key-file=" + directory.resolve("new"),
                "--backup-accept-unsigned",
                "--backup-recipient=" + FIRST.recipient())) {
            assertThat(NodeJobs.awaitEnd(node, NodeJobs.json(restore(node)).string("job_id"))
                            .state())
                    .isEqualTo("completed");
        }
    }

    @Test
    void variablesAloneEncryptBackupsAndTheStatusNamesAWrongFile() throws IOException {
        try (RandomAccessFile largerThanTheHeap = new RandomAccessFile(identity.toFile(), "rw")) {
            largerThanTheHeap.setLength(300_000_000);
        }
        try (NodeProcess node = NodeProcess.startWith(
                directory,
                "OUTRIGGER_BACKUP_LOCATION=" + root,
                "OUTRIGGER_BACKUP_SIGNING_KEY_FILE=" + directory.resolve("new"),
                "OUTRIGGER_BACKUP_RECIPIENTS_FILE=" + Files.writeString(directory.resolve("public"), FIRST.recipient()),
                "OUTRIGGER_BACKUP_IDENTITY_FILE=" + identity)) {
            assertThat(node.post("/api/v1/backup", request("")).statusCode()).isEqualTo(200);

            assertThat(restore(node).body())
                    .contains(identity + " (backup-identity-file): it is larger than 1 MiB", FIRST.recipient());
            await().untilAsserted(() -> assertThat(node.get("/api/v1/status").body())
                    .contains(identity + " (backup-identity-file): it is larger than 1 MiB"));
        }
    }

    @Test
    void aRecipientWithATypingErrorStopsTheStart() throws UsageException {
        Options options = Options.parse(
                "--port=0",
                "--ops-port=0",
                "--data=" + directory.resolve("data"),
                "--backup-signing-key-file=" + directory.resolve("new"),
                "--backup-recipient=" + FIRST.recipient().replace("ml0", "m0l"));
        try (Node node = new Node(options)) {
            assertThatThrownBy(node::start)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("The recipient '", "typing error");
        }
    }

    private NodeProcess start(String signingKey, AgeKey key, String acceptedKey) throws IOException {
        return NodeProcess.start(
                Files.createDirectory(directory.resolve(signingKey + "-node")),
                "--backup-root=" + root,
                "--backup-signing-key-file=" + directory.resolve(signingKey),
                "--backup-accept-signing-key-file=" + directory.resolve(acceptedKey),
                "--backup-recipient=" + key.recipient(),
                "--backup-identity-file=" + identity);
    }

    private void assertRefusesToRestore(NodeProcess node) {
        HttpResponse<String> answer = restore(node);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(422);
        assertThat(answer.body()).contains(FIRST.recipient());
    }

    private HttpResponse<String> restore(NodeProcess node) {
        return node.post("/api/v1/restore", request(",\"restore_mode\":\"overwrite\""));
    }

    private String request(String more) {
        return "{\"backup_id\":\"b1\",\"location\":\"" + root + "\"" + more + "}";
    }

    private static String ask(NodeProcess node, String command) {
        return RespConnection.askOnce(node.respPort(), command);
    }
}
