package dev.outrigger.backup.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.ShardFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a file of {@link ShardFile#immutable} is recognized by. */
@EnabledOnOs(OS.LINUX)
class FileIdentityTest {

    private static final int BYTES = 10_000;
    private static final Instant TIME = Instant.ofEpochSecond(1_000_000_000, 123_456_789);

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void writeOneFile() throws IOException {
        file = Files.write(directory.resolve("file"), new byte[BYTES]);
        Files.setLastModifiedTime(file, FileTime.from(TIME));
    }

    private static ImmutableFile declare(Path file) throws IOException {
        return (ImmutableFile) ShardFile.immutable("name", file).opener();
    }

    private static FileIdentity identityOf(Path file) throws IOException {
        return declare(file).identity().orElseThrow();
    }

    @Test
    void onlyTheFactoryForImmutableFilesDeclaresOne() throws IOException {
        assertThat(ShardFile.of("name", file).opener()).isNotInstanceOf(ImmutableFile.class);
        ShardFile declared = ShardFile.immutable("name", file);
        assertThat(declared.bytes()).isEqualTo(BYTES);
        assertThat(declared.opener().open()).hasBinaryContent(new byte[BYTES]);
    }

    @Test
    void aLinkHasTheIdentityOfItsFileAndACopyHasAnother() throws IOException {
        FileIdentity before = identityOf(file);
        Path copy = Files.copy(file, directory.resolve("copy"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.setLastModifiedTime(copy, FileTime.from(TIME));

        assertThat(identityOf(Files.createLink(directory.resolve("link"), file)))
                .isEqualTo(before);
        assertThat(identityOf(copy)).isNotEqualTo(before);
        assertThat(before.device()).isEqualTo(Files.getAttribute(file, "unix:dev"));
    }

    @Test
    void oneNanosecondMakesAnotherIdentity() throws IOException {
        FileIdentity before = identityOf(file);
        Files.setLastModifiedTime(file, FileTime.from(TIME.plusNanos(1)));
        assertThat(identityOf(file).modifiedNanos()).isEqualTo(before.modifiedNanos() + 1);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "4095, true", "4096, false", "5903, false", "5904, true", "9999, true"})
    void theFirstAndTheLastFourKibibytesCount(int position, boolean counts) throws IOException {
        FileIdentity before = identityOf(file);
        try (RandomAccessFile changed = new RandomAccessFile(file.toFile(), "rw")) {
            changed.seek(position);
            changed.write(1);
        }
        Files.setLastModifiedTime(file, FileTime.from(TIME));
        assertThat(identityOf(file).equals(before)).isEqualTo(!counts);
    }

    @Test
    void pagesThatEndWithTheirOwnChecksumAreToldApart() throws IOException {
        assertThat(endsOfPage(1).checksum()).isEqualTo(endsOfPage(2).checksum());
        assertThat(endsOfPage(1).hash()).isNotEqualTo(endsOfPage(2).hash());
    }

    private static FileHeadAndTail endsOfPage(int fill) throws IOException {
        byte[] page = new byte[FileHeadAndTail.END_BYTES];
        Arrays.fill(page, (byte) fill);
        CRC32C checksum = new CRC32C();
        checksum.update(page, 0, page.length - 4);
        ByteBuffer.wrap(page).order(ByteOrder.LITTLE_ENDIAN).putInt(page.length - 4, (int) checksum.getValue());
        return FileHeadAndTail.read(new ByteArrayInputStream(page), page.length);
    }

    @Test
    void aFileThatHasAnotherLengthOrIsGoneHasNoIdentity() throws IOException {
        ImmutableFile declared = declare(file);
        for (int bytes : new int[] {BYTES + 1, BYTES - 1, 0}) {
            Files.write(file, new byte[bytes]);
            assertThat(declared.identity()).isEmpty();
        }
        Files.delete(file);
        assertThat(declared.identity()).isEmpty();
    }

    @Test
    void aFileWithoutATimeOrAnInodeHasNoIdentity() throws IOException {
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        assertThat(declare(file).identity()).isEmpty();
        try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
            assertThat(declare(Files.writeString(zip.getPath("file"), "text")).identity())
                    .isEmpty();
        }
    }
}
