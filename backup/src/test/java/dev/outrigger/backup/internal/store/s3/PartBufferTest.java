package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.store.ObjectStoreContract;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartBufferTest {

    private static final long MEBIBYTE = 1 << 20;

    @TempDir
    private Path directory;

    private PartBuffers buffers;

    @BeforeEach
    void createBuffers() {
        buffers = new PartBuffers(directory.resolve("parts"), PartBuffers.MAX_PARTS);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 8",
        "83886080000, 8",
        "83886080001, 9",
        "300000000000, 29",
        "1000000000000, 96",
        "5000000000000, 477",
        "50000000000000, 4769"
    })
    void thePartSizeFollowsFromTheLengthOfTheObject(long bytes, long mebibytes) {
        assertThat(PartBuffers.partBytes(bytes, PartBuffers.MAX_PARTS)).isEqualTo(mebibytes * MEBIBYTE);
        assertThat(mebibytes * MEBIBYTE * PartBuffers.MAX_PARTS).isGreaterThanOrEqualTo(bytes);
    }

    @Test
    void aBufferStopsWhenItIsFullAndCanBeReused() throws Exception {
        for (PartBuffer buffer :
                List.of(new MemoryPart(1_200_000, () -> {}), SpooledPart.create(1_200_000, directory))) {
            byte[] source = ObjectStoreContract.content(2_000_000);
            assertThat(buffer.append(source, 0, 100_000)).isEqualTo(100_000);
            assertThat(buffer.append(source, 100_000, 1_900_000)).isEqualTo(1_100_000);
            assertThat(buffer.append(source, 1_200_000, 800_000)).isZero();
            for (int attempt = 0; attempt < 2; attempt++) {
                try (InputStream in = buffer.body().contentStreamProvider().newStream()) {
                    assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOf(source, 1_200_000));
                }
            }
            buffer.md5();
            buffer.clear();
            buffer.append("abc".getBytes(UTF_8), 0, 3);
            assertThat(buffer.md5()).isEqualTo("kAFQmDzST7DWlj99KOF/cg==").isEqualTo(buffer.md5());
            buffer.close();
        }
    }

    @Test
    void partsForWhichNoMemoryIsLeftAreInFiles() throws Exception {
        long half = PartBuffers.MAX_MEMORY_BYTES / 2 * PartBuffers.MAX_PARTS;
        try (PartBuffer first = buffers.allocate(half);
                PartBuffer second = buffers.allocate(half);
                PartBuffer third = buffers.allocate(1)) {
            assertThat(List.of(first, second)).hasOnlyElementsOfType(MemoryPart.class);
            assertThat(third).isInstanceOf(SpooledPart.class);
            second.close();
            second.close();
            try (PartBuffer fourth = buffers.allocate(half);
                    PartBuffer fifth = buffers.allocate(1)) {
                assertThat(fourth).isInstanceOf(MemoryPart.class);
                assertThat(fifth).isInstanceOf(SpooledPart.class);
            }
        }
        try (PartBuffer tooLarge = buffers.allocate(2 * half + 1)) {
            assertThat(tooLarge).isInstanceOf(SpooledPart.class);
        }
        assertThat(directory.resolve("parts")).isEmptyDirectory();
    }

    @Test
    void aDirectoryThatCannotBeWrittenIsNamed() throws Exception {
        Files.writeString(directory.resolve("parts"), "a file");
        assertThatThrownBy(() -> buffers.allocate(Long.MAX_VALUE / 2))
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.isPermanent()).isFalse())
                .hasMessageStartingWith(directory.resolve("parts") + ": This node cannot keep parts of uploads")
                .extracting(e -> ((StoreException) e).describe())
                .asString()
                .startsWith("This node cannot keep parts of uploads in its state directory: ")
                .doesNotContain(directory.toString());
    }
}
