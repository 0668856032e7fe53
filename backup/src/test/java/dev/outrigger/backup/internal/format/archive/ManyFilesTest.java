package dev.outrigger.backup.internal.format.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.StressRun;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shard with more files than one list can have. */
@Tag("slow")
class ManyFilesTest {

    private static final byte[] CONTENT = {1};

    @TempDir
    private Path directory;

    /** There are 100,000 files; {@code -Dfiles=1000000} makes more. */
    @Test
    void aSmallHeapIsEnoughForAnyNumberOfFiles() throws Exception {
        Process process = ChildJvm.of(
                        SmallHeap.class, directory.resolve("archive"), System.getProperty("files", "100000"))
                .options("-Xmx64m")
                .optimizing()
                .processBuilder()
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        StressRun.print(output);
    }

    /** The process with a small heap. */
    static final class SmallHeap {

        private SmallHeap() {}

        public static void main(String[] arguments) throws Exception {
            Path archive = Path.of(arguments[0]);
            List<ShardFile> files = files(Integer.parseInt(arguments[1]), ".dat");
            long begin = System.nanoTime();
            ArchiveSummary summary;
            try (OutputStream out = Files.newOutputStream(archive)) {
                summary = new ShardArchiveWriter(Compression.DEFAULT, Recipients.NONE, TransferControl.NONE)
                        .write(out, TestArchive.HEADER, files, KnownFileSkipping.NONE);
            }
            long written = System.nanoTime();
            try (InputStream in = Files.newInputStream(archive)) {
                ShardArchiveReader.read(
                        in, stored -> stored, summary, ArchiveDestination.discarding(), TransferControl.NONE);
            }
            StressRun.print(files.size() + " files written in "
                    + Duration.ofNanos(written - begin).toMillis() + " ms, read in "
                    + Duration.ofNanos(System.nanoTime() - written).toMillis() + " ms");
        }
    }

    /** Returns a sorted list that keeps none of its elements. */
    private static List<ShardFile> files(int count, String suffix) {
        return new AbstractList<>() {
            @Override
            public ShardFile get(int index) {
                int number = 1_000_000_000 + index;
                String path = number / 1000 + "/" + number + suffix;
                return new ShardFile(path, CONTENT.length, () -> new ByteArrayInputStream(CONTENT));
            }

            @Override
            public int size() {
                return count;
            }
        };
    }

    @Test
    void allFilesOfSeveralListsAreRestored() throws Exception {
        ShardFile[] files = files(3_000, "n".repeat(240)).toArray(ShardFile[]::new);

        TestArchive archive = TestArchive.of(files);
        archive.extract(directory);

        assertThat(archive.expected().entries()).isEqualTo(files.length);
        try (Stream<Path> restored = Files.walk(directory)) {
            assertThat(restored.filter(Files::isRegularFile)).hasSize(files.length);
        }
        assertThat(directory.resolve(files[files.length - 1].path())).hasBinaryContent(CONTENT);
    }

    @Test
    void aDamagedFileOfALaterListIsNamed() throws Exception {
        TarBuilder tar = new TarBuilder().file("a", "1");
        TarBuilder further = new TarBuilder().list("b", "1").block("b", '0', "2".getBytes(UTF_8));

        assertThatThrownBy(() -> continued(tar, further).build().verify())
                .isInstanceOf(CorruptArchiveException.class)
                .hasMessage("the file 'b' in the archive does not match its checksum");
    }

    @Test
    void namesAreSortedOverAllLists() throws Exception {
        for (String name : List.of("a", "c", "b/a")) {
            TarBuilder tar = new TarBuilder().file("b", "1").file("c", "1");

            assertThatThrownBy(() -> continued(tar, new TarBuilder().file(name, "1"))
                            .build()
                            .verify())
                    .isInstanceOf(CorruptArchiveException.class)
                    .hasMessageContaining("the path '" + name + "'");
        }
    }

    @Test
    void aFurtherListNeedsTheLaterFormat() throws Exception {
        TarBuilder tar = new TarBuilder().file("a", "1");
        TarBuilder whole = continued(tar, new TarBuilder().file("b", "1"));

        whole.build().verify();
        assertThatThrownBy(() ->
                        whole.first(TarBuilder.document(tar.json())).build().verify())
                .isInstanceOf(CorruptArchiveException.class)
                .hasMessageStartingWith("the archive does not end with");
    }

    /** Returns a tar with the files of two others, in two lists. */
    private static TarBuilder continued(TarBuilder first, TarBuilder second) throws IOException {
        String header = first.json().replace("\"format_version\":1", "\"format_version\":2");
        String list = second.json().replaceAll("^.*\"files\"", "{\"files\"");
        return new TarBuilder()
                .first(TarBuilder.document(header))
                .bytes(first.content())
                .bytes(TarBuilder.checksums(first.checksumsJson()))
                .bytes(TarBuilder.entry(FileList.ENTRY_NAME, list))
                .bytes(second.content())
                .last(TarBuilder.checksums(second.checksumsJson()))
                .expectedFiles(first.files() + second.files());
    }
}
