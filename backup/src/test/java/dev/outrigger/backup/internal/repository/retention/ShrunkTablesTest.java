package dev.outrigger.backup.internal.repository.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.BackupOwnership.Standing;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupSummary;
import dev.outrigger.backup.internal.repository.TableSizes;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.Seeds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which backups the sizes of a table keep. */
class ShrunkTablesTest {

    private static final long MIB = ShrunkTables.MIN_BYTES;
    private static final TableName TABLE = new TableName("a");
    private static final ShrunkTables ALL = new ShrunkTables(Set.of(), Map.of());

    /** @param size in MiB, with the traits of {@link DatedBackups#backup}; {@code -} if the backup has only another table */
    private static WriterBackup backup(int sequence, String size) {
        boolean isAbsent = size.equals("-");
        String traits = isAbsent ? "b" : "a" + size.replaceAll("[0-9.]", "");
        long bytes = isAbsent ? 0 : Math.round(Double.parseDouble(size.replaceAll("[^0-9.]", "")) * MIB);
        return DatedBackups.backup(sequence, Instant.EPOCH, Instant.EPOCH, traits, TableSizes.of(bytes));
    }

    private static List<WriterBackup> backups(String sizes) {
        List<WriterBackup> backups = new ArrayList<>();
        for (String size : sizes.split(" ")) {
            backups.add(backup(backups.size() + 1, size));
        }
        return backups;
    }

    private static Set<String> kept(ShrunkTables rule, List<WriterBackup> backups) {
        return rule.falls(backups).stream()
                .flatMap(fall -> fall.kept().keySet().stream())
                .map(BackupId::value)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource({
        "16 16 16 0 0 0, b3 b6, a table of constant size needs one earlier backup",
        "100 60 1, b1 b2 b3, the largest copy stays beside the last one",
        "100 10, '', a tenth is no fall",
        "100 9.99, b1 b2, under a tenth is one",
        "1 0, b1 b2, the smallest table that counts",
        "0.99 0, '', a smaller one does not",
        "100 50 25 12 6, b1 b4 b5, a slow fall counts while its largest copy is stored",
        "100 - -, '', an absent table has not shrunk",
        "100 - 0, b1 b3, but one that returns empty has",
        "100 0 0 20 49, b1 b3, the last small copy shows the fall",
        "100 0 50, '', half of the size ends it",
        "100 0 50!, b1 b2, but not in a damaged backup",
        "100 0 50 9, b1 b3 b4, and the largest copy still counts afterwards",
        "100 0 30 0, b1 b2 b3 b4, a second fall keeps the data since the first",
        "100 9 11 9 11 9, b1 b2, a table around a tenth has one fall",
        "90 100! 0, b1 b2 b3, a damaged copy takes the place of no good one",
        "100 90 80~ 0, b1 b2 b3 b4, nor does one that may be damaged",
    })
    void keeps(String sizes, String expected, String fact) {
        assertThat(String.join(" ", kept(ALL, backups(sizes)))).as(fact).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"16 16 16, false", "100 10, false", "0.99 0, false", "100 -, false", "100 9.99, true", "100 - 0, true"})
    void theSizesAloneTellWhetherTheLatestBackupMayShowAFall(String sizes, boolean hasFallen) {
        List<WriterBackup> backups = backups(sizes);
        List<BackupSummary> summaries = backups.stream()
                .map(backup -> new BackupSummary(
                        Optional.empty(),
                        BackupSummary.Detail.TABLES,
                        backup.contents(),
                        backup.sizes(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false))
                .toList();

        assertThat(ShrunkTables.hasFraction(backups.getLast().contents().id(), summaries))
                .isEqualTo(hasFallen);
        assertThat(ALL.falls(backups)).hasSize(hasFallen ? 1 : 0);
    }

    @Test
    void aSizeIsNegligibleIfItHasShrunkFromAnyThatCounts() {
        assertThat(TableSizes.NEGLIGIBLE_BYTES).isEqualTo(ShrunkTables.MIN_BYTES / ShrunkTables.FACTOR);
    }

    @Test
    void theBackupOfACopyNeitherEndsAFallNorTakesThePlaceOfTheLastOneBeforeIt() {
        List<WriterBackup> backups = backups("100 60 70 0 90");
        backups.set(2, backups.get(2).withStanding(Standing.DISMISSED));
        backups.set(4, backups.get(4).withStanding(Standing.DISMISSED));

        assertThat(kept(ALL, backups)).containsExactly("b1", "b2", "b3", "b4");
    }

    @Test
    void anExemptTableKeepsNothing() {
        assertThat(kept(new ShrunkTables(Set.of(TABLE), Map.of()), backups("100 0")))
                .isEmpty();
    }

    @Test
    void anAcknowledgementCoversNoLaterFall() {
        ShrunkTables accepted = new ShrunkTables(Set.of(), Map.of(TABLE, 2L));

        assertThat(kept(accepted, backups("100 5 5"))).isEmpty();
        assertThat(kept(accepted, backups("100 5 5 0"))).containsExactly("b3", "b4");
    }

    /** Nothing records a fall, so the deletions that follow it must not hide it. */
    @Test
    void theBackupsBeforeAFallStayUntilTheTableHasRegainedHalf() {
        Random random = Seeds.newRandom();
        int[] sizes = {0, 2, 9, 11, 30, 49, 60, 100};
        for (int history = 0; history < 2_000; history++) {
            List<WriterBackup> stored = new ArrayList<>(backups("100 60 0"));
            for (int sequence = 4; sequence < 20; sequence++) {
                int size = sizes[random.nextInt(random.nextInt(8) == 0 ? sizes.length : 6)];
                stored.add(backup(sequence, String.valueOf(size)));
                Set<String> kept = kept(ALL, stored);
                if (size >= 50) {
                    assertThat(kept).isEmpty();
                    break;
                }
                assertThat(kept).contains("b1", "b2");
                long newest = sequence;
                stored.removeIf(backup ->
                        backup.sequence() < newest && !kept.contains(backup.id().value()) && random.nextBoolean());
            }
        }
    }
}
