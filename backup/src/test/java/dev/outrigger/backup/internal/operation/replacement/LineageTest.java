package dev.outrigger.backup.internal.operation.replacement;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.BackupOwnership.Standing;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LineageTest {

    private static final Instant START = Instant.parse("2026-11-21T00:00:00Z");

    private static LineageStamp stamp(int process, long number) {
        return new LineageStamp(Integer.toHexString(process), number, 0, true, Doubt.NONE, false, Optional.empty());
    }

    private static Standing standing(Lineage lineage, int process, long number) {
        return lineage.standing(Optional.of(stamp(process, number)), START, false);
    }

    @Test
    void onlyTheOldestOfTooManyProcessesAreForgotten() {
        Lineage lineage = Lineage.from(START).withMade(stamp(0, 1), START);
        for (int process = 1; process <= 1_001; process++) {
            lineage = lineage.withMade(stamp(process, 1), START.plus(Duration.ofDays(31)));
        }

        assertThat(standing(lineage, 0, 1)).isEqualTo(Standing.FOREIGN);
        assertThat(lineage.processes()).hasSize(1_001);
    }

    /** The sample of format version 1. */
    @Test
    void aStoredRecordOpensWhole() throws IOException {
        String sample = """
                {"format_version":1,"unstamped_from":"2026-11-21T12:00:00.000Z",\
                "processes":[{"id":"a","made":2,"settled":1,"dismissed":3,"seen_on":"2026-11-21T00:00:00.000Z"}],\
                "last_older":"2026-11-20T02:00:00.000Z","emptied":true,"filled":["users"],\
                "notice_causes":[{"location":"s3://bucket/a","backup_id":"b1","time":"2026-11-20T02:00:00.000Z","older":true,\
                "tables":["users"],"tables_at":"2026-11-20T02:00:00.000Z","hold":7}],\
                "adoptions":[{"location":"s3://bucket/b","until":"2026-11-21T13:00:00.000Z","restored":["users"],\
                "whole_at":"2026-11-20T02:00:00.000Z"}],\
                "restores":[{"backup_id":"b1","location":null,"backup_time":"2026-11-20T02:00:00Z","tables":["users"],\
                "time":"2026-11-21T13:00:00.000Z","status":"presumed"}]}""";

        LineageState state = LineageState.decode(sample.getBytes(UTF_8));

        assertThat(state.encode()).asString(UTF_8).isEqualTo(sample);
        assertThat(LongStream.rangeClosed(1, 4).mapToObj(number -> standing(state.lineage(), 10, number)))
                .containsExactly(Standing.OWN, Standing.OWN, Standing.DISMISSED, Standing.FOREIGN);
    }

    /** The sample of the optional fields of a cluster in format version 1. */
    @Test
    void aStoredLossOfShardsOpensWhole() throws IOException {
        String sample = """
                {"format_version":1,"unstamped_from":"2026-11-21T12:00:00.000Z","processes":[],\
                "shard_losses":[{"time":"2026-11-21T13:00:00.000Z","tables":["orders","users"],"restored":["users"],"dismissed":false,\
                "closed":[],"holds":[{"location":"s3://bucket/a","sequence":7}]}],\
                "last_older":"2026-11-20T02:00:00.000Z","emptied":false,"filled":[],"notice_causes":[],"adoptions":[],"restores":[],\
                "new_member":{"since":"2026-11-21T12:59:00.000Z","older_members":["n1"],\
                "last_backups":[{"location":"s3://bucket/a","sequence":7}],"has_written":true}}""";

        LineageState state = LineageState.decode(sample.getBytes(UTF_8));

        assertThat(state.encode()).asString(UTF_8).isEqualTo(sample);
        assertThat(state.lineage().openLosses())
                .flatExtracting(ShardLoss::missing)
                .containsExactly(new TableName("orders"));
    }

    @Test
    void aMemberThatWasDownDoesNotBringAnEndedLossBack() {
        TableName users = new TableName("users");
        Lineage stale = Lineage.from(START).withLosses(List.of(ShardLoss.of(START, Set.of(users))));
        Lineage restored = stale.withOpenLosses(loss -> loss.withRestored(Set.of(users)));

        assertThat(stale.merge(restored)).isEqualTo(restored.merge(stale));
        assertThat(stale.merge(restored).openLosses()).isEmpty();
    }

    /** The sample of the optional field in format version 1. */
    @Test
    void aStoredAdoptionIsRecentForSevenDays() throws IOException {
        String sample = """
                {"format_version":1,"unstamped_from":"2026-11-21T12:00:00.000Z","processes":[],\
                "restore_adoption":{"time":"2026-11-21T13:00:00.000Z","newest_backup":"2026-11-20T02:00:00.000Z"},\
                "last_older":"2026-11-20T02:00:00.000Z","emptied":false,"filled":[],"notice_causes":[],"adoptions":[],"restores":[]}""";

        LineageState state = LineageState.decode(sample.getBytes(UTF_8));

        assertThat(state.lineage().restoreTimes().times()).containsExactly(Instant.parse("2026-11-21T13:00:00Z"));
    }
}
