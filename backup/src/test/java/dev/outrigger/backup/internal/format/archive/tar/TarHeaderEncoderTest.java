package dev.outrigger.backup.internal.format.archive.tar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;

class TarHeaderEncoderTest {

    private static final List<String> NAMES = List.of(
            "a",
            "000/000001.dat",
            "__outrigger_metadata__.json",
            "__outrigger_checksums__.json",
            "n".repeat(98),
            "n".repeat(99),
            "n".repeat(100),
            "d".repeat(60) + "/" + "f".repeat(60),
            "grün",
            "数据/文件");

    @Test
    void everyHeaderEqualsTheLibrarysHeader() throws Exception {
        TarHeaderEncoder layout = new TarHeaderEncoder();
        for (String name : NAMES) {
            for (long bytes : new long[] {0, 1, 511, 8192, 077777777777L, 0100000000000L, 1L << 40}) {
                assertThat(layout.header(name, bytes))
                        .as("%s, %d bytes", name, bytes)
                        .isEqualTo(byLibrary(name, bytes));
            }
        }
    }

    /** A reader computes from these lengths where a stored piece has a file, so no release of the library may change them. */
    @Test
    void theComputedLengthOfAHeaderIsThatOfTheLibrarysHeader() throws Exception {
        // Around the lengths at which a name needs a record, and the records need a further block or digit.
        for (int length : new int[] {1, 98, 99, 100, 482, 483, 484, 485, 500, 501, 502, 503, 989, 990, 1_013, 1_014}) {
            for (String name : List.of("n".repeat(length), "ü" + "n".repeat(length))) {
                for (long bytes : new long[] {077777777777L, 0100000000000L}) {
                    assertThat(byLibrary(name, bytes)).hasSize(TarHeaderEncoder.headerBytes(name, bytes));
                }
                assertThat(TarHeaderEncoder.directoryHeader(name)).hasSize(TarHeaderEncoder.headerBytes(name + "/", 0));
            }
        }
    }

    private static byte[] byLibrary(String name, long bytes) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(bytes);
        entry.setMode(0600);
        entry.setIds(0, 0);
        entry.setNames("", "");
        entry.setLastModifiedTime(FileTime.fromMillis(0));
        ByteArrayOutputStream blocks = new ByteArrayOutputStream();
        @SuppressWarnings("resource") // Closing it would write the end of the tar.
        TarArchiveOutputStream tar = new TarArchiveOutputStream(blocks, 512, UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        tar.setAddPaxHeadersForNonAsciiNames(true);
        tar.putArchiveEntry(entry);
        return blocks.toByteArray();
    }
}
