package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** When {@code restore --if-any-backup} lets a node start without data. */
class IfAnyBackupTest extends ChoiceTestBase {

    @Test
    void aLocationWithoutBackupsIsASuccessOnlyWithTheOption() throws Exception {
        touch("README");
        touch("node-1~keep~default~000000000001.json");
        Files.createDirectory(backups.directory.resolve("lost+found"));

        assertThat(init().succeeded().out()).contains("has no backups, so nothing was restored.");
        tool("restore backups --to data --writer node-1").failed(ExitCode.NOT_FOUND, "add --if-any-backup");
    }

    @Test
    void unfinishedAndDeletedBackupsAreNone() throws Exception {
        backups.write(backup("b1").withStatus(ManifestStatus.DELETING));
        unfinished("b2");

        assertThat(init().succeeded().out()).contains("has no backups", "Unfinished, and so not restored: b2.");
    }

    @Test
    void aNamedBackupMustExist() {
        tool(INIT + " b1").failed(ExitCode.NOT_FOUND, "There is no backup 'b1'");
    }

    @Test
    void aMissingDirectoryIsAnError() throws Exception {
        Files.delete(backups.directory);

        refused(ExitCode.NOT_FOUND, "does not exist");
    }

    @Test
    void backupsOfOnlyOtherWritersAreAnError() throws Exception {
        backups.writer = "Node-1";
        backup("b1");

        refused(ExitCode.NOT_FOUND, "no backup of writer 'node-1', but it has 1 backup of 'Node-1'");
    }

    @Test
    void backupsOfAReleaseThatRecordedNoWriterAreAnError() throws Exception {
        unpack(RELEASES.resolve("136167b/kv.tar.gz"));

        tool(INIT.replace("backups ", "var/backups/kv "))
                .failed(ExitCode.NOT_FOUND, "2 backups of a version that recorded no writer");
    }

    @Test
    void backupsOnlyBelowTheLocationAreAnError() throws Exception {
        backups = new TestBackups(backups.directory.resolve("shop/node-1"));
        backup("b1");

        refused(ExitCode.NOT_FOUND, "there are some below it", "/backups/shop/node-1");
    }

    @Test
    void anUnreadableManifestIsAnErrorWhoeverWroteIt() throws Exception {
        touch("b1-cluster-metadata.json");

        refused(ExitCode.DAMAGED, "b1-cluster-metadata.json");
    }

    @Test
    void filesOfBackupsWithoutManifestsAreAnError() throws Exception {
        backup("b1");

        remove("b1-cluster-metadata.json");
        refused(ExitCode.DAMAGED, "of backup b1 is missing");
        remove(".*\\.index");
        refused(ExitCode.DAMAGED, "manifests are missing, such as shard-0-users-b1.tar.zst");
        remove(".*");
        touch("node-1~hold~000000000001");
        refused(ExitCode.DAMAGED, "such as node-1~hold");
    }

    @Test
    void piecesWithoutManifestsAreAnError() throws Exception {
        unpack(RELEASES.resolve("incremental.tar.gz"));
        Files.move(home.resolve("var/backups/notes/pieces"), backups.directory.resolve("pieces"));

        refused(ExitCode.DAMAGED, "such as pieces/");
    }

    @Test
    void aWrongKeyIsAnErrorEvenIfOnlyATombstoneShowsIt() throws Exception {
        Files.writeString(home.resolve("key"), "not the key of these backups");
        variables.put("OUTRIGGER_BACKUP_SIGNING_KEY_FILE", "key");
        backups.signWith(TestBackups.KEY);
        Manifest backup = backup("b1");
        refused(ExitCode.SIGNATURE, "does not fit the key");

        remove(".*");
        backups.write(backup.withStatus(ManifestStatus.DELETING));
        refused(ExitCode.SIGNATURE, "does not fit the key");
    }

    @Test
    void aWrongKeyIsAnErrorEvenIfOnlyALockShowsIt() throws Exception {
        unpack(RELEASES.resolve("encrypted.tar.gz"));
        String lock = "unfinished-cluster-inprogress.json";
        Files.move(home.resolve("var/backups/kv").resolve(lock), backups.directory.resolve(lock));
        init().succeeded();

        Files.writeString(home.resolve("key"), "not the key of these backups");
        variables.put("OUTRIGGER_BACKUP_SIGNING_KEY_FILE", "key");
        refused(ExitCode.SIGNATURE, "The lock of the unfinished backup", "OUTRIGGER_BACKUP_SIGNING_KEY_FILE");
    }
}
