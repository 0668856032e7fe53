package dev.outrigger.example.kv;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.example.kv.observe.WorkerPoolCheck;
import dev.outrigger.testing.FaultTable;
import dev.outrigger.testing.RespConnection;
import dev.outrigger.testing.TmpfsMount;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Causes the faults of {@link FaultTable} on a running node, and repairs them as it says. */
@Tag("latency")
@Tag("slow")
@EnabledOnOs(OS.LINUX) // It mounts a tmpfs.
final class FaultsTest {

    @TempDir
    private static Path directory;

    private static Path data;
    private static Path state;
    private static TmpfsMount dataMount;
    private static TmpfsMount stateMount;
    private static OpensslCertificates certificates;

    /** Each test leaves it without a fault. */
    private static NodeProcess node;

    @BeforeAll
    static void start() throws IOException {
        data = Files.createDirectory(directory.resolve("data"));
        state = data.resolve("ops");
        dataMount = TmpfsMount.mount(data, "size=128m");
        stateMount = TmpfsMount.mount(Files.createDirectory(state), "size=1m");
        certificates = new OpensslCertificates(directory);
        startNode();
    }

    private static void startNode() {
        node = NodeProcess.launch(
                directory,
                List.of(
                        Debugger.OPTION,
                        "-Dlogback.configurationFile=failing-log.xml",
                        "-Dlog.fails=" + directory.resolve("log-fails")),
                List.of("--tls-cert=" + certificates.certificate("server"), "--tls-key=" + certificates.key("server")));
        node.awaitService();
        awaitGreen();
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
        }
        stateMount.close();
        dataMount.close();
    }

    @Test
    void aFullDiskNeedsSpace() throws IOException {
        assumeTrue(dataMount.isMounted() && stateMount.isMounted(), "not root");
        FaultTable.Row row = FaultTable.row("full disk");
        int logged = node.log().length();
        Path ballast = data.resolve("ballast");
        try {
            fill(ballast);

            row.awaitOn(node::get, () -> node.log().substring(logged));
        } finally {
            Files.deleteIfExists(ballast);
        }
        awaitGreen();
    }

    @Test
    void aFullStateDirectoryNeedsSpace() throws IOException {
        assumeTrue(dataMount.isMounted() && stateMount.isMounted(), "not root");
        FaultTable.Row row = FaultTable.row("full state directory");
        int logged = node.log().length();
        Path ballast = state.resolve("ballast");
        try {
            fill(ballast);

            row.awaitOn(node::get, () -> node.log().substring(logged));
            assertThat(node.post("/api/v1/backup", backup("refused")).statusCode())
                    .isEqualTo(507);
        } finally {
            Files.deleteIfExists(ballast);
        }
        awaitGreen();
    }

    @Test
    void droppedTablesNeedARestore() throws IOException {
        FaultTable.Row row = FaultTable.row("dropped tables");
        node.post("/api/v1/backup", backup("last"));
        assertThat(NodeJobs.awaitAll(node)).extracting(NodeJobs.Job::state).containsOnly("completed");
        int logged = node.log().length();
        try (RespConnection client = new RespConnection(node.respPort())) {
            assertThat(client.ask("kv.drop lower")).isEqualTo("+OK");
            assertThat(client.ask("kv.drop upper")).isEqualTo("+OK");
        }

        row.awaitOn(node::get, () -> node.log().substring(logged));

        node.post("/api/v1/restore", backup("last"));
        awaitGreen();
    }

    private static String backup(String id) {
        return "{\"backup_id\":\"" + id + "\",\"location\":\"" + fileUrl(data.resolve("backups")) + "\"}";
    }

    @Test
    void aHungLivenessCheckNeedsARestart() throws IOException {
        FaultTable.Row row = FaultTable.row("hung liveness check");
        int logged = node.log().length();
        try (Debugger debugger = Debugger.attach(node)) {
            debugger.hangIn(WorkerPoolCheck.class, "check");

            row.awaitOn(node::get, () -> node.log().substring(logged));

            assertThat(node.get("/health/checks/engine").body()).contains("WorkerPoolCheck.check");
            node.close();
        }
        startNode();
    }

    @Test
    void aLogThatThrowsNeedsARepair() throws IOException {
        FaultTable.Row row = FaultTable.row("throwing log appender");
        Path trigger = Files.createFile(directory.resolve("log-fails"));
        try {
            node.get("/unknown"); // A quiet node logs nothing, not even its probes and scrapes.

            row.awaitOn(node::get, () -> "");
        } finally {
            Files.delete(trigger);
        }
        awaitGreen();
    }

    @Test
    void anExpiredCertificateNeedsANewOne() throws IOException {
        FaultTable.Row row = FaultTable.row("expired certificate");
        int logged = node.log().length();
        certificates.expireServer();

        row.awaitOn(node::get, () -> node.log().substring(logged));

        certificates.renewServer();
        awaitGreen();
    }

    private static void awaitGreen() {
        await("green").untilAsserted(() -> {
            for (String path : List.of("/livez", "/ready", "/health/quick")) {
                assertThat(node.get(path).statusCode()).as(path).isEqualTo(200);
            }
            assertThat(node.get("/api/v1/status").body()).contains("\"message\":\"All is well\"");
        });
    }

    /** Writes to a file until its disk is full. */
    private static void fill(Path file) {
        byte[] block = new byte[1 << 16];
        try (OutputStream out = Files.newOutputStream(file)) {
            while (true) {
                out.write(block);
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left");
        }
    }
}
