package dev.outrigger.backup.internal.job.result;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.IncrementalSummary;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.backup.internal.operation.create.BackupStatistic;
import dev.outrigger.backup.internal.operation.restore.TableRestoreOutcome;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The documents here have the fields of released versions, in their order. */
class JobResultsTest {

    private static final BackupId ID = new BackupId("monday");
    private static final TaskId JOB = new TaskId("j-1");
    private static final String TABLES =
            "'tables':[{'name':'a','status':'completed','error':null}],'status':'completed'";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ",'size_bytes':9,'added_bytes':4,'series':'xkrnyw952pxl'",
                ",'size_bytes':9,'added_bytes':4,'series':'xkrnyw952pxl','read_bytes':21,'warnings':['w']",
                ",'omitted':3,'locked_until':'2026-11-21T12:00:00.000Z','warnings':['w']"
            })
    void theResultOfABackupIsWrittenAsItWasRead(String more) {
        TaskResult stored = stored("{'backup_id':'monday','job_id':'j-1'," + TABLES + more + "}");

        assertThat(stored(BackupResult.read(stored).orElseThrow().encode())).isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",'backup_id':'monday','location':'file:///b','warnings':['w']"})
    void theResultOfARestoreIsWrittenAsItWasRead(String more) {
        TaskResult stored = stored("{'job_id':'j-1'," + TABLES + more + "}");

        assertThat(stored(RestoreResult.read(stored).orElseThrow().encode())).isEqualTo(stored);
    }

    @Test
    void theStoredErrorOfACanceledRestoreIsDecoded() {
        TaskResult stored = stored(
                "{'job_id':'j-1','tables':[{'name':'a','status':'failed','error':'canceled'}],'status':'failed'}");

        assertThat(RestoreResult.read(stored).flatMap(RestoreResult::firstError))
                .contains("The restore was canceled");
    }

    @Test
    void everyCounterIsWrittenReadAndDescribed() {
        Map<BackupStatistic, Long> counts = BackupStatistic.zeros();
        counts.replaceAll((statistic, zero) -> 7L);
        IncrementalSummary increment = new IncrementalSummary(new SeriesId("xkrnyw952pxl"), 9, 4);
        BackupOutcome outcome = new BackupOutcome(ID, List.of(), List.of(), Optional.empty(), Optional.of(increment));

        TaskResult stored = stored(BackupResult.of(outcome, JOB, counts).encode());

        assertThat(BackupResult.read(stored).map(BackupResult::statistics)).contains(counts);
        assertThat(BackupResult.schema().keywords().get("properties"))
                .asString()
                .contains(stored.object().orElseThrow().names());
    }

    @Test
    void aResultThatIsTooLargeKeepsItsFailedTables() {
        List<TableRestoreOutcome> tables = new ArrayList<>();
        for (int i = 0; i < 11_999; i++) {
            tables.add(new TableRestoreOutcome(new TableName("t" + i), TableState.LIVE, Optional.empty()));
        }
        tables.add(new TableRestoreOutcome(new TableName("last"), TableState.FAILED, Optional.of("why")));
        RestoreResult result =
                new RestoreResult(JOB, TableResults.ofRestore(tables, "partial"), Optional.empty(), List.of());

        TableResults read =
                RestoreResult.read(stored(result.encode())).orElseThrow().tables();

        assertThat(read.omitted()).isEqualTo(9_000);
        assertThat(read.failed()).containsExactly(read.listed().get(0));
    }

    @Test
    void anyTableMayHaveFailedIfFailuresAreOmitted() {
        List<TableName> tables = List.of(new TableName("a"), new TableName("b"));
        BackupResult whole = BackupResult.failed(ID, JOB, tables, "x".repeat(TaskResult.MAX_BYTES / 2));
        BackupResult cut = BackupResult.read(stored(whole.encode())).orElseThrow();

        assertThat(whole.failedTables()).acceptsAll(tables).rejects(new TableName("c"));
        assertThat(cut.failedTables()).acceptsAll(tables).accepts(new TableName("c"));
    }

    private static TaskResult stored(String json) {
        return new TaskResult(Optional.of(json.replace('\'', '"')));
    }

    private static TaskResult stored(byte[] json) {
        return new TaskResult(Optional.of(new String(json, UTF_8)));
    }
}
