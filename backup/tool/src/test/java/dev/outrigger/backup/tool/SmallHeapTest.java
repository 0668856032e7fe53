package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.json.JsonReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the tool in processes with 64 MiB of heap. */
@Tag("slow")
class SmallHeapTest extends ToolTestBase {

    private ProcessBuilder tool(String line) {
        ProcessBuilder process = Run.java(
                home,
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                BackupTool.class.getName());
        process.command().addAll(List.of(line.split(" ")));
        return process;
    }

    @Test
    void twoGigabytesAreExtractedAndAnInterruptedExtractionDoesNotLookWhole() throws Exception {
        long bytes = (1L << 31) + 1;
        backups.backup(
                "b1", backups.table("b1", "big", List.of(List.of(new ShardFile("data", bytes, () -> noise(bytes))))));

        Process interrupted = tool("extract backups b1 --to cut").start();
        await().until(() -> Files.exists(home.resolve("cut/big~incomplete/0~incomplete/data")));
        interrupted.destroy();
        assertThat(interrupted.waitFor()).isNotZero();
        assertThat(tree("cut")).contains("EXTRACTION~incomplete").allMatch(path -> path.contains("~incomplete"));

        Run.of(tool("extract backups b1 --to out")).succeeded();
        assertThat(Files.size(home.resolve("backups/shard-0-big-b1.tar.zst"))).isGreaterThan(bytes);
        assertThat(checksum(Files.newInputStream(home.resolve("out/big/0/data"))))
                .isEqualTo(checksum(noise(bytes)));
    }

    private static InputStream noise(long bytes) {
        // It repeats after more bytes than the window of the compression has.
        byte[] pattern = new byte[9_999_991];
        new SplittableRandom(1).nextBytes(pattern);
        return new BlockInputStream() {
            private long position;

            @Override
            public int read(byte[] buffer, int offset, int length) {
                int from = (int) (position % pattern.length);
                int count = (int) Math.min(Math.min(length, pattern.length - from), bytes - position);
                System.arraycopy(pattern, from, buffer, offset, count);
                position += count;
                return count == 0 && length > 0 ? -1 : count;
            }
        };
    }

    private static long checksum(InputStream content) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(content, new CRC32C())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue();
        }
    }

    @Test
    void fiveThousandBackupsAreListed() throws Exception {
        backups.signWith(TestBackups.KEY);
        Files.writeString(home.resolve("key"), TestBackups.KEY);
        for (int i = 0; i < 5_000; i++) {
            backups.backup("b" + i, backups.table("b" + i, "orders", 0), backups.table("b" + i, "users", 0));
        }

        assertThat(Run.of(tool("list backups --json --signing-key-file key"))
                        .succeeded()
                        .each("backups", "backup_id"))
                .hasSize(5_000)
                .startsWith("b4999");
        assertThat(Run.of(tool("list backups")).succeeded().out()).hasLineCount(5_004);
    }

    @Test
    void aMillionFilesAreShownAndOneIsExtracted() throws Exception {
        List<ShardFile> files = new AbstractList<>() {
            @Override
            public ShardFile get(int index) {
                return TestBackups.file("segment-" + (1_000_000 + index), "x");
            }

            @Override
            public int size() {
                return 1_000_000;
            }
        };
        backups.backup("b1", backups.table("b1", "many", List.of(files)));

        Path json = home.resolve("files.json");
        Run.of(tool("show backups b1 --files --json").redirectOutput(json.toFile()))
                .succeeded();
        int[] shown = {0};
        JsonReader.object(Files.readAllBytes(json), Integer.MAX_VALUE, "files", file -> shown[0]++);
        assertThat(shown[0]).isEqualTo(1_000_000);

        Run.of(tool("extract backups b1 --to out --table many --shard 0 --file segment-1999999"))
                .succeeded();
        assertThat(tree("out")).containsExactly("segment-1999999");
    }
}
