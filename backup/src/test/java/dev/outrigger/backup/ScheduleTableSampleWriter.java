package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ReleasedSample;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Writes the sample for {@link ReleasedScheduleTableTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class ScheduleTableSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample(
            "schedule-table", root -> StateSampleWriter.save(root, ScheduleTableSampleWriter::failTheScheduledBackup));

    @Test
    void whatLastHappenedAndWhatIsDue() throws Exception {
        SAMPLE.writeNext();
    }

    private static void failTheScheduledBackup(ReplaceableNode host) throws Exception {
        host.policy = StateSampleWriter.DAILY;
        host.restart();
        host.node.store().setHook(StoreHooks.refusing("403 AccessDenied"));
        host.node.advance(Duration.ofDays(1));
        host.eventually(() -> assertThat(StateSampleWriter.latest(host)).contains("403 AccessDenied"));
        host.close();
    }
}
