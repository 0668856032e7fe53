package dev.outrigger.backup.internal.context.knownfiles;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which known files the backups read again. Each backup checks that no file stays unread for 30 of them. */
class RereadRotationTest {

    private static final long MIB = 1 << 20;

    private final KnownLocation location = new KnownFiles().at(TestRepository.MEMORY, new WriterName("n1"));
    private final Random random = Seeds.newRandom();
    private final List<Shard> shards = new ArrayList<>();

    /** The number of the shard's backup that has read a file last. */
    private final Map<FileIdentity, Integer> readIn = new HashMap<>();

    private long inodes;
    private int backups;

    private static final class Shard {

        final TableName table;
        final int id;
        final List<FileIdentity> files = new ArrayList<>();
        Optional<Sha256> list = Optional.empty();
        int backups;

        Shard(String table, int id) {
            this.table = new TableName(table);
            this.id = id;
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 400", "1, 4, 100", "1, 400, 1", "400, 1, 1"})
    void atOnePerCentOfChangeNoBackupReadsMoreThanSix(int tables, int shardsPerTable, int filesPerShard) {
        for (int i = 0; i < tables * shardsPerTable; i++) {
            Shard shard = shard("t" + i / shardsPerTable, i % shardsPerTable);
            IntStream.range(0, filesPerShard).forEach(any -> shard.files.add(file(random.nextLong(MIB, 4 * MIB))));
        }
        backUp(shards);
        for (int backup = 0; backup < 70; backup++) {
            for (int i = 0; i < 4; i++) {
                List<FileIdentity> files = shards.get(random.nextInt(shards.size())).files;
                files.set(random.nextInt(files.size()), file(random.nextLong(MIB, 4 * MIB)));
            }
            assertThat((double) backUp(shards) / bytes()).isBetween(0.02, 0.06);
        }
    }

    @Test
    void theLongestUnreadFilesComeFirst() {
        Shard shard = shard("t", 0);
        IntStream.range(0, 90).forEach(any -> shard.files.add(file(MIB)));
        backUp(shards);
        for (int backup = 0; backup < 65; backup++) {
            Map<FileIdentity, Integer> before = Map.copyOf(readIn);
            assertThat(backUp(shards)).isEqualTo(3 * MIB);
            int oldest = before.values().stream().min(Integer::compare).orElseThrow();
            assertThat(shard.files.stream().filter(file -> readIn.get(file) == backups))
                    .allMatch(file -> before.get(file) == oldest);
        }
    }

    @Test
    void aSingleHugeFileIsReadOnlyOnceInThirtyBackups() {
        shard("t", 0).files.add(file(500_000 * MIB));
        assertThat(IntStream.rangeClosed(0, 90).filter(any -> backUp(shards) > 0))
                .containsExactly(0, 30, 60, 90);
    }

    @Test
    void withUnequalFilesNoBackupReadsMuchMoreThanTheLargest() {
        Shard shard = shard("t", 0);
        long largest = 300 * MIB;
        List.of(largest, 200 * MIB, 100 * MIB, 100 * MIB).forEach(bytes -> shard.files.add(file(bytes)));
        IntStream.range(0, 300).forEach(any -> shard.files.add(file(random.nextLong(MIB, 4 * MIB))));
        backUp(shards);
        long all = 0;
        for (int backup = 0; backup < 90; backup++) {
            long read = backUp(shards);
            assertThat(read).isLessThanOrEqualTo(largest + bytes() / 30);
            all += read;
        }
        assertThat(all).isLessThanOrEqualTo(4 * bytes());
    }

    @Test
    void aTableWithBackupsOfItsOwnDoesNotDependOnARareOne() {
        Shard often = shard("often", 0);
        Shard rare = shard("rare", 0);
        IntStream.range(0, 120).forEach(any -> often.files.add(file(MIB)));
        IntStream.range(0, 600).forEach(any -> rare.files.add(file(MIB)));
        backUp(shards);
        backUp(List.of(often));
        for (int backup = 0; backup < 65; backup++) {
            assertThat(backUp(List.of(often))).isBetween(3 * MIB, 5 * MIB);
        }
    }

    @ParameterizedTest
    @CsvSource({
        ",,30",
        "P1D,,30",
        "PT6H,,30",
        "PT5H,,34",
        "PT1H,,168",
        "PT1S,,604800",
        ",02:00,30",
        ",0 * * * mon-fri,120"
    })
    void theRotationTakesThirtyBackupsOrSevenDays(Duration interval, String times, int length) {
        Optional<Schedule> schedule = Schedule.of(Optional.ofNullable(interval), Optional.ofNullable(times), UTC);
        assertThat(RereadRotation.of(schedule).backups()).isEqualTo(length);
    }

    private Shard shard(String table, int id) {
        Shard shard = new Shard(table, id);
        shards.add(shard);
        return shard;
    }

    private FileIdentity file(long bytes) {
        return new FileIdentity(1, ++inodes, bytes, 1, 0);
    }

    private long bytes() {
        return shards.stream()
                .flatMap(shard -> shard.files.stream())
                .mapToLong(FileIdentity::bytes)
                .sum();
    }

    /** Returns the bytes that were read. */
    private long backUp(List<Shard> some) {
        BackupId backup = new BackupId("b" + ++backups);
        Optional<Sha256> list = Optional.of(Sha256.of(backup.value().getBytes(UTF_8)));
        long read = 0;
        int longestUnread = 0;
        for (Shard shard : some) {
            shard.backups++;
            KnownShardUpdate pass = location.beginShard(shard.table, shard.id, backup, shard.list);
            for (FileIdentity file : shard.files) {
                Optional<KnownShardUpdate.InBase> known =
                        pass.find(file, "file").filter(found -> !found.isDue());
                if (known.isPresent()) {
                    pass.skipped(known.get(), "file", 0);
                } else {
                    pass.read(file, "file", 0, true, 0);
                    readIn.put(file, shard.backups);
                    read += file.bytes();
                }
                longestUnread = Math.max(longestUnread, shard.backups - readIn.get(file));
            }
            pass.finish(list.orElseThrow(), true);
            shard.list = list;
        }
        assertThat(longestUnread).isLessThan(30);
        return read;
    }
}
