package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.s3.FakeS3;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Parts of uploads for which no memory is left are in files of the state directory. They have no name, but Linux shows them. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class SpooledPartsTest {

    private static final String MARKER = "MARKER-OF-THE-DATA";

    /** Each reserves more than 2 of the 32 MiB. */
    private static final int SHARDS = 20;

    private static final int NOISE_BYTES = 2 << 20;

    @TempDir
    Path directory;

    @Test
    void aPartOfAClearBackupShowsItsData() throws Exception {
        assertThat(spooled(builder -> builder)).isNotEmpty().allMatch(part -> part.contains(MARKER));
    }

    @Test
    void aPartOfAnEncryptedBackupDoesNot() throws Exception {
        assertThat(spooled(TestKey.encryptingTo(TestKey.ONLINE)))
                .isNotEmpty()
                .allMatch(part -> part.startsWith("age-encryption.org/v1\n") && !part.contains(MARKER));
    }

    private List<String> spooled(UnaryOperator<BackupsBuilder> keys) throws Exception {
        List<String> parts = new CopyOnWriteArrayList<>();
        try (FakeS3 s3 = new FakeS3();
                NodeAtRealStore at = new NodeAtRealStore(
                        directory,
                        "s3://backups/kv",
                        builder -> keys.apply(builder.s3(s3.settings().build()).parallelShards(SHARDS)))) {
            addNoise(at.node.tables);
            s3.fault = call -> {
                synchronized (parts) {
                    if (call.operation().equals("PutObject") && call.key().contains("/shard-") && parts.isEmpty()) {
                        parts.addAll(await().ignoreExceptions().until(this::completeParts, found -> !found.isEmpty()));
                    }
                }
                return Optional.empty();
            };
            assertThat(at.post("/backup", at.request("b1", ",\"table_names\":[\"noise\"]")))
                    .contains("\"status\":\"completed\"");
        }
        return parts;
    }

    /** Noise is not compressed, so the marker in its middle stays as it is. */
    private void addNoise(TestTables tables) throws IOException {
        tables.put(
                "noise",
                IntStream.range(0, SHARDS)
                        .boxed()
                        .collect(Collectors.toMap(shard -> shard + "/noise.bin", shard -> "")));
        byte[] noise = new byte[NOISE_BYTES];
        new Random(1).nextBytes(noise);
        System.arraycopy(MARKER.getBytes(UTF_8), 0, noise, noise.length / 2, MARKER.length());
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(path -> path.endsWith("noise.bin")).toList()) {
                Files.write(file, noise);
            }
        }
    }

    private List<String> completeParts() throws IOException {
        List<String> parts = new ArrayList<>();
        try (DirectoryStream<Path> open = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path link : open) {
                Path file = Files.readSymbolicLink(link);
                if (file.startsWith(directory.toRealPath())
                        && file.toString().contains(".part")
                        && Files.size(link) > NOISE_BYTES) {
                    parts.add(Files.readString(link, ISO_8859_1));
                }
            }
        }
        return parts;
    }
}
