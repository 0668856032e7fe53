package dev.outrigger.backup.internal.format.archive;

import static dev.outrigger.backup.RecordingThrottle.reportingTo;
import static dev.outrigger.backup.internal.format.archive.TestArchive.HEADER;
import static dev.outrigger.backup.internal.format.archive.TestArchive.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.ShardFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardArchiveWriterTest {

    @TempDir
    private Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 65_535, 65_536, 65_537, 131_072})
    void aFileThatIsShorterThanItSaysFails(int length) {
        ShardFile file = new ShardFile("a", length, () -> new ByteArrayInputStream(new byte[length - 1]));

        assertThatThrownBy(() -> write(file))
                .isInstanceOf(ChangedFileException.class)
                .hasMessage(
                        "The file 'a' is shorter than " + length
                                + " bytes, its length in the snapshot. The application's developer must make sure that the files of a snapshot do not change until it is closed.");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4, 65_535, 65_536, 65_537, 131_072})
    void aFileThatIsLongerThanItSaysFails(int length) {
        ShardFile file = new ShardFile("a", length, () -> new ByteArrayInputStream(new byte[length + 1]));

        assertThatThrownBy(() -> write(file))
                .isInstanceOf(ChangedFileException.class)
                .hasMessage(
                        "The file 'a' is longer than " + length
                                + " bytes, its length in the snapshot. The application's developer must make sure that the files of a snapshot do not change until it is closed.");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4, 65_536, 70_000})
    void aFileThatIsReadInDribsIsReadWhole(int length) throws Exception {
        byte[] content = new byte[length];
        Arrays.fill(content, (byte) 7);
        ShardFile file = new ShardFile("a", length, () -> new Dribbling(content));

        TestArchive.of(file).extract(directory);

        assertThat(directory.resolve("a")).hasBinaryContent(content);
    }

    @Test
    void everyFileIsClosedWhateverHappens() {
        AtomicInteger open = new AtomicInteger();
        ShardFile good = new ShardFile("a", 4, () -> new Counted(new ByteArrayInputStream(new byte[4]), open));
        ShardFile bad = new ShardFile("b", 5, () -> new Counted(new ByteArrayInputStream(new byte[4]), open));

        assertThatThrownBy(() -> write(good, bad)).isInstanceOf(ChangedFileException.class);
        assertThat(open).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "__outrigger_metadata__.json",
                "__Outrigger_Metadata__.json",
                "__outrigger_checksums__.json",
                "a\nb",
                "a\u007f"
            })
    void aNameThatNoReaderWouldTakeIsRefusedAtOnce(String name) {
        assertThatThrownBy(() -> write(file(name, 1))).isInstanceOf(TableException.class);
        assertThatThrownBy(() -> write(file("x".repeat(256), 1))).isInstanceOf(TableException.class);
    }

    @Test
    void conflictingNamesAreRefusedAtOnce() {
        assertThatThrownBy(() -> write(file("a", 1), file("a", 1))).isInstanceOf(TableException.class);
        assertThatThrownBy(() -> write(file("a", 1), file("a/b", 1))).isInstanceOf(TableException.class);
        assertThatThrownBy(() -> write(file("a/b", 1), file("a-b", 1), file("a", 1), file("a-", 1)))
                .isInstanceOf(TableException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 511, 5_000_000})
    @Tag("slow")
    void noArchiveIsLongerThanAnnounced(int length) throws Exception {
        byte[] incompressible = new byte[length];
        new Random(length).nextBytes(incompressible);
        String longest = ("\u6587".repeat(85) + "/").repeat(15) + "z";
        List<ShardFile> files = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            files.add(file(i % 2 == 0 ? "f" + i : longest + i, incompressible));
        }

        for (int workers : new int[] {0, 2}) {
            TestArchive archive = TestArchive.of(new Compression(1, workers), files.toArray(ShardFile[]::new));
            assertThat(archive.expected().bytes())
                    .isLessThanOrEqualTo(ShardArchiveWriter.maxBytes(TestArchive.HEADER, files));
            assertThat(archive.expected().rawBytes())
                    .isLessThanOrEqualTo(ShardArchiveWriter.maxBytes(TestArchive.HEADER, files));
        }
    }

    @Test
    void aStreamThatFailsIsNotWrittenToAgain() {
        AtomicInteger writes = new AtomicInteger();
        OutputStream full = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                writes.incrementAndGet();
                throw new IOException("no space");
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                write(0);
            }
        };

        assertThatThrownBy(() -> new ShardArchiveWriter(Compression.DEFAULT, Recipients.NONE, TransferControl.NONE)
                        .write(full, HEADER, List.of(file("a", 2_000_000)), KnownFileSkipping.NONE))
                .isInstanceOf(IOException.class)
                .hasMessage("no space");
        assertThat(writes).hasValue(1);
    }

    @Test
    void theStreamStaysOpen() throws Exception {
        AtomicInteger closed = new AtomicInteger();
        OutputStream watched = new ByteArrayOutputStream() {
            @Override
            public void close() {
                closed.incrementAndGet();
            }
        };

        new ShardArchiveWriter(Compression.DEFAULT, Recipients.NONE, TransferControl.NONE)
                .write(watched, HEADER, List.of(file("a", 10)), KnownFileSkipping.NONE);

        assertThat(closed).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 9, 13})
    void cancellingEndsItBetweenTwoPieces(int piece) {
        AtomicInteger pieces = new AtomicInteger();
        TransferControl pacing = new TransferControl(reportingTo(bytes -> {}), bytes -> {}, () -> {
            if (pieces.incrementAndGet() == piece) {
                throw new CancellationException("enough");
            }
        });

        assertThatThrownBy(() -> new ShardArchiveWriter(Compression.DEFAULT.withWorkers(2), Recipients.NONE, pacing)
                        .write(out, HEADER, List.of(file("a", 2_000_000)), KnownFileSkipping.NONE))
                .isInstanceOf(CancellationException.class)
                .hasMessage("enough");
        assertThat(pieces).hasValue(piece);
    }

    @Test
    void anInterruptStopsTheWriterBetweenTwoPieces() {
        AtomicInteger pieces = new AtomicInteger();
        TransferControl pacing = new TransferControl(
                reportingTo(bytes -> {
                    if (pieces.incrementAndGet() == 10) {
                        Thread.currentThread().interrupt();
                    }
                }),
                bytes -> {},
                () -> {});

        assertThatThrownBy(() -> new ShardArchiveWriter(Compression.DEFAULT, Recipients.NONE, pacing)
                        .write(out, HEADER, List.of(file("a", 2_000_000)), KnownFileSkipping.NONE))
                .isInstanceOf(InterruptedException.class);
        assertThat(pieces).hasValue(10);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void anInterruptDuringAReadIsReportedAsAnInterrupt() throws Exception {
        Path path = Files.write(directory.resolve("a"), new byte[100]);
        TransferControl pacing =
                new TransferControl(reportingTo(bytes -> Thread.currentThread().interrupt()), bytes -> {}, () -> {});

        assertThatThrownBy(() -> new ShardArchiveWriter(Compression.DEFAULT, Recipients.NONE, pacing)
                        .write(
                                out,
                                HEADER,
                                List.of(new ShardFile("a", 100, () -> Channels.newInputStream(FileChannel.open(path)))),
                                KnownFileSkipping.NONE))
                .isInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }

    private void write(ShardFile... files) throws Exception {
        new ShardArchiveWriter(Compression.DEFAULT, Recipients.NONE, TransferControl.NONE)
                .write(out, HEADER, List.of(files), KnownFileSkipping.NONE);
    }

    /** Returns a few bytes at a time. */
    private static final class Dribbling extends ByteArrayInputStream {

        Dribbling(byte[] content) {
            super(content);
        }

        @Override
        public synchronized int read(byte[] buffer, int offset, int length) {
            return super.read(buffer, offset, Math.min(length, 1000));
        }
    }

    private static final class Counted extends java.io.FilterInputStream {

        private final AtomicInteger open;

        Counted(InputStream in, AtomicInteger open) {
            super(in);
            this.open = open;
            open.incrementAndGet();
        }

        @Override
        public void close() throws IOException {
            open.decrementAndGet();
            super.close();
        }
    }
}
