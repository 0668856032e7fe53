package dev.outrigger.backup;

import static dev.outrigger.backup.GeneratedBackups.id;
import static dev.outrigger.backup.GeneratedBackups.name;
import static dev.outrigger.backup.GeneratedBackups.tables;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static dev.outrigger.backup.internal.format.manifest.ManifestStatus.COMPLETED;
import static dev.outrigger.backup.internal.format.manifest.ManifestStatus.DELETED;
import static dev.outrigger.backup.internal.format.manifest.ManifestStatus.DELETING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a listing reads again while another process changes the backups, and who may trust its cache. */
class RepeatedListingTest {

    private static final String AT = "?location=" + TEST_LOCATION;

    private final GeneratedBackups own = new GeneratedBackups("node-1", ManifestSigner.NONE, any -> tables("t", 2));
    private final List<String> reads = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private TestNode node;
    private MemoryStore other;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(
                        directory,
                        builder -> builder.signingKey("0123456789abcdef".getBytes(UTF_8))
                                .acceptUnsigned()
                                .policy(BackupPolicy.at(TEST_LOCATION).keepLast(1)))
                .start();
        Awaitility.await().until(() -> !node.jobs("gc").isEmpty());
        node.await(node.jobs("gc").get(0).string("id"), "completed");
        other = node.store().newClient();
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                // Each list reads the one small record of the retention rule.
                if (operation == MemoryStore.Operation.READ && !name.contains("~keep~")) {
                    reads.add(name);
                }
            }
        });
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    @Test
    void noRouteReadsMoreThanWhatItShowsAndWhatIsNew() throws Exception {
        for (int i = 1; i <= 20; i++) {
            own.write(other, i, i <= 5 ? DELETING : COMPLETED);
        }
        addResult(6, Outcome.DAMAGED);
        other.replace(new ObjectName("node-1~dropped~old~0123456789abcdef.json"), new byte[0]);
        String first = node.get("/backups" + AT + "&limit=2");

        reads.clear();
        assertThat(node.get("/backups" + AT + "&limit=2")).isEqualTo(first);
        assertThat(node.get("/backups?limit=2")).contains(id(20).value());
        assertThat(reads).isEmpty();
        assertThat(json(node.get("/backups/" + id(7) + AT)).string("retention"))
                .isEqualTo("retention rule default may delete it");
        assertThat(reads).containsExactly(name(7).value());

        reads.clear();
        own.write(other, 21, COMPLETED);
        assertThat(listed()).hasSize(16).startsWith("21 completed");
        assertThat(reads).containsExactly(name(21).value());
    }

    @Test
    @Tag("slow")
    void theListFollowsAnotherProcess() throws Exception {
        own.write(other, 1, COMPLETED);
        own.write(other, 2, COMPLETED);
        assertThat(retention(1)).isEqualTo("retention rule default may delete it");

        addResult(2, Outcome.DAMAGED);
        assertThat(listed()).containsExactly("2 damaged", "1 completed");
        assertThat(retention(1)).contains("no good backup of this rule is newer");

        other.replace(name(2), "{".getBytes(UTF_8));
        assertThat(listed()).containsExactly("1 completed", "2 corrupt");
        assertThat(retention(1)).startsWith("no retention rule deletes a backup");

        own.write(other, 2, DELETING);
        own.write(other, 3, COMPLETED);
        assertThat(listed()).containsExactly("3 completed", "1 completed");

        new GeneratedBackups("node-1", ManifestSigner.NONE, any -> tables("t", 1)).write(other, 3, COMPLETED);
        assertThat(retention(1)).startsWith("stays: it has the last good copy of table t1");

        other.delete(name(1));
        assertThat(listed()).containsExactly("3 completed");
    }

    @Test
    @Tag("slow")
    void aManifestThatRotsIsListedAsCorruptOnceAVerificationHasNoticed() throws Exception {
        own.write(other, 1, COMPLETED);
        assertThat(listed()).containsExactly("1 completed");
        other.changeUnnoticed(name(1), "{".getBytes(UTF_8));
        addResult(1, Outcome.UNREADABLE);
        assertThat(listed()).containsExactly("1 corrupt");
    }

    @Test
    @Tag("slow")
    void noDeletionBelievesTheListThatANewerCopyExists() throws Exception {
        own.write(other, 1, COMPLETED);
        own.write(other, 2, COMPLETED);
        assertThat(listed()).hasSize(2);
        other.changeUnnoticed(
                name(2), ManifestSigner.NONE.codec().encode(own.manifest(2).withStatus(DELETED)));
        assertThat(listed()).as("the cache is wrong").hasSize(2);

        assertThat(node.delete("/backups/" + id(1) + AT)).startsWith("409 ");
        node.await(jobIdOf(node.delete("/backups" + AT + "&writer=node-1&own=true")), "completed");
        cleanUp("");
        assertThat(node.get("/backups/" + id(1) + AT)).startsWith("200 ");
    }

    @Test
    @Tag("slow")
    void noCollectionBelievesTheListThatABackupIsDeleted() throws Exception {
        own.write(other, 1, DELETED);
        assertThat(listed()).isEmpty();
        other.changeUnnoticed(name(1), ManifestSigner.NONE.codec().encode(own.manifest(1)));
        ObjectName archive = new BackupNames(id(1)).shard(new TableName("t0"), 0);
        other.replace(archive, new byte[0]);
        assertThat(listed()).as("the cache is wrong").isEmpty();

        cleanUp("");
        assertThat(other.stat(archive)).isPresent();
    }

    @Test
    @Tag("slow")
    void aTombstoneIsSignedThoughAListingAndADryRunHaveSeenIt() throws Exception {
        GeneratedBackups foreign = new GeneratedBackups("node-2", ManifestSigner.NONE, any -> List.of());
        foreign.write(other, 1, DELETED);
        assertThat(listed()).isEmpty();
        foreign.write(other, 2, DELETED);
        cleanUp("?dry_run=true");
        cleanUp("");
        assertThat(List.of(text(1), text(2))).allMatch(text -> text.contains("\"signature\""));
    }

    private String text(int sequence) throws IOException {
        return new String(other.read(name(sequence), 10_000).orElseThrow(), UTF_8);
    }

    private void addResult(int sequence, Outcome outcome) throws IOException {
        other.replace(
                new VerificationRecordName(id(sequence), outcome, TestLocation.START, "0123456789abcdef").file(),
                new byte[0]);
    }

    private void cleanUp(String query) {
        node.await(jobIdOf(node.post("/gc" + query, "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
    }

    /** Returns the sequence number and the status of each backup. */
    private List<String> listed() {
        return json(node.get("/backups" + AT)).objects("backups").stream()
                .map(backup ->
                        Integer.parseInt(backup.string("backup_id").substring(2)) + " " + backup.string("status"))
                .toList();
    }

    /** Returns what both the list and the route of the backup say. */
    private String retention(int sequence) {
        String alone = json(node.get("/backups/" + id(sequence) + AT)).string("retention");
        assertThat(json(node.get("/backups" + AT)).objects("backups"))
                .filteredOn(
                        backup -> backup.string("backup_id").equals(id(sequence).value()))
                .extracting(backup -> backup.optionalString("retention"))
                .containsExactly(Optional.of(alone));
        return alone;
    }
}
