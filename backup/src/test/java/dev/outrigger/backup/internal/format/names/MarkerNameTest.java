package dev.outrigger.backup.internal.format.names;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.MarkerName.Kind;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The names of the markers of restores and deletions. */
class MarkerNameTest {

    private static final String KEY = "01234567-89ab-cdef-0123-456789abcdef";

    @Test
    void aNameTellsBackupKindAndRestore() {
        MarkerName name = new MarkerName(new BackupId("b1~2"), Kind.RESTORE, KEY);
        assertThat(name.file().value()).isEqualTo("b1~2-cluster-restore-" + KEY + ".json");
        assertThat(MarkerName.of(name.file())).contains(name);
    }

    @ParameterizedTest
    @EnumSource
    void aMarkerIsNotMistakenForAnotherFile(Kind kind) {
        for (String id : List.of("b1", "b1-cluster-restore-" + KEY, "b1-metadata", "shard-0-b1", "b".repeat(96))) {
            MarkerName name = new MarkerName(new BackupId(id), kind, KEY);
            assertThat(MarkerName.of(name.file())).contains(name);
            assertThat(BackupNames.idOfManifest(name.file())).isEmpty();
            assertThat(BackupNames.idOfLock(name.file())).isEmpty();
            assertThat(DataFileName.of(name.file())).isEmpty();
            assertThat(VerificationRecordName.of(name.file())).isEmpty();
            assertThat(WriterIndexEntry.parse(name.file())).isEmpty();
        }
    }

    @Test
    void noOtherFileIsMistakenForAMarker() {
        String marker = "b1-cluster-restore-" + KEY;
        for (String id : List.of("b1", marker)) {
            BackupNames names = new BackupNames(new BackupId(id));
            ObjectName verification = VerificationRecordName.create(
                            new BackupId(id), Outcome.VERIFIED, Instant.EPOCH, new Random(1))
                    .file();
            for (TableName table :
                    List.of(new TableName("t"), new TableName(marker), new TableName(marker + ".json"))) {
                assertThat(Stream.of(
                                names.manifest(),
                                names.lock(),
                                names.metadata(table),
                                names.shard(table, 0),
                                verification))
                        .extracting(MarkerName::of)
                        .containsOnly(Optional.empty());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-cluster-restore-0123456789abcdef0123456789abcdef.json",
                "a..b-cluster-restore-0123456789abcdef0123456789abcdef.json",
                "b1-cluster-restore-0123456789abcdef.json",
                "b1-cluster-restored-0123456789abcdef0123456789abcdef.json"
            })
    void aForeignFileIsNoMarker(String name) {
        assertThat(MarkerName.of(new ObjectName(name))).isEmpty();
    }
}
