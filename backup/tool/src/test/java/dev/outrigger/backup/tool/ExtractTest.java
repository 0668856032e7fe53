package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.NeedsUnix;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ExtractTest extends ToolTestBase {

    @Test
    @NeedsUnix("file modes")
    void aBackupATableAShardAndAFileAreExtracted() throws Exception {
        backups.small("b1");

        run("extract backups b1 --to all").succeeded();
        run("extract backups b1 --to=~/new/table --table users").succeeded();
        Run shard = run("extract backups b1 --to shard --table orders --shard part-2")
                .succeeded();
        run("extract backups b1 --to file --table orders --shard 1 --file ./sub/b.txt")
                .succeeded();

        assertThat(tree("all")).hasSize(10).noneMatch(path -> path.contains("~"));
        assertThat(home.resolve("all/orders/1/a.txt")).hasContent("orders 1");
        assertThat(Files.getPosixFilePermissions(home.resolve("all/orders")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(tree("new/table")).containsExactly("users/0/a.txt", "users/0/sub/b.txt", "users/metadata.json");
        assertThat(home.resolve("all/users/metadata.json"))
                .hasSameBinaryContentAs(home.resolve("backups/users-b1-metadata.json"));
        assertThat(tree("shard")).containsExactly("orders/2/a.txt", "orders/2/sub/b.txt");
        assertThat(shard.out()).contains(home + "/shard/orders/2\n");
        assertThat(tree("file")).containsExactly("b.txt");
    }

    @Test
    void theOutputNamesTheDirectoryThatHasTheFilesOfATableWithOneShard() throws Exception {
        backups.small("b1");

        assertThat(run("extract backups b1 --to all").succeeded().out())
                .contains(
                        home.resolve("all/users/0") + "\n",
                        home.resolve("all/orders") + " (with a subdirectory for each shard)\n");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aDirectoryThatIsSetUpForAGroupGetsFilesThatTheGroupCanRead() throws Exception {
        backups.small("b1");
        Path shared = Files.createDirectory(home.resolve("shared"));
        assumeTrue(
                Files.getPosixFilePermissions(shared).contains(PosixFilePermission.GROUP_READ), "the umask forbids it");
        Files.setAttribute(shared, "unix:mode", 02755);

        run("extract backups b1 --to shared").succeeded();

        for (String name : tree("shared")) {
            Path file = shared.resolve(name);
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
            assertThat(Files.getPosixFilePermissions(file.getParent()))
                    .isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));
        }
    }

    @Test
    void aDamagedShardCostsOnlyItselfAndNothingLooksWhole() throws Exception {
        backups.small("b1");
        TestBackups.flipByte(home.resolve("backups/shard-0-orders-b1.tar.zst"));
        Files.delete(home.resolve("backups/shard-1-orders-b1.tar.zst"));

        Run run = run("extract backups b1 --to out --json").failed(ExitCode.DAMAGED, "2 of 6 files");

        assertThat(run.each("findings", "state")).containsExactly("corrupt", "missing");
        assertThat(tree("out"))
                .containsExactly(
                        "EXTRACTION~incomplete",
                        "orders~incomplete/2/a.txt",
                        "orders~incomplete/2/sub/b.txt",
                        "orders~incomplete/metadata.json",
                        "users/0/a.txt",
                        "users/0/sub/b.txt",
                        "users/metadata.json");
        run("extract backups b1 --to out").failed(ExitCode.USAGE, "incomplete");
        assertThat(run("show backups b1 --files --json")
                        .failed(ExitCode.DAMAGED, "2 of 4")
                        .each("files", "table"))
                .contains("users");
    }

    @Test
    void aFileOfAnArchiveThatDiffersFromTheManifestIsNotDelivered() throws Exception {
        Manifest backup = backups.small("b1");
        String hash = backup.tables().get(1).shards().get(0).file().sha256().hex();
        backups.edit("b1-cluster-metadata.json", text -> text.replace(hash, "0".repeat(64)));

        run("extract backups b1 --to out --table users --shard 0 --file a.txt").failed(ExitCode.DAMAGED, "is damaged");
        assertThat(tree("out")).isEmpty();
        run("extract backups b1 --to out --table orders --shard 0 --file c.txt").failed(ExitCode.NOT_FOUND, "'c.txt'");
        assertThat(tree("out")).isEmpty();
    }

    @Test
    void aPartialBackupNamesWhatItLacks() throws Exception {
        backups.backup(
                "b1", backups.table("b1", "orders", 1), ManifestTable.failed(new TableName("users"), "no snapshot"));

        assertThat(run("extract backups b1 --to out").succeeded().out()).contains("partial", "'users'", "no snapshot");
        assertThat(run("verify backups b1 --json").succeeded().each("failed_tables", "table"))
                .containsExactly("users");
        run("extract backups b1 --to out2 --table users").failed(ExitCode.NOT_FOUND, "no snapshot");
    }

    @Test
    @NeedsUnix("a name that ends with a dot")
    void noNameOfATableLeavesTheDirectory() throws Exception {
        backups.backup(
                "b1",
                backups.table("b1", "..", 0),
                backups.table("b1", "../x", 0),
                backups.table("b1", "EXTRACTION~incomplete", 0));

        run("extract backups b1 --to above/out").succeeded();

        assertThat(tree("above"))
                .containsExactly(
                        "out/%2E.%2Fx/metadata.json",
                        "out/%2E./metadata.json", "out/EXTRACTION%7Eincomplete/metadata.json");
    }

    @Test
    void theDirectoryMustBeEmptyOrNew() throws Exception {
        backups.small("b1");
        Files.createDirectories(home.resolve("disk/lost+found"));
        Files.writeString(Files.createDirectories(home.resolve("data")).resolve(".mine"), "mine");

        run("extract backups b1 --to data").failed(ExitCode.USAGE, "is not empty");
        run("extract backups b1 --to data/.mine/x").failed(ExitCode.USAGE, "is no directory");
        run("extract backups b1 --to disk").succeeded();
        assertThat(tree("data")).containsExactly(".mine");
    }

    @Test
    void aTargetThatFailsIsNoDamage() throws Exception {
        String tooLong = ("d".repeat(250) + "/").repeat(16) + "f".repeat(79);
        backups.backup("b1", backups.table("b1", "deep", List.of(List.of(TestBackups.file(tooLong, "x")))));

        run("verify backups b1").succeeded();
        run("extract backups b1 --to out").failed(ExitCode.TARGET, "Cannot write to", "says nothing about the backup");
        assertThat(tree("out")).isEmpty();
    }

    @Test
    void emptyDirectoriesAreExtractedWithATableAndWithItsShard() throws Exception {
        backUpWithEmptyDirectory("paging/queue");

        run("extract backups b1 --to all").succeeded();
        run("extract backups b1 --to shard --table mq --shard 0").succeeded();
        run("extract backups b1 --to file --table mq --shard 0 --file a.txt").succeeded();

        assertThat(tree("all/mq/0")).containsExactly("a.txt", "paging/queue", "sub/b.txt");
        assertThat(tree("shard")).containsExactly("mq/0/a.txt", "mq/0/paging/queue", "mq/0/sub/b.txt");
        assertThat(tree("file")).containsExactly("a.txt");
    }

    @Test
    void aShardWithoutMetadataIsExtractedWithANote() throws Exception {
        backUpWithEmptyDirectory("paging");
        Files.delete(home.resolve("backups/mq-b1-metadata.json"));

        assertThat(run("extract backups b1 --to out --table mq --shard 0")
                        .succeeded()
                        .out())
                .contains("Empty directories may be missing");
    }

    @Test
    void noEmptyDirectoryLeavesItsTable() throws Exception {
        backUpWithEmptyDirectory("../../../outside");

        run("extract backups b1 --to out").failed(ExitCode.TARGET, "which is outside its table");
        assertThat(home.resolve("outside")).doesNotExist();
        assertThat(home.resolve("out/mq")).doesNotExist();
    }

    private void backUpWithEmptyDirectory(String name) throws Exception {
        backups.description = new TableDescription("", "{\"empty_directories\":[\"" + name + "\"]}", "null", "null");
        backups.backup("b1", backups.table("b1", "mq", 1));
    }
}
