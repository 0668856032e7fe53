package dev.outrigger.backup.internal.operation.create;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.create.ImmutableTables.File;
import dev.outrigger.backup.internal.repository.ChangedFiles;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a backup does when it reads a known file with another checksum. */
class ChangedImmutableFileTest {

    private static final String RECORD = "~changed~";

    private final ImmutableTables tables = new ImmutableTables();
    private SkippingNode node;
    private File a;
    private File b;

    @BeforeEach
    void backUpOnce(@TempDir Path directory) throws Exception {
        node = new SkippingNode(tables, directory);
        a = tables.add("a", 3_000);
        b = tables.add("b", 3_000);
        tables.add("u", 0, "other", 3_000);
        node.backUp();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRotationFindsBitRotOnASingleNodeAndOnAMember(boolean isMember) throws Exception {
        node.isMember = isMember;
        a.rot();
        int backups = 1;
        do {
            assertThat(node.records()).isEmpty();
            assertThat(++backups).isLessThanOrEqualTo(31);
            node.next(new RecordingControl()).run();
        } while (!tables.opened().contains("a"));

        node.requireSameAsDisk();
        assertThat(node.records()).containsExactly(changed("b" + (backups - 1), "b" + backups, "a"));
    }

    @Test
    void aNewSeriesComparesAndTheRecordPrecedesTheListAndTheManifest() throws Exception {
        a.rot();
        node.seriesLength = 1;
        node.embeddedBytes = 0;
        List<String> written = new ArrayList<>();
        node.hook = new MemoryStore.Hook() {
            @Override
            public void after(Operation operation, String name) {
                if (isWrite(operation) && (name.contains(RECORD) || name.startsWith("shard-0-t"))) {
                    written.add(name);
                }
            }
        };
        node.backUp();
        assertThat(node.records()).containsExactly(changed("b1", "b2", "a"));
        assertThat(written).hasSize(2).first().asString().contains(RECORD);
        assertThat(node.control.messages())
                .contains("The immutable file a of table t, shard 0, has changed since backup b1."
                        + " The backup stores what the disk has now. Check the disk.");
    }

    @Test
    void aTableThatOneBackupHasMissedIsStillCompared() throws Exception {
        tables.drop("t");
        node.backUp();
        tables.files("t", 0).put("a", a);
        a.rot();
        node.seriesLength = 1;
        node.backUp();

        assertThat(node.records()).containsExactly(changed("b1", "b3", "a"));
    }

    @Test
    void aWholeBackupComparesAndNoLaterOneTakesTheOldLines() throws Exception {
        a.rot();
        node.seriesLength = 0;
        node.backUp();
        assertThat(node.records()).containsExactly(changed("b1", "b2", "a"));
        node.removeRecords();
        node.seriesLength = 100;
        assertThat(node.backUp()).contains("a");
        assertThat(node.records()).isEmpty();
    }

    @Test
    void theTableIsReadInFullUntilTheRecordIsRemoved() throws Exception {
        a.content[0]++;
        assertThat(node.backUp()).containsExactly("a", "b");
        assertThat(node.backUp()).containsExactly("a", "b");
        assertThat(node.reasons()).singleElement().asString().contains(FullReadReason.CHANGE_RECORD.reason);
        assertThat(node.records()).as("bit rot in the ends, once").containsExactly(changed("b1", "b2", "a"));
        node.removeRecords();
        assertThat(node.backUp()).isEmpty();
    }

    @Test
    void theFirstFileOfAShardIsRecordedAtOnceAndTheOthersTogether() throws Exception {
        File c = tables.add("c", 3_000);
        node.backUp();
        node.backUp();
        List.of(a, b, c).forEach(File::rot);
        node.seriesLength = 1;
        node.backUp();
        assertThat(node.records()).containsExactlyInAnyOrder(changed("b3", "b4", "a"), changed("b3", "b4", "b", "c"));
    }

    @Test
    void aDifferenceWhoseRecordIsRefusedFailsTheBackupAndOutlastsItAndARestore() throws Exception {
        a.content[0]++;
        node.hook = new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (isWrite(operation) && name.contains(RECORD)) {
                    throw MemoryStore.refusal("not now");
                }
            }
        };
        BackupAttempt attempt = node.next(new RecordingControl());
        assertThatThrownBy(attempt::run).isInstanceOf(IOException.class);
        attempt.abort();
        node.known.forget(new TableName("t"));
        node.hook = new MemoryStore.Hook() {};

        node.backUp("u");
        assertThat(node.records()).containsExactly(changed("b1", "b2", "a"));
    }

    @Test
    void afterAnAbortedBackupHasFoundADifferenceTheBaseLendsNoOldLines() throws Exception {
        a.rot();
        node.seriesLength = 0;
        node.abortAtCommit();
        node.removeRecords();
        node.seriesLength = 100;
        assertThat(node.backUp()).containsExactly("a");
    }

    @Test
    void theEarlierBackupIsNoneThatWasAborted() throws Exception {
        node.abortAtCommit();
        a.content[0]++;
        node.backUp();
        assertThat(node.records()).containsExactly(changed("b1", "b3", "a"));
    }

    @Test
    void aSnapshotThatCopiesDoesNotCostTheChecksumOrTheEarlierBackup() throws Exception {
        a.rot();
        a.isDeclared = false;
        node.backUp();
        a.isDeclared = true;
        node.backUp();
        assertThat(node.records()).containsExactly(changed("b1", "b3", "a"));
    }

    @Test
    void aFileThatAnAbortedBackupHasReadFromACopyIsComparedNext() throws Exception {
        a.rot();
        a.isDeclared = false;
        node.abortAtCommit();
        a.isDeclared = true;
        assertThat(node.backUp()).contains("a");
        assertThat(node.records()).containsExactly(changed("b1", "b3", "a"));
    }

    @Test
    void aDifferenceAtOneLocationHasTheTableReadOnceAtTheOthers(@TempDir Path directory) throws Exception {
        SkippingNode second = new SkippingNode(tables, directory);
        second.location = Location.parse("s3://second");
        second.known = node.known;
        second.backUp();
        a.rot();
        node.seriesLength = 1;
        node.backUp();

        assertThat(second.backUp()).containsExactly("a", "b");
        assertThat(second.records()).containsExactly(changed("b1", "b2", "a"));
        second.removeRecords();
        assertThat(second.backUp()).isEmpty();
    }

    @Test
    void bitRotInTheEndsOfAFileWithTwoNamesIsReported() throws Exception {
        tables.files("t", 0).put("link", a);
        node.backUp();
        a.content[0]++;
        node.backUp();
        assertThat(node.records()).containsExactly(changed("b2", "b3", "a"));
    }

    @Test
    void aKnownFileThatIsOpenForWritingIsComparedAndThenAlwaysRead() throws Exception {
        a.isAtRest = false;
        b.isAtRest = false;
        b.rot();
        node.seriesLength = 1;
        node.backUp();
        assertThat(node.records()).containsExactly(changed("b1", "b2", "b"));
        node.removeRecords();
        node.seriesLength = 100;
        b.rot();
        assertThat(node.backUp()).containsExactly("a", "b");
        assertThat(node.records()).isEmpty();
    }

    @Test
    void aNewFileWithTheInodeLengthAndTimeOfARemovedOneIsNoChange() throws Exception {
        tables.files("t", 0).remove("a");
        tables.add("new", 3_000).inode = a.inode;
        assertThat(node.backUp()).containsExactly("new");
        assertThat(node.records()).isEmpty();
    }

    @Test
    void aFileThatIsReplacedWhileItIsReadIsNoChange() throws Exception {
        node.seriesLength = 1;
        a.whenOpened = () -> {
            a.inode += 100;
            a.rot();
        };
        node.backUp();
        assertThat(node.records()).isEmpty();
    }

    @Test
    void aKnownFileThatIsTruncatedAndGrowsAgainWhileItIsReadRepeatsTheSnapshot() throws Exception {
        node.seriesLength = 1;
        a.whenOpened = () -> {
            a.whenOpened = () -> {};
            a.content = new byte[4_000];
            a.modified++;
            a.hasIdentity = false;
        };
        assertThat(node.backUp()).filteredOn("a"::equals).hasSize(2);
        assertThat(node.records()).isEmpty();
    }

    private static boolean isWrite(Operation operation) {
        return operation == Operation.COMMIT || operation == Operation.PUT_IF_ABSENT || operation == Operation.REPLACE;
    }

    private static ChangedFiles changed(String earlier, String foundBy, String... paths) {
        return new ChangedFiles(
                SkippingNode.WRITER,
                new TableName("t"),
                0,
                List.of(paths),
                new BackupId(earlier),
                new BackupId(foundBy),
                "n1",
                Instant.EPOCH);
    }
}
