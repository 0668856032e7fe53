package dev.outrigger.backup.internal.repository.retention;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.DroppedTableName;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupMarkers.Check;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DroppedTablesTest {

    private static final WriterName WRITER = new WriterName(TestLocation.NODE);
    private static final TableName USERS = new TableName("users");

    @TempDir
    Path directory;

    private TestLocation location;

    @BeforeEach
    void createLocation() throws IOException {
        location = new TestLocation(directory);
    }

    private List<BackupId> declare(TableName table, Check check) throws Exception {
        return DroppedTables.add(location.context(), location.repository(location.store), WRITER, table, check);
    }

    /** Returns which backups have a copy of a table that counts. */
    private List<String> copies(TableName table) throws Exception {
        return new WriterBackups(location.context(), location.repository(location.store), WRITER)
                .read().stream()
                        .filter(backup -> backup.tables().contains(table))
                        .map(backup -> backup.id().value())
                        .toList();
    }

    private List<ObjectName> declarations() throws IOException {
        return location.allObjects().stream()
                .map(object -> object.name())
                .filter(name -> name.value().contains("~dropped~"))
                .toList();
    }

    @Test
    void aProcessThatIsPausedDoesNotDeclareALaterTableDropped() throws Exception {
        location.backup("b1");
        location.backup("b2");
        location.tables.remove(USERS);
        List<BackupId> declared = declare(USERS, () -> {
            try {
                location.tables.put("users", Map.of("0/data/new", "new"));
                location.backup("b3");
            } catch (Exception e) {
                throw new UncheckedIOException(new IOException(e));
            }
        });
        assertThat(declared).containsExactly(new BackupId("b1"), new BackupId("b2"));
        assertThat(copies(USERS)).containsExactly("b3");
        assertThat(copies(new TableName("empty"))).containsExactly("b1", "b2", "b3");
    }

    @Test
    void aRepeatedDeclarationWritesNothingUnlessThereAreNewCopies() throws Exception {
        location.backup("b1");
        declare(USERS, Check.NONE);
        declare(USERS, Check.NONE);
        assertThat(declarations()).hasSize(1);
        location.backup("b2");
        assertThat(declare(USERS, Check.NONE)).hasSize(2);
        assertThat(declarations()).hasSize(2);
        assertThat(copies(USERS)).isEmpty();
        assertThat(DroppedTables.remove(location.repository(location.store), WRITER, List.of(USERS)))
                .isTrue();
        assertThat(copies(USERS)).containsExactly("b1", "b2");
    }

    @Test
    void aDeclarationThatCannotBeReadHasNoEffect() throws Exception {
        location.backup("b1");
        declare(USERS, Check.NONE);
        for (String content :
                List.of("", "{", "{\"table\":\"users\",\"backups\":[\"../b1\"]}", "{\"backups\":[\"b1\"]}")) {
            location.write(declarations().get(0).value(), content.getBytes(UTF_8));
            assertThat(copies(USERS)).as(content).containsExactly("b1");
        }
    }

    @Test
    void nothingIsDeclaredIfAManifestIsUnreadable() throws Exception {
        location.backup("b1");
        location.write(TestLocation.manifestName("b1"), new byte[] {'{'});
        assertThatThrownBy(() -> declare(USERS, Check.NONE))
                .isInstanceOf(RejectedRequestException.class)
                .hasMessageStartingWith("The manifest b1-cluster-metadata.json of backup b1 is damaged");
    }

    @Test
    void garbageCollectionLeavesADeclaration() throws Exception {
        location.backup("b1");
        declare(USERS, Check.NONE);
        assertThat(location.cleanUp().files()).isZero();
        assertThat(copies(USERS)).isEmpty();
    }

    @Test
    void theNameIsThatOfNoOtherFile() {
        String digits = "0123456789abcdef";
        for (String table : List.of(
                "t",
                "t".repeat(96),
                "000000000001",
                "b1-cluster-metadata.json",
                "b1-cluster-restore-" + digits + digits,
                "b1-cluster-verified-20261121T120000Z-" + digits,
                "shard-0-t-b1.tar.zst",
                "t-b1-metadata.json")) {
            ObjectName name = DroppedTableName.create(
                            new WriterName("w".repeat(96)), new TableName(table), new Random(1))
                    .file();
            assertThat(BackupNames.idOfManifest(name)).isEmpty();
            assertThat(BackupNames.idOfLock(name)).isEmpty();
            assertThat(MarkerName.of(name)).isEmpty();
            assertThat(VerificationRecordName.of(name)).isEmpty();
            assertThat(DataFileName.of(name)).isEmpty();
            assertThat(WriterIndexEntry.parse(name)).isEmpty();
        }
    }
}
