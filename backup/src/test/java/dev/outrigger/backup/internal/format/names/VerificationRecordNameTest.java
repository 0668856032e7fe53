package dev.outrigger.backup.internal.format.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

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

/** The names of stored verification results. */
class VerificationRecordNameTest {

    private static final Instant NOON = Instant.parse("2026-11-21T12:00:00Z");
    private static final String DIGITS = "0123456789abcdef";

    private final Random random = new Random(1);

    @Test
    void aNameTellsBackupOutcomeAndTime() {
        VerificationRecordName name = new VerificationRecordName(new BackupId("b1"), Outcome.DAMAGED, NOON, DIGITS);
        assertThat(name.file().value()).isEqualTo("b1-cluster-damaged-20261121T120000Z-0123456789abcdef.json");
        assertThat(VerificationRecordName.of(name.file())).contains(name);
    }

    @Test
    void twoResultsNeverHaveTheSameName() {
        assertThat(VerificationRecordName.create(new BackupId("b1"), Outcome.VERIFIED, NOON, random)
                        .file())
                .isNotEqualTo(VerificationRecordName.create(new BackupId("b1"), Outcome.VERIFIED, NOON, random)
                        .file());
    }

    @ParameterizedTest
    @EnumSource
    void aResultIsNotMistakenForAnotherFile(Outcome outcome) {
        for (String id : List.of("b1", "b1-cluster-1", "b1-metadata", "shard-0-b1", "b".repeat(96))) {
            VerificationRecordName name = VerificationRecordName.create(new BackupId(id), outcome, NOON, random);
            assertThat(VerificationRecordName.of(name.file())).contains(name);
            assertThat(BackupNames.idOfManifest(name.file())).isEmpty();
            assertThat(BackupNames.idOfLock(name.file())).isEmpty();
            assertThat(DataFileName.of(name.file())).isEmpty();
        }
    }

    @Test
    void noOtherFileIsMistakenForAResult() {
        String result = "b1-cluster-verified-20261121T120000Z-" + DIGITS;
        for (String id : List.of("b1", result)) {
            BackupNames names = new BackupNames(new BackupId(id));
            for (TableName table :
                    List.of(new TableName("t"), new TableName(result), new TableName(result + ".json"))) {
                assertThat(Stream.of(names.manifest(), names.lock(), names.metadata(table), names.shard(table, 0)))
                        .extracting(VerificationRecordName::of)
                        .containsOnly(Optional.empty());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-cluster-verified-20261121T120000Z-0123456789abcdef.json",
                "a..b-cluster-verified-20261121T120000Z-0123456789abcdef.json",
                "b1-cluster-verified-20261321T120000Z-0123456789abcdef.json",
                "b1-cluster-verified-20261121T120000Z-0123456789abcde.json",
                "b1-cluster-fine-20261121T120000Z-0123456789abcdef.json",
                "b1-cluster-verified.json"
            })
    void aForeignFileIsNoResult(String name) {
        assertThat(VerificationRecordName.of(new ObjectName(name))).isEmpty();
    }

    @Test
    void anyDamageCountsMoreThanALaterVerificationOfAnotherNode() {
        VerificationRecordName damaged = new VerificationRecordName(new BackupId("b1"), Outcome.DAMAGED, NOON, DIGITS);
        VerificationRecordName later =
                new VerificationRecordName(new BackupId("b1"), Outcome.VERIFIED, NOON.plusSeconds(1), DIGITS);
        VerificationRecordName latest =
                new VerificationRecordName(new BackupId("b1"), Outcome.UNREADABLE, NOON.plusSeconds(2), DIGITS);
        assertThat(Stream.of(later, damaged, latest).max(VerificationRecordName.VALIDITY))
                .contains(damaged);
        assertThat(Stream.of(later, latest).max(VerificationRecordName.VALIDITY))
                .contains(later);
    }

    @Test
    void theLongestIdMakesANameThatIsAllowed() {
        assertThatCode(() -> VerificationRecordName.create(
                                new BackupId("b".repeat(96)), Outcome.UNREADABLE, NOON, random)
                        .file())
                .doesNotThrowAnyException();
    }
}
