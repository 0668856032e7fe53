package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.RealTempDirectories;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose location is a real file system without hard links. Skipped where this process may not mount one. */
@Tag("slow")
class RcloneMountTest {

    private static final String INCREMENTAL = ",\"rule\":\"default\"";

    @TempDir(factory = RealTempDirectories.class)
    Path directory;

    /** Shows one local directory in another. */
    private record Mount(Running rclone, Path point) implements AutoCloseable {

        static Mount of(Path remote, Path point, String cacheMode) {
            Path home = point.resolveSibling("");
            Running rclone = Running.start(
                    home,
                    "rclone",
                    List.of(
                            Programs.path("rclone"),
                            "--config=/dev/null",
                            "--cache-dir=" + home.resolve("cache"),
                            "--vfs-cache-mode=" + cacheMode,
                            "--attr-timeout=1ms", // Shows in a short backup what a long one would meet.
                            "mount",
                            remote.toString(),
                            point.toString()));
            Mount mount = new Mount(rclone, point);
            await().until(() -> !rclone.isAlive() || mount.isMounted());
            assumeTrue(rclone.isAlive(), () -> "this process may not mount: " + rclone.output());
            return mount;
        }

        private boolean isMounted() throws IOException {
            return Files.getFileStore(point).type().equals("fuse.rclone");
        }

        @Override
        public void close() {
            try (rclone) {
                rclone.terminate(); // It unmounts before it ends.
                rclone.awaitEnd();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "writes"})
    void withTheOverrideBackupsAreWrittenCleanedAndRestored(String cacheMode) throws Exception {
        Path remote = Files.createDirectory(directory.resolve("remote"));
        Path point = Files.createDirectory(directory.resolve("share")).toRealPath();
        try (Mount share = Mount.of(remote, point, cacheMode)) {
            try (NodeAtRealStore at = node("strict", share, false)) {
                assertThat(at.check().message().orElseThrow()).contains("has no hard links");
                assertThat(at.backUp("b1")).startsWith("502").contains("allow-unconditional-store");
            }
            assertThat(point).isEmptyDirectory();

            try (NodeAtRealStore at = node("lenient", share, true)) {
                assertThat(at.check().message()).isEmpty();
                backUpCleanAndRestore(at);
                assertThat(point.resolve("pieces")).isNotEmptyDirectory();
            }
            try (Stream<Path> files = Files.walk(point)) {
                assertThat(files)
                        .noneMatch(file -> file.getFileName().toString().matches("\\..*|outrigger-probe.*"));
            }
        }
    }

    private NodeAtRealStore node(String name, Mount share, boolean override) throws IOException {
        String root = share.point().toString();
        return new NodeAtRealStore(
                Files.createDirectory(directory.resolve(name)),
                root,
                builder -> builder.policy(BackupPolicy.at(root).incremental(5))
                        .settings(Settings.of(Map.of("allow-unconditional-store", String.valueOf(override)))));
    }

    private static void backUpCleanAndRestore(NodeAtRealStore at) throws IOException {
        at.addLargeTable();
        // A file with holes cannot be written to this mount.
        at.node.tables.put("zeroes", Map.of("0/data/zeroes", "\0".repeat(1 << 20)));
        assertThat(at.backUp("whole")).startsWith("200");
        assertThat(at.post("/backup", at.request("b1", INCREMENTAL))).startsWith("200");
        at.node.tables.put("later", Map.of("0/data/rows", "new"));
        assertThat(at.post("/backup", at.request("b2", INCREMENTAL))).startsWith("200");
        Map<String, Integer> backedUp = at.data();

        at.run(Method.DELETE, "/backups/b1");
        at.run(Method.POST, "/gc");
        assertThat(at.run(Method.POST, "/backups/b2/verify").string("status")).isEqualTo("fine");

        at.node.tables.put("large", Map.of("0/data/noise", "lost"));
        assertThat(at.restore("b2", "")).startsWith("202");
        assertThat(at.data()).isEqualTo(backedUp);
    }
}
