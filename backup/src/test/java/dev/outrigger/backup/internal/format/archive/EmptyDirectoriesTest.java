package dev.outrigger.backup.internal.format.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.ShardFile;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An archive keeps the directories that have no files. */
class EmptyDirectoriesTest {

    private static final List<ShardFile> FILES = List.of(TestArchive.file("db/part", 10));

    @TempDir
    Path directory;

    private static TestArchive archive(EmptyDirectories empty, List<ShardFile> files) throws Exception {
        ArchiveHeader plain = TestArchive.HEADER;
        ArchiveHeader header = new ArchiveHeader(
                plain.product(),
                plain.productVersion(),
                plain.createdAt(),
                plain.nodeId(),
                plain.table(),
                plain.shard(),
                empty);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ArchiveSummary summary = new ShardArchiveWriter(Compression.DEFAULT, Recipients.NONE, TransferControl.NONE)
                .write(out, header, files, KnownFileSkipping.NONE);
        assertThat(summary.bytes()).isLessThan(ShardArchiveWriter.maxBytes(header, files));
        return new TestArchive(out.toByteArray(), summary);
    }

    @Test
    void onlyDirectoriesWithoutContentAreStoredAndTheyAreNoFiles() throws Exception {
        String longName = "x".repeat(200);
        EmptyDirectories empty =
                EmptyDirectories.of(List.of("db", "db/marshaller", "a", "a/b", "a/b", longName), FILES);
        TestArchive archive = archive(empty, FILES);

        assertThat(archive.verify().emptyDirectories().paths()).containsExactly("a/b", "db/marshaller", longName);
        assertThat(archive.expected().entries()).isOne();
        archive.extract(directory);
        assertThat(directory.resolve("db/part")).hasSize(10);
        assertThat(empty.paths())
                .allSatisfy(path -> assertThat(directory.resolve(path)).isEmptyDirectory());
    }

    @Test
    void anArchiveWithSeveralListsOfFilesKeepsThemToo() throws Exception {
        List<ShardFile> files = IntStream.range(0, 3_000)
                .mapToObj(i -> TestArchive.file("f".repeat(200) + i, 0))
                .toList();
        assertThat(archive(EmptyDirectories.of(List.of("empty"), files), files)
                        .verify()
                        .emptyDirectories()
                        .count())
                .isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "../out", "/etc", "db/", "db/part", "db/part/below", "__outrigger_metadata__.json"})
    void aNameThatCannotBeRestoredFailsTheBackup(String name) {
        assertThatThrownBy(() -> EmptyDirectories.of(List.of(name), FILES)).isInstanceOf(TableException.class);
    }

    @Test
    void moreThanAReaderAcceptsFailTheBackup() throws Exception {
        List<String> names =
                IntStream.range(10_000, 60_000).mapToObj(Integer::toString).toList();
        assertThatThrownBy(() -> EmptyDirectories.of(names, FILES)).hasMessageContaining("50000 empty directories");
        archive(EmptyDirectories.of(names.subList(0, 37_500), List.of()), List.of())
                .verify();
    }

    @Test
    void aVerificationFindsAFileThatIsAlsoADirectory() throws Exception {
        assertThatThrownBy(archive(new EmptyDirectories(List.of("db/part/below")), FILES)::verify)
                .isInstanceOf(CorruptArchiveException.class);
    }

    @Test
    void aHeaderWithADirectoryOutsideTheShardIsCorrupt() throws Exception {
        ArchiveHeader header =
                archive(new EmptyDirectories(List.of("inside")), FILES).verify();
        String json = new String(new HeaderDocument(header, List.of(), false).encode(), UTF_8);
        assertThat(json).startsWith("{\"format_version\":3,");
        assertThatThrownBy(() -> HeaderDocument.decode(
                        json.replace("inside", "../outside").getBytes(UTF_8)))
                .isInstanceOf(CorruptArchiveException.class);
    }
}
