package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.NeedsUnix;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which backup {@code restore} takes without an id, and when it names candidates instead. */
@NeedsUnix("the command restore")
class RestoreChoiceTest extends ChoiceTestBase {

    @Test
    void withoutAnIdAWriterIsNeeded() throws Exception {
        backup("b1");

        tool("restore backups --to data").failed(ExitCode.USAGE, "No backup is named");
        tool("restore backups --to data --writer=").failed(ExitCode.USAGE, "--writer: ''");
        tool("restore backups --to data --writer " + "x".repeat(97)).failed(ExitCode.USAGE, "--writer: 'xx");
    }

    @Test
    void theVariableOfTheNodeNamesTheWriterUnlessAnOptionOrAnIdIsGiven() throws Exception {
        backup("original");
        backups.writer = "staging.node-1";
        backup("copy");
        variables.put("OUTRIGGER_BACKUP_WRITER", " 'staging.node-1'");

        Run own = tool("restore backups --to data");
        assertThat(own.err()).contains("Using OUTRIGGER_BACKUP_WRITER from the environment.");
        assertThat(restored(own)).isEqualTo("copy");
        assertThat(restored(init())).isEqualTo("original");
        assertThat(restored(tool("restore backups original --to data"))).isEqualTo("original");
        assertThat(tool("list backups").out()).contains("original", "copy");
    }

    @Test
    void aChangedOrMalformedVariableLetsNoNodeStartEmpty() throws Exception {
        backup("b1");
        String command = "restore backups --to data --if-empty --if-any-backup";

        variables.put("OUTRIGGER_BACKUP_WRITER", "other");
        tool(command).failed(ExitCode.NOT_FOUND, "has no backup of writer 'other'", "'node-1'");
        variables.put("OUTRIGGER_BACKUP_WRITER", " ");
        tool(command).failed(ExitCode.USAGE, "OUTRIGGER_BACKUP_WRITER: ''");
        assertThat(restored(init())).isEqualTo("b1");
    }

    @Test
    void theNewestBackupOfTheWriterIsTakenWhateverTheClocksSay() throws Exception {
        backup("z-first");
        time = time.minusSeconds(1_000_000);
        backup("a-second");
        backups.writer = "node-10";
        time = time.plusSeconds(9_000_000);
        backup("other");

        assertThat(restored(init())).isEqualTo("a-second");
    }

    @Test
    void aBackupFromAfterAnImmutableFileChangedIsRestoredWithANote() throws Exception {
        backup("b1");
        backup("b2");
        touch("node-1~changed~users~000000000001~000000000002~0123456789ab.json");

        Run newest = init();
        assertThat(newest.out()).contains("Backup b2 may have damaged files in table users");
        assertThat(restored(newest)).isEqualTo("b2");
        assertThat(tool("restore backups b1 --to data").out()).doesNotContain("may have damaged files");
    }

    @Test
    void aWriterIsReadLikeASettingAndFoundUnderItsEncodedName() throws Exception {
        backups.writer = "shop/eu ~1";
        backup("b1");

        assertThat(restored(Run.in(home, "restore", "backups", "--to", "data", "--writer", "\"shop/eu ~1\"\n")))
                .isEqualTo("b1");
    }

    @Test
    void aBackupThatTheIndexLacksIsFound() throws Exception {
        backup("b1");
        backup("b2");

        remove(".*~b2\\.index");
        assertThat(restored(init())).isEqualTo("b2");
        remove(".*\\.index");
        assertThat(restored(init())).isEqualTo("b2");
    }

    @Test
    void numbersThatBeganAgainAfterALostIndexDecideNothing() throws Exception {
        backup("old-1");
        backup("old-2");
        remove(".*\\.index");
        sequence = 0;
        backup("new");

        Run run = refused(ExitCode.NEEDS_ID, "old-2 has the higher sequence number, but backup new has the later time");

        assertThat(restored(follow(run))).isEqualTo("new");
    }

    @Test
    void laterBackupsThatAreUnfinishedOrDeletedAreNamedButDoNotCount() throws Exception {
        backup("b1");
        backups.write(backup("b2").withStatus(ManifestStatus.DELETING));
        unfinished("b3");

        Run run = init();

        assertThat(run.out()).contains("The later backup b3 is unfinished.", "The later backup b2 was deleted");
        assertThat(restored(run)).isEqualTo("b1");
    }

    @Test
    void recordedDamageFailsWithTheCandidatesAndACommandThatWorks() throws Exception {
        backup("b1");
        backups.record(
                backup("b2"),
                Outcome.DAMAGED,
                new DamagedFile(new ObjectName("shard-0-users-b2.tar.zst"), Damage.of(Damage.Kind.CORRUPT, "missing")));

        Run run = refused(ExitCode.DAMAGED, "b2");

        assertThat(run.err().replaceAll("\\d+ B|[\\d.]+ kB", "SIZE"))
                .isEqualTo("error: Cannot restore the newest backup of writer 'node-1'. Backup b2 is damaged,"
                        + " as a node has found. Candidates, the newest first: b2 (2026-01-01T02:00:00Z, SIZE, damaged),"
                        + " b1 (2026-01-01T01:00:00Z, SIZE). To restore b1, run: outrigger-backup-tool " + INIT
                        + " b1\n");
        List<JsonObject> candidates = tool(INIT + " --json").json().objects("candidates");
        assertThat(candidates)
                .extracting(each -> each.string("backup_id") + " " + each.optionalString("doubt"))
                .containsExactly("b2 Optional[damaged]", "b1 Optional.empty");
        assertThat(restored(follow(run))).isEqualTo("b1");
    }

    @Test
    void damageThatShowsWhileStagingNamesTheCandidatesToo() throws Exception {
        backup("b1");
        backup("data");
        TestBackups.flipByte(backups.directory.resolve("shard-0-users-data.tar.zst"));

        assertThat(restored(follow(refused(ExitCode.DAMAGED, "Candidates, the newest first: b1 ("))))
                .isEqualTo("b1");
        tool("restore backups data --to data").failed(ExitCode.DAMAGED, "tool restore backups --to data b1\n");
    }

    @Test
    void theAdviceNeverLeadsBackToADamagedBackup() throws Exception {
        backup("b1");
        damagedBackups("b2", "b3");

        Run second = follow(refused(ExitCode.DAMAGED, "To restore b2")).failed(ExitCode.DAMAGED, "To restore b1");

        assertThat(restored(follow(second))).isEqualTo("b1");
    }

    @Test
    void aNewerBackupIsRecommendedOnlyIfItIsIntact() throws Exception {
        damagedBackups("b1", "b2");
        tool(INIT + " b1").failed(ExitCode.DAMAGED, "damaged or unreadable", "one of them all the same");

        backup("b3");
        damagedBackups("b4");
        assertThat(restored(follow(tool(INIT + " b1")))).isEqualTo("b3");
    }

    private void damagedBackups(String... ids) throws Exception {
        for (String id : ids) {
            backup(id);
            TestBackups.flipByte(backups.directory.resolve("shard-0-users-" + id + ".tar.zst"));
        }
    }

    @Test
    void aNewestManifestThatCannotBeUsedIsNeverSkipped() throws Exception {
        backup("b1");
        backup("b2");

        backups.edit(
                "b2-cluster-metadata.json", text -> text.replaceFirst("reader_version\":\\d+", "reader_version\":99"));
        refused(ExitCode.NEWER_FORMAT, "Backup b2", "To restore b1");
        backups.edit("b2-cluster-metadata.json", text -> text.substring(0, 20));
        refused(ExitCode.DAMAGED, "backup b2 is damaged", "To restore b1");
        remove("b2-cluster-metadata.json");
        refused(ExitCode.DAMAGED, "b2-cluster-metadata.json of backup b2 is missing", "To restore b1");
        touch("b2-cluster-metadata.json");
        remove(".*~b2\\.index");
        refused(ExitCode.DAMAGED, "it may be the newest", "To restore b1");
    }

    @Test
    void aNewestBackupOfAnotherKeyIsNeverSkipped() throws Exception {
        backups.signWith(TestBackups.KEY);
        backup("b1");
        backups.signWith("the key that has replaced it");
        backup("b2");
        Files.writeString(home.resolve("key"), TestBackups.KEY);
        variables.put("OUTRIGGER_BACKUP_SIGNING_KEY_FILE", "key");

        refused(ExitCode.SIGNATURE, "backup b2 does not fit the key", "To restore b1");
        remove(".*\\.index");
        refused(ExitCode.SIGNATURE, "backup b2 does not fit the key", "To restore b1");
    }

    @Test
    void damageOfOlderBackupsAndOfOtherWritersDoesNoHarm() throws Exception {
        backup("b1");
        backup("b2");
        backups.writer = "node-2";
        backup("other");
        touch("b1-cluster-metadata.json");
        touch("other-cluster-metadata.json");
        touch("tombstone-cluster-metadata.json");

        assertThat(restored(init())).isEqualTo("b2");
    }

    @Test
    void aPartialBackupIsRestoredOnlyByItsId() throws Exception {
        backup("auto-1", "orders", "users");
        backup("auto-2", "!orders", "users");

        refused(ExitCode.NEEDS_ID, "Backup auto-2 is partial: it lacks table orders", "To restore auto-1");

        Run named = tool(INIT + " auto-2");
        assertThat(named.out()).contains("Backup auto-2 is partial: it lacks table orders.");
        assertThat(restored(named)).isEqualTo("auto-2");
    }

    @Test
    void ifAllBackupsAreInDoubtNoneIsRecommended() throws Exception {
        backup("b1", "!orders", "users");

        refused(ExitCode.NEEDS_ID, "To restore one of them all the same", "--if-any-backup ID\n");
    }

    @Test
    void aBackupAfterAHoldWithoutARestoreIsRefusedAndTheLastOneBeforeIsOfferedHoweverOld() throws Exception {
        backup("auto-real");
        touch("node-1~hold~000000000001");
        assertThat(restored(init())).isEqualTo("auto-real");
        for (int i = 1; i <= 7; i++) {
            backup("auto-empty-" + i);
        }

        Run run = refused(ExitCode.NEEDS_ID, "auto-empty-7 may be empty", "before it was restored");

        assertThat(run.err()).contains("give the id auto-empty-7").doesNotContain("auto-empty-2");
        assertThat(restored(follow(run))).isEqualTo("auto-real");
        assertThat(restored(tool(INIT + " auto-empty-7"))).isEqualTo("auto-empty-7");
    }

    @Test
    void aRestoreDoesNotMakeTheEmptyBackupsBeforeItGood() throws Exception {
        backup("auto-real");
        backup("auto-empty");
        touch("node-1~hold~000000000001~000000000002");
        refused(ExitCode.NEEDS_ID, "before it was restored", "To restore auto-real");

        Manifest again = backup("auto-again");
        assertThat(restored(init())).isEqualTo("auto-again");

        remove(".*~hold~.*");
        touch("node-1~interim~000000000001~000000000002.json");
        backups.write(again.withStatus(ManifestStatus.DELETING));
        refused(ExitCode.NEEDS_ID, "before it was restored", "To restore auto-real");
    }

    @Test
    void aRestoreSaysNothingAboutASecondLossBeforeTheNextBackup() throws Exception {
        backup("auto-real");
        touch("node-1~hold~000000000001~000000000001");
        touch("node-1~hold~000000000001");
        backup("auto-empty");

        refused(ExitCode.NEEDS_ID, "auto-empty may be empty", "To restore auto-real");
    }

    @Test
    void afterTwoLossesTheBackupBeforeTheFirstIsOffered() throws Exception {
        backup("auto-real");
        touch("node-1~hold~000000000001");
        backup("auto-empty");
        touch("node-1~hold~000000000002");
        refused(ExitCode.NEEDS_ID, "To restore auto-real");

        remove("node-1~hold~000000000002");
        touch("node-1~hold~000000000002~000000000002"); // Somebody has restored the empty one.
        backup("auto-still-empty");
        refused(ExitCode.NEEDS_ID, "To restore auto-real");
    }

    @Test
    void aHoldOfAnotherWriterOrOnNoBackupRefusesNothing() throws Exception {
        unfinished("auto-1");
        touch("node-1~hold~000000000001");
        backup("auto-2");
        touch("node-2~hold~000000000002");
        backup("auto-3");

        assertThat(restored(init())).isEqualTo("auto-3");
    }

    @Test
    void aRequestedBackupMustHaveTheTablesOfThoseBeforeIt() throws Exception {
        backup("auto-1", "orders", "users");
        backup("just-users", "users");
        refused(ExitCode.NEEDS_ID, "just-users was made on request, and lacks table orders of backup auto-1");

        ruleOfRequests = Optional.of(new RuleName("default"));
        backup("users-again", "users");
        refused(ExitCode.NEEDS_ID, "users-again was made on request, and lacks table orders", "To restore auto-1");

        backup("all", "orders", "users");
        assertThat(restored(init())).isEqualTo("all");
    }

    @Test
    void aTableThatAScheduledBackupLacksIsGone() throws Exception {
        backup("auto-1", "orders", "users");
        backup("auto-2", "users");
        assertThat(restored(init())).isEqualTo("auto-2");

        backup("requested", "users");
        assertThat(restored(init())).isEqualTo("requested");
    }

    @Test
    void aTableThatWasDeclaredDroppedMayBeMissingUntilItReturns() throws Exception {
        backup("b1", "orders", "users");
        Files.writeString(
                backups.directory.resolve("node-1~dropped~orders~0123456789abcdef.json"),
                "{\"table\":\"orders\",\"backups\":[\"b1\"]}");
        backup("b2", "users");
        assertThat(restored(init())).isEqualTo("b2");

        backup("b3", "orders", "users");
        backup("b4", "users");
        refused(ExitCode.NEEDS_ID, "lacks table orders of backup b3");
    }

    @Test
    void anEmptyBackupIsNoPredecessor() throws Exception {
        backup("auto-real", "orders", "users");
        backup("auto-empty", "users");
        touch("node-1~hold~000000000001~000000000002");
        backup("just-users", "users");

        refused(ExitCode.NEEDS_ID, "lacks table orders of backup auto-real");
    }

    @Test
    void anIdOfAnotherWriterNeedsTheWriterLeftOut() throws Exception {
        backups.writer = "node-2";
        backup("b1");

        tool(INIT + " b1").failed(ExitCode.NOT_FOUND, "made by writer 'node-2', not by 'node-1'");
        assertThat(restored(tool("restore backups b1 --to data"))).isEqualTo("b1");
    }

    @Test
    void theOfferedCommandIsQuotedForAShell() {
        assertThat(Invocation.commandLine(List.of("restore", "s3://b/p", "--to=it's mine", "$x", "")))
                .isEqualTo("outrigger-backup-tool restore s3://b/p '--to=it'\\''s mine' '$x' ''");
    }

    @Test
    void theEmptyBackupThatAReleaseHasMadeAfterALossIsRefused() throws Exception {
        unpack(RELEASES.resolve("114be704/series.tar.gz"));
        String writer =
                run("list var/backups/held --json").each("backups", "writer").get(0);

        tool("restore var/backups/held --to data --writer " + writer)
                .failed(ExitCode.NEEDS_ID, "Backup empty may be empty", "To restore monday");
    }

    @Test
    void backupsThatAReleaseHasFoundDamagedInASharedPieceAreRefused() throws Exception {
        unpack(RELEASES.resolve("959f1246/calendar-shop.tar.gz"));
        String writer =
                run("list var/backups/damaged --json").each("backups", "writer").get(0);

        Run run = tool("restore var/backups/damaged --to data --one-table --json --writer " + writer)
                .failed(ExitCode.DAMAGED, "Backup tuesday is damaged");

        assertThat(run.each("candidates", "doubt")).containsExactly("damaged", "damaged");
    }

    @Test
    void anUnverifiedBackupOfADamagedSeriesIsNotRecommended() throws Exception {
        unpack(RELEASES.resolve("959f1246/calendar-shop.tar.gz"));
        backups = new TestBackups(home.resolve("var/backups/damaged"));
        remove("monday-cluster-(damaged|verified).*");
        String writer =
                run("list var/backups/damaged --json").each("backups", "writer").get(0);

        tool("restore var/backups/damaged --to data --one-table --writer " + writer)
                .failed(ExitCode.DAMAGED, "not verified, in a damaged series", "one of them all the same");
    }
}
