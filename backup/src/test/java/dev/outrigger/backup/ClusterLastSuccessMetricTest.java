package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Method;
import dev.outrigger.internal.metrics.ExpositionFormat;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class ClusterLastSuccessMetricTest {

    private static final String METRIC = "outrigger_backup_last_success_timestamp_seconds ";

    @Test
    void aMemberWithoutTheJobReportsTheLastBackupOfTheCluster(@TempDir Path directory) throws Exception {
        try (SnapshotCluster cluster = new SnapshotCluster(directory, builder -> builder).start()) {
            assertThat(cluster.send("n2", Method.POST, "/backup", TestNode.backupRequest("monday")))
                    .startsWith("200 ");
            assertThat(lastSuccess(cluster, "n2")).hasSize(1).doesNotContain(METRIC + 0);
            Awaitility.await()
                    .untilAsserted(() -> assertThat(lastSuccess(cluster, "n3")).isEqualTo(lastSuccess(cluster, "n2")));
        }
    }

    private static List<String> lastSuccess(SnapshotCluster cluster, String member) throws Exception {
        return MetricsText.of(cluster.sidecar(member), ExpositionFormat.TEXT_0_0_4).stream()
                .filter(line -> line.startsWith(METRIC))
                .toList();
    }
}
