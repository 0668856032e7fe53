package dev.outrigger.backup.internal.operation.replacement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.BackupOwnership.Standing;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LineageTest {

    private static final Instant START = Instant.parse("2026-11-21T00:00:00Z");

    @TempDir
    Path directory;

    private static LineageStamp stamp(int process, long number) {
        return new LineageStamp(
                Integer.toHexString(process), number, 0, true, Doubt.NONE, false, Optional.empty(), Optional.empty());
    }

    private static Standing standing(Lineage lineage, int process, long number) {
        return lineage.standing(Optional.of(stamp(process, number)), START, false);
    }

    private LineageState migrate(String sample) throws IOException {
        Files.writeString(directory.resolve(LineageFile.NAME), sample);
        Files.writeString(directory.resolve("replacement.json"), "{\"format_version\":1,\"since\":\"" + START + "\"}");
        LineageFile file = new LineageFile(directory, false);
        LineageState state = new LineageMigration(directory).read(file, Set.of(), START);
        file.write(state);
        return state;
    }

    /** Version 2 has the fields of version 1, of which two have moved into the new data. */
    private void assertKeepsAllOf(String sample) {
        Matcher old = Pattern.compile("\\{\"format_version\":1,(.*)(\"last_older\":[^,]*),\"emptied\":(\\w+),(.*)}")
                .matcher(sample);
        assertThat(old.matches()).isTrue();
        assertThat(directory.resolve(LineageFile.NAME))
                .content()
                .startsWith("{\"format_version\":2," + old.group(1) + old.group(4) + ",\"new_data\":")
                .contains(old.group(2) + ",\"facts\":[" + (old.group(3).equals("true") ? "\"EMPTIED\"," : "")
                        + "\"READY\"]");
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

    /** The sample of format version 2. */
    @Test
    void aStoredDocumentOpensWhole() throws IOException {
        String sample = """
                {"format_version":2,"unstamped_from":"2026-11-21T12:00:00.000Z",\
                "processes":[{"id":"a","made":2,"settled":1,"dismissed":3,"seen_on":"2026-11-21T00:00:00.000Z"}],\
                "restore_times":{"times":["2026-11-21T13:00:00Z"],"forgotten_before":"1970-01-01T00:00:00.000Z"},\
                "filled":["users"],"notice_causes":[],"adoptions":[],\
                "restores":[{"backup_id":"b1","location":null,"backup_time":"2026-11-20T02:00:00Z","tables":["users"],\
                "time":"2026-11-21T13:00:00.000Z","status":"presumed"}],\
                "new_data":{"state":{"format_version":1,"since":"2026-11-21T12:00:00.000Z","backed_up":true,"held":["s3://bucket/a"],\
                "clear":["s3://bucket/a"],"restored":{"location":"s3://bucket/a","backup_id":"b0","tables":["orders"]}},\
                "last_older":"2026-11-20T02:00:00.000Z","facts":["EMPTIED","READY","SEARCHED","STARTED_EMPTY"]},\
                "tool_restores":{"learned_at":"2026-11-21T13:00:00Z","known":["r1"],"superseded":["r0"],"encrypted":"b1 at s3://bucket/a"}}""";

        migrate(sample);

        assertThat(directory.resolve(LineageFile.NAME)).hasContent(sample);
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

        LineageState state = migrate(sample);

        assertKeepsAllOf(sample);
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

        LineageState state = migrate(sample);

        // The holds themselves tell whether they are closed.
        assertKeepsAllOf(sample.replace("\"closed\":[],", ""));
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

        LineageState state = migrate(sample);

        assertThat(state.lineage().restoreTimes().times()).containsExactly(Instant.parse("2026-11-21T13:00:00Z"));
    }
}
