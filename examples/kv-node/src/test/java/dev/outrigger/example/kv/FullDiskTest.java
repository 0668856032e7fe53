package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.testing.RespConnection;
import dev.outrigger.testing.TmpfsMount;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A node on a small file system of its own, which only root can mount. */
@Tag("slow")
@EnabledOnOs(OS.LINUX) // It mounts a tmpfs.
final class FullDiskTest {

    private static final int MEGABYTE = 1 << 20;

    @TempDir
    private Path directory;

    private Path disk;
    private TmpfsMount mount;

    @BeforeEach
    void mount() throws IOException {
        disk = Files.createDirectory(directory.resolve("data"));
        mount = TmpfsMount.mount(disk, "size=128m");
        assumeTrue(mount.isMounted(), "not root");
    }

    @AfterEach
    void unmount() {
        mount.close();
    }

    @Test
    void theNodeSaysWhatToDoAndRecoversWhenTheDiskHasSpace() throws IOException {
        try (NodeProcess node = NodeProcess.start(directory)) {
            Path ballast = disk.resolve("ballast");
            fill(ballast, Files.getFileStore(disk).getUsableSpace() - 2 * MEGABYTE);
            writeUntilRefused(node.respPort());

            await().untilAsserted(() -> assertThat(node.get("/ready?verbose").body())
                    .containsPattern("\\[-]disk failed: .*\\. Free space on the disk")
                    .containsPattern("\\[-]rocksdb failed: .*\\. Free space on the disk"));
            Files.delete(ballast);
            await().untilAsserted(() ->
                    assertThat(node.get("/ready?verbose").statusCode()).isEqualTo(200));
        }
    }

    private static void fill(Path file, long bytes) throws IOException {
        byte[] block = new byte[MEGABYTE];
        try (OutputStream out = Files.newOutputStream(file)) {
            for (long written = 0; written < bytes; written += block.length) {
                out.write(block);
            }
        }
    }

    private static void writeUntilRefused(int port) throws IOException {
        String value = "x".repeat(10_000);
        try (RespConnection client = new RespConnection(port)) {
            String reply = "+OK";
            for (int i = 0; i < 10_000 && reply.equals("+OK"); i++) {
                reply = client.ask("set key" + i + " " + value);
            }
            assertThat(reply).startsWith("-MISCONF");
        }
    }
}
