package dev.outrigger.backup.internal.repository.pieces;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.outrigger.backup.internal.format.archive.ArchiveHeader;
import dev.outrigger.backup.internal.format.archive.KnownFileSkipping;
import dev.outrigger.backup.internal.format.archive.ShardArchiveWriter;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PieceCutterTest {

    private static final int MAX = 64 << 10;
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final Map<String, byte[]> files = new TreeMap<>();
    private final Random random = new Random(1);

    @Test
    void thePiecesTogetherAreTheTarOfAWholeBackup() throws Exception {
        add("empty", 0);
        add("exact", 2 * MAX);
        add("lång/" + "x".repeat(200), MAX + 1);
        IntStream.range(0, 100).forEach(i -> add("small-" + i, i * 160));
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        writer().write(whole, header(NOW), shardFiles(), KnownFileSkipping.NONE);
        ByteArrayOutputStream joined = new ByteArrayOutputStream();

        List<ByteBuffer> pieces = cut(NOW);

        pieces.forEach(piece -> joined.writeBytes(piece.array()));
        assertThat(joined.toByteArray()).isEqualTo(decompress(whole));
        assertThat(pieces).allSatisfy(piece -> assertThat(piece.capacity()).isBetween(1, MAX));
    }

    @Test
    void aLargeFileKeepsItsFullPiecesWhenItIsRenamedAndAppendedTo() throws Exception {
        add("log", 10 * MAX + 100);
        List<ByteBuffer> before = cut(NOW);
        files.put("renamed", Arrays.copyOf(files.remove("log"), 10 * MAX + 200));

        assertThat(addedBytes(before)).isLessThan(5_000);
    }

    @Test
    void aChangeWithinALargeFileCostsOnePiece() throws Exception {
        add("pages", 10 * MAX);
        List<ByteBuffer> before = cut(NOW);
        files.get("pages")[3 * MAX] ^= 1;

        assertThat(addedBytes(before)).isBetween(MAX, MAX + 5_000);
    }

    @Test
    void aNewSmallFileDoesNotMoveTheCutsOfAllLaterOnes() throws Exception {
        IntStream.range(1_000, 1_400).forEach(i -> add("f" + i, 8_000));
        List<ByteBuffer> before = cut(NOW);
        add("f1010a", 8_000);

        assertThat(before).hasSizeGreaterThan(50);
        assertThat(addedBytes(before)).isLessThan(3 * MAX);
    }

    @Test
    void unchangedSmallFilesAreNotSentWithTheHeader() throws Exception {
        IntStream.range(0, 5).forEach(i -> add("f" + i, 2_000));

        assertThat(addedBytes(cut(NOW))).isLessThan(2_000);
    }

    private int addedBytes(List<ByteBuffer> before) throws Exception {
        return cut(NOW.plusSeconds(1)).stream()
                .filter(piece -> !before.contains(piece))
                .mapToInt(ByteBuffer::capacity)
                .sum();
    }

    private void add(String name, int length) {
        byte[] content = new byte[length];
        random.nextBytes(content);
        files.put(name, content);
    }

    private List<ByteBuffer> cut(Instant time) throws Exception {
        List<ByteBuffer> pieces = new ArrayList<>();
        PieceCutter.Receiver receiver = new PieceCutter.Receiver() {
            private final ByteArrayOutputStream piece = new ByteArrayOutputStream();

            @Override
            public void append(byte[] bytes, int offset, int count) {
                piece.write(bytes, offset, count);
            }

            @Override
            public void cut() {
                pieces.add(ByteBuffer.wrap(piece.toByteArray()));
                piece.reset();
            }

            @Override
            public ArchiveSummary finish(long rawBytes, long entries) {
                return new ArchiveSummary(0, "0".repeat(64), rawBytes, entries);
            }
        };

        writer().write(
                        new PieceCutter(receiver, MAX, ShardArchiveWriter.tarBytes(shardFiles())),
                        header(time),
                        shardFiles(),
                        KnownFileSkipping.NONE);
        return pieces;
    }

    private static byte[] decompress(ByteArrayOutputStream stored) throws IOException {
        try (InputStream in = new ZstdInputStreamNoFinalizer(new ByteArrayInputStream(stored.toByteArray()))) {
            return in.readAllBytes();
        }
    }

    private List<ShardFile> shardFiles() {
        return files.entrySet().stream()
                .map(file -> new ShardFile(
                        file.getKey(), file.getValue().length, () -> new ByteArrayInputStream(file.getValue())))
                .toList();
    }

    private static ShardArchiveWriter writer() {
        return new ShardArchiveWriter(Compression.DEFAULT, Recipients.NONE, TransferControl.NONE);
    }

    private static ArchiveHeader header(Instant time) {
        return new ArchiveHeader("product", "1", time, "node", new TableName("users"), ShardDescription.of(0));
    }
}
