package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignedBackupsTest {

    private static final String OVERWRITE = "\"restore_mode\":\"overwrite\"";

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private static byte[] key(int of) {
        byte[] key = new byte[16];
        Arrays.fill(key, (byte) of);
        return key;
    }

    private void start(UnaryOperator<BackupsBuilder> settings) throws Exception {
        if (node.sidecar != null) {
            node.close();
        }
        node.install(new TestSidecar(), settings);
        node.sidecar.start();
    }

    @Test
    void aBackupWithAnotherSignatureIsNotRestored() throws Exception {
        start(builder -> builder.signingKey(key(1)));
        node.backUp("b1");
        assertThat(node.post("/restore?dry_run=metadata", backupRequest("b1", OVERWRITE)))
                .startsWith("200 ");
        start(builder -> builder.signingKey(key(2)).acceptUnsigned());

        assertThat(node.post("/restore", backupRequest("b1", OVERWRITE)))
                .isEqualTo(
                        problem(
                                422,
                                "The signature of backup b1 does not fit this node's key: it was signed with another key, or changed since."
                                        + " Check backup-signing-key-file, in which a final line break counts too."
                                        + " Add an earlier key with backup-accept-signing-key-file (or the application's code: acceptSigningKey). Either change needs a restart."));
        assertThat(node.get("/backups?location=" + TEST_LOCATION)).contains("\"status\":\"corrupt\"");
    }

    @Test
    void anEarlierKeyStaysAcceptedAndItsTombstonesAreSignedAgain() throws Exception {
        start(builder -> builder.signingKey(key(1)));
        node.backUp("b1");

        start(builder -> builder.signingKey(key(2)).acceptSigningKey(key(3)).acceptSigningKey(key(1)));
        assertThat(node.post("/restore?dry_run=metadata", backupRequest("b1", OVERWRITE)))
                .startsWith("200 ");
        node.backUp("b2");

        start(builder -> builder.signingKey(key(1)).acceptSigningKey(key(2)));
        node.await(TestNode.jobIdOf(node.delete("/backups/b1?location=" + TEST_LOCATION)), "completed");
        start(builder -> builder.signingKey(key(2)).acceptSigningKey(key(1)));
        node.await(TestNode.jobIdOf(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");

        start(builder -> builder.signingKey(key(2)));
        assertThat(node.get("/backups?location=" + TEST_LOCATION))
                .contains("b2")
                .doesNotContain("corrupt");
    }

    @Test
    void anUnsignedBackupIsOnlyRestoredIfAccepted() throws Exception {
        start(builder -> builder);
        node.backUp("b1");
        start(builder -> builder.signingKey(key(1)));
        assertThat(node.post("/restore", backupRequest("b1", OVERWRITE)))
                .isEqualTo(problem(
                        422,
                        "This node has a signing key, but backup b1 is not signed. It is older than the key, or somebody has changed it."
                                + " Only if you are sure that it is older, set backup-accept-unsigned (or the application's code: acceptUnsigned), and restart."
                                + " The node then accepts forged backups too."));
        assertThat(node.get("/backups?location=" + TEST_LOCATION)).contains("\"status\":\"corrupt\"");
        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION)).startsWith("422 ");

        start(builder -> builder.acceptUnsigned().signingKey(key(1))); // The order does not matter.
        assertThat(node.post("/restore?dry_run=metadata", backupRequest("b1", OVERWRITE)))
                .startsWith("200 ");
        start(builder -> builder.signingKey(key(1)).acceptUnsigned());
        assertThat(node.post("/restore?dry_run=metadata", backupRequest("b1", OVERWRITE)))
                .startsWith("200 ");
    }
}
