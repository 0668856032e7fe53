package dev.outrigger.backup.internal.format.archive;

import static dev.outrigger.backup.internal.format.archive.TestArchive.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.spi.Throttle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedArchiveTest {

    @TempDir
    private Path outside;

    @Test
    void everyFlippedByteIsDetected() throws Exception {
        TestArchive archive = TestArchive.of(file("a", 300), file("d/" + "n".repeat(120), 20));
        Path destination = Files.createDirectory(outside.resolve("destination"));

        for (int i = 0; i < archive.bytes().length; i++) {
            byte[] flipped = archive.bytes().clone();
            flipped[i] ^= (byte) 0xff;
            Path into = Files.createDirectory(destination.resolve("" + i));

            assertThatThrownBy(() -> archive.withBytes(flipped).extract(into))
                    .as("byte %d", i)
                    .isInstanceOf(CorruptArchiveException.class);
        }
        try (var there = Files.list(outside)) {
            assertThat(there).containsExactly(destination);
        }
    }

    @Test
    void everyFlippedBitIsDetected() throws Exception {
        TestArchive archive = TestArchive.of(file("a", 30));

        for (int i = 0; i < archive.bytes().length * 8; i++) {
            byte[] flipped = archive.bytes().clone();
            flipped[i / 8] ^= (byte) (1 << i % 8);

            assertThatThrownBy(() -> archive.withBytes(flipped).verify())
                    .as("bit %d", i)
                    .isInstanceOf(CorruptArchiveException.class);
        }
    }

    @Test
    void everyTruncationIsDetected() throws Exception {
        TestArchive archive = TestArchive.of(file("a", 300), file("d/b", 20));

        for (int length = 0; length < archive.bytes().length; length++) {
            TestArchive truncated = archive.truncated(length);

            assertThatThrownBy(truncated::verify).as("length %d", length).isInstanceOf(CorruptArchiveException.class);
        }
    }

    @Test
    void oneAdditionalByteIsDetected() throws Exception {
        TestArchive archive = TestArchive.of(file("a", 300));

        assertThatThrownBy(() -> archive.truncated(archive.bytes().length + 1).verify())
                .isInstanceOf(CorruptArchiveException.class);
    }

    @Test
    void anotherArchiveIsDetected() throws Exception {
        TestArchive archive = TestArchive.of(file("a", new byte[] {1}));
        TestArchive other = TestArchive.of(file("a", new byte[] {2}));

        assertThatThrownBy(() -> archive.withBytes(other.bytes()).verify()).isInstanceOf(CorruptArchiveException.class);
    }

    @Test
    void eachExpectedValueIsCompared() throws Exception {
        TestArchive archive = TestArchive.of(file("a", 300));
        ArchiveSummary right = archive.expected();
        String other = "0".repeat(64);

        for (ArchiveSummary wrong : Arrays.asList(
                summary(right, 1, right.sha256(), 0, 0),
                summary(right, -1, right.sha256(), 0, 0),
                summary(right, 0, other, 0, 0),
                summary(right, 0, right.sha256(), 512, 0),
                summary(right, 0, right.sha256(), -512, 0),
                summary(right, 0, right.sha256(), 0, 1),
                summary(right, 0, right.sha256(), 0, -1))) {
            assertThatThrownBy(() -> new TestArchive(archive.bytes(), wrong).verify())
                    .as("%s", wrong)
                    .isInstanceOf(CorruptArchiveException.class)
                    .hasMessageStartingWith("the archive ");
        }
    }

    private static ArchiveSummary summary(
            ArchiveSummary right, long bytes, String sha256, long rawBytes, long entries) {
        return new ArchiveSummary(
                right.bytes() + bytes, sha256, right.rawBytes() + rawBytes, right.entries() + entries);
    }

    @Test
    void aNetworkFailureIsNotReportedAsACorruptArchive() throws Exception {
        TestArchive archive = TestArchive.of(file("a", 300));
        IOException reset = new IOException("connection reset");
        IllegalStateException closed = new IllegalStateException("client is closed");

        for (int length = 0; length <= archive.bytes().length; length++) {
            byte[] part = Arrays.copyOf(archive.bytes(), length);
            assertThatThrownBy(() -> read(new Broken(part, reset), archive.expected(), TransferControl.NONE))
                    .isSameAs(reset);
            assertThatThrownBy(() -> read(new Broken(part, closed), archive.expected(), TransferControl.NONE))
                    .isSameAs(closed);
        }
    }

    @Test
    void aCancellationStopsTheReaderBetweenTwoPieces() throws Exception {
        TestArchive archive = TestArchive.of(file("a", 2_000_000));
        AtomicInteger pieces = new AtomicInteger();
        TransferControl pacing = new TransferControl(Throttle.NONE, bytes -> {}, () -> {
            if (pieces.incrementAndGet() == 4) {
                throw new CancellationException("enough");
            }
        });

        assertThatThrownBy(() -> read(new ByteArrayInputStream(archive.bytes()), archive.expected(), pacing))
                .isInstanceOf(CancellationException.class)
                .hasMessage("enough");
        assertThat(pieces).hasValue(4);
    }

    @Test
    void anInterruptStopsTheReaderBetweenTwoPieces() throws Exception {
        TestArchive archive = TestArchive.of(file("a", 2_000_000));
        TransferControl pacing = new TransferControl(
                Throttle.NONE, bytes -> Thread.currentThread().interrupt(), () -> {});

        assertThatThrownBy(() -> read(new ByteArrayInputStream(archive.bytes()), archive.expected(), pacing))
                .isInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void theStreamStaysOpen() throws Exception {
        TestArchive archive = TestArchive.of(file("a", 300));
        AtomicInteger closed = new AtomicInteger();
        InputStream watched = new ByteArrayInputStream(archive.bytes()) {
            @Override
            public void close() {
                closed.incrementAndGet();
            }
        };

        read(watched, archive.expected(), TransferControl.NONE);

        assertThat(closed).hasValue(0);
    }

    private void read(InputStream in, ArchiveSummary expected, TransferControl pacing) throws Exception {
        ShardArchiveReader.read(in, stored -> stored, expected, ArchiveDestination.discarding(), pacing);
    }

    /** Returns its content, and then fails instead of ending. */
    private static final class Broken extends InputStream {

        private final ByteArrayInputStream bytes;
        private final Exception failure;

        Broken(byte[] bytes, Exception failure) {
            this.bytes = new ByteArrayInputStream(bytes);
            this.failure = failure;
        }

        @Override
        public int read() {
            throw new UnsupportedOperationException("read one by one");
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int got = bytes.read(buffer, offset, length);
            if (got >= 0) {
                return got;
            }
            if (failure instanceof IOException io) {
                throw io;
            }
            throw (RuntimeException) failure;
        }
    }
}
