package dev.outrigger.backup.internal.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.StagedTable.StagedShard;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.TestModes;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class StagedTableAttributesTest {

    private static final UnixFileAttributes TABLE = new UnixFileAttributes(0, 040755, 100, 2);

    @TempDir
    Path home;

    private Path staged;
    private Path live;

    @BeforeEach
    void nameTheDirectories() {
        staged = home.resolve("staged");
        live = home.resolve("live");
    }

    private void complete(TableDescription description) throws IOException {
        List<StagedShard> shards = List.of(new StagedShard(ShardDescription.of(0), staged));
        StagedTableAttributes.complete(
                new StagedTable(new RestoreId("r1"), new TableName("t"), true, description, shards), live);
    }

    private static TableDescription withModes(String ofFiles) {
        String schema = "{\"empty_directories\":[],\"file_modes\":{\"default\":\"" + ofFiles
                + "\"},\"directory_modes\":{\"default\":\"7777\"}}";
        return new TableDescription("", schema, "null", "null");
    }

    private static UnixFileAttributes file(int mode, int group) {
        return new UnixFileAttributes(1, 0100000 | mode, group, 1);
    }

    @Test
    void aFileOfAnOlderBackupGetsNoMoreThanTheOneThatItReplaces() throws IOException {
        TestModes.write(live, "755 /", "400 jmx", "700 keys/", "644 rows", "4755 run", "600 was-file");
        TestModes.write(
                staged,
                "750 /",
                "640 jmx",
                "750 keys/",
                "640 new",
                "640 rows",
                "640 run",
                "750 was-file/",
                "640 was-file/a");

        for (int attempt = 0; attempt < 2; attempt++) {
            complete(TableDescription.NONE);

            assertThat(TestModes.read(staged))
                    .containsExactly(
                            "750 /",
                            "400 jmx",
                            "700 keys/",
                            "640 new",
                            "640 rows",
                            "750 run",
                            "750 was-file/",
                            "640 was-file/a");
        }
    }

    @Test
    void whatAnotherGroupMayDoDoesNotGoToTheGroupOfTheTable() throws IOException {
        TableFileModes.Recorder files = new TableFileModes.Recorder();
        files.add("ours", file(0640, 100), TABLE);
        files.add("theirs", file(0660, 200), TABLE);
        files.add("public", file(06664, 200), TABLE);
        TableFileModes.Recorder directories = new TableFileModes.Recorder();
        directories.add("", TABLE, TABLE);

        assertThat(DirectoryMetadata.describe(List.of(), files, directories, name -> {})
                        .schema())
                .isEqualTo("{\"empty_directories\":[],\"file_modes\":{\"default\":\"0640\",\"0600\":[\"theirs\"]},"
                        + "\"directory_modes\":{\"default\":\"0750\"}}");

        assumeTrue(Files.getAttribute(home, "unix:uid").equals(0));
        TestModes.write(live, "750 /", "640 theirs");
        Files.setAttribute(live.resolve("theirs"), "unix:gid", 7_200);
        TestModes.write(staged, "750 /", "640 theirs");
        complete(TableDescription.NONE);
        assertThat(TestModes.read(staged)).containsExactly("750 /", "600 theirs");
    }

    @Test
    void noBackupCanAskForSetuidOrForMoreThanTheUmaskAllows() throws IOException {
        TestModes.write(staged, "750 /", "640 a", "600 b");
        TestModes.write(live, "755 /", "644 a");

        complete(withModes("7777"));

        assertThat(TestModes.read(staged)).containsExactly("1750 /", "750 a", "700 b");
        assertThatThrownBy(() -> complete(withModes("-1"))).isInstanceOf(TableException.class);
    }

    @Test
    void modesThatHaveNoRoomOpenNothingAndStayExecutable() throws IOException {
        TableFileModes.Recorder files = new TableFileModes.Recorder();
        for (int i = 0; i < 6_000; i++) {
            files.add("a".repeat(300) + i, file(0664, 100), TABLE);
            files.add("b".repeat(200) + i, file(0500, 100), TABLE);
        }
        files.add("rare", file(0440, 100), TABLE);

        TableDescription description =
                DirectoryMetadata.describe(List.of(), files, new TableFileModes.Recorder(), name -> {});

        assertThat(files.isExact()).isFalse();
        assertThat(description.schema())
                .isEqualTo("{\"empty_directories\":[],\"file_modes\":{\"default\":\"0700\",\"0440\":[\"rare\"]}}");
    }

    @Test
    void aFileSystemWithoutModesGetsTheFilesAllTheSame() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(home.resolve("disk.zip"), Map.of("create", "true"))) {
            staged = Files.createDirectory(zip.getPath("/staged"));
            live = zip.getPath("/live");
            Path file = Files.writeString(staged.resolve("a"), "content");

            complete(withModes("0600"));

            assertThat(UnixFileAttributes.read(file)).isEmpty();
            assertThat(file).hasContent("content");
        }
    }
}
