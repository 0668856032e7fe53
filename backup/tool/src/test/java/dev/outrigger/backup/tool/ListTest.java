package dev.outrigger.backup.tool;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TombstoneDetails;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.NeedsUnix;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ListTest extends ToolTestBase {

    @Test
    void theTableHasTheNewestFirstAndTheStatesThatNodesHaveRecorded() throws Exception {
        ManifestTable failed = ManifestTable.failed(new TableName("users"), "no snapshot");
        backups.record(backups.backup("read"), VerificationRecordName.Outcome.VERIFIED);
        backups.record(backups.backup("restored"), VerificationRecordName.Outcome.VERIFIED_BY_RESTORE);
        backups.record(
                backups.backup("rotten"),
                VerificationRecordName.Outcome.DAMAGED,
                new DamagedFile(new ObjectName("x.tar.zst"), Damage.missing(new ObjectName("x.tar.zst"))));
        backups.writer = "node-2";
        backups.backup("half", failed);

        assertThat(run("list backups").succeeded().out()).isEqualTo("""
                ID        TIME                  WRITER  TABLES  SIZE  STATE
                half      2026-01-01T04:00:00Z  node-2  none    0 B   partial, not verified
                rotten    2026-01-01T03:00:00Z  node-1  none    0 B   damaged, found 2026-02-01T00:00:00Z
                restored  2026-01-01T02:00:00Z  node-1  none    0 B   completed, restore tested 2026-02-01T00:00:00Z
                read      2026-01-01T01:00:00Z  node-1  none    0 B   completed, verified 2026-02-01T00:00:00Z

                No data was read: the state is what nodes have recorded. The command verify reads a backup.
                Signatures were not checked: give --signing-key-file if the backups are signed.
                """);
        assertThat(run("show backups rotten").succeeded().out()).contains("Node node-2 has found x.tar.zst missing.");
        assertThat(run("verify backups rotten").succeeded().out())
                .contains("is intact", "found damage in this backup earlier");
    }

    @Test
    void aWriterIsChosenAndTheOthersAreNamed() throws Exception {
        backups.backup("old");
        backups.writer = "node-2";
        backups.product = "other";
        backups.backup("new");

        assertThat(run("list backups --writer node-1 --json").each("backups", "backup_id"))
                .containsExactly("old");
        assertThat(run("list backups --writer node").succeeded().out())
                .contains("No backups of writer 'node'", "Left out: 2 backups of node-2, node-1.");
        assertThat(run("list backups").out()).contains("PRODUCT", "other");
    }

    @Test
    void deletedAndUnfinishedBackupsAreNone() throws Exception {
        backups.write(backups.backup("gone").withStatus(ManifestStatus.DELETED));
        Files.writeString(backups.directory.resolve("open-cluster-inprogress.json"), "{}");
        backups.backup("done");
        Files.writeString(backups.directory.resolve("done-cluster-inprogress.json"), "{}");

        Run list = run("list backups --json").succeeded();
        assertThat(list.each("backups", "backup_id")).containsExactly("done");
        assertThat(list.json().optionalStrings("unfinished")).contains(List.of("open"));
        run("verify backups gone").failed(ExitCode.NOT_FOUND, "was deleted");
        run("verify backups open").failed(ExitCode.NOT_FOUND, "is unfinished");
    }

    @Test
    void aDeletedBackupIsExplainedByItsTombstone() throws Exception {
        TombstoneDetails deletion = new TombstoneDetails(
                Instant.parse("2026-03-01T02:00:00Z"), "n1", Optional.of("retention rule default"));
        backups.write(backups.backup("gone").withStatus(ManifestStatus.DELETED).withDeletion(Optional.of(deletion)));

        run("show backups gone")
                .failed(
                        ExitCode.NOT_FOUND,
                        "was deleted at 2026-03-01 02:00:00 UTC on node n1 by retention rule default");
    }

    @Test
    void anIdMeansItsLastUseAndAFileNameThatFile() throws Exception {
        backups.write(backups.backup("b1").withStatus(ManifestStatus.DELETED));
        backups.small("b1~2");

        for (String id : List.of("b1", "b1~2", "b1~2-cluster-metadata.json", "backups/b1~2-cluster-metadata.json")) {
            run("verify backups " + id).succeeded();
        }
        run("verify backups b1-cluster-metadata.json").failed(ExitCode.NOT_FOUND, "was deleted");
        run("verify backups ../b1").failed(ExitCode.USAGE, "ID: '../b1'");
    }

    @Test
    void aManifestThatCannotBeReadCostsOnlyItself() throws Exception {
        backups.backup("good");
        backups.backup("cut");
        backups.edit("cut-cluster-metadata.json", text -> text.substring(0, 20));
        backups.backup("later");
        backups.edit("later-cluster-metadata.json", text -> text.replace("reader_version\":1", "reader_version\":9"));

        assertThat(run("list backups --json").succeeded().each("backups", "status"))
                .containsExactly("completed", "corrupt", "newer_format");
        run("verify backups cut").failed(ExitCode.DAMAGED, "cut-cluster-metadata.json");
        run("verify backups later").failed(ExitCode.NEWER_FORMAT, "later version");
    }

    @Test
    void locationsBelowAreNamedAlsoIfThisOneHasBackups() throws Exception {
        backups.backup("empty");
        new TestBackups(home.resolve("backups/old/node-1")).small("real");
        Files.writeString(
                Files.createDirectories(home.resolve("backups/other")).resolve("package-metadata.json"), "{}");
        String below = fileUrl(home) + "/backups/old/node-1";

        assertThat(run("list backups --json").succeeded().json().optionalStrings("locations_below"))
                .contains(List.of(below));
        assertThat(run("show backups real").failed(ExitCode.NOT_FOUND, "'real'").out())
                .contains(below);
    }

    @Test
    @NeedsUnix("symbolic links")
    void theSearchBelowEndsAndSaysSo() throws Exception {
        Files.createSymbolicLink(home.resolve("backups/a"), backups.directory);
        Files.createSymbolicLink(home.resolve("backups/b"), backups.directory);

        assertThat(run("list backups").succeeded().out()).contains("No backups at", "Not all directories");
    }
}
