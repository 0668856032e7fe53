package dev.outrigger.backup.internal.format.names;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.RepositoryFileName.LockName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.ManifestName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RepositoryFileNameTest {

    /** Names of tables and writers that look like parts of file names. */
    private static final List<String> NAMES = List.of(
            "a",
            "a-b",
            "1-a",
            "a~2",
            "a~k3x9q1",
            "a%7E2",
            "dropped",
            "b1-cluster",
            "shard-0-a",
            "a.tar.zst",
            "a-metadata.json",
            "..",
            "größe/1");

    private static final List<BackupId> IDS = List.of(
                    "b", "b~2", "b-b", "0", "metadata.json", "b.tar.zst", "b.index", "b-cluster-inprogress.json~999")
            .stream()
            .map(BackupId::new)
            .toList();

    private final Random random = new Random(1);

    @Test
    void eachNameIsParsedAsWhatItWasBuiltFrom() {
        for (BackupId id : IDS) {
            assertParsed(new ManifestName(id));
            assertParsed(new LockName(id));
            for (MarkerName.Kind kind : MarkerName.Kind.values()) {
                assertParsed(new MarkerName(id, kind, "0123456789abcdef".repeat(2)));
            }
            for (VerificationRecordName.Outcome outcome : VerificationRecordName.Outcome.values()) {
                assertParsed(VerificationRecordName.create(id, outcome, Instant.EPOCH, random));
            }
            for (String name : NAMES) {
                WriterName writer = new WriterName(name);
                assertParsed(new WriterIndexEntry(writer.encoded(), 7, id));
                assertParsed(new TestRestoreRecordName(writer));
                assertParsed(DroppedTableName.create(writer, new TableName(name), random));
            }
        }
    }

    private static void assertParsed(RepositoryFileName name) {
        assertThat(RepositoryFileName.parse(name.file())).contains(name);
    }

    @Test
    void aDataFileOfABackupIsOfExactlyOneTable() {
        List<TableName> tables = NAMES.stream().map(TableName::new).toList();
        for (BackupId id : IDS) {
            for (String suffix : List.of("", "~k3x9q1", "~proven")) {
                BackupNames names = new BackupNames(id, suffix, false, false);
                for (TableName table : tables) {
                    for (ObjectName name : List.of(names.metadata(table), names.shard(table, 10))) {
                        DataFileName file =
                                (DataFileName) RepositoryFileName.parse(name).orElseThrow();
                        assertThat(tables)
                                .as(name.value())
                                .filteredOn(each -> file.isOf(each, id))
                                .containsExactly(table);
                        assertThat(file.isOf(table, id.withUse(3))).isFalse();
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"notes.txt", "a.tar.zst", "shard-x-a-b.tar.zst", "b..-cluster-inprogress.json", "w~1~b.index"})
    void aFileOfAnotherProgramIsOfNoKind(String name) {
        assertThat(RepositoryFileName.parse(new ObjectName(name))).isEmpty();
    }
}
