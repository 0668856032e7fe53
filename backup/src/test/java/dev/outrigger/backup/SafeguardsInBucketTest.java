package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.spi.BackupPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The three safeguards of retention, one after the other, through the S3 client. */
@Tag("slow")
class SafeguardsInBucketTest {

    private static final String ROOT = "s3://backups/kv";

    @Test
    void eachSafeguardKeepsItsBackupsUntilItEnds(@TempDir Path directory) throws Exception {
        AtomicInteger keepLast = new AtomicInteger(2);
        try (FakeS3 s3 = new FakeS3();
                NodeAtRealStore at = new NodeAtRealStore(
                        directory,
                        ROOT,
                        builder -> builder.s3(s3.settings().build())
                                .policy(BackupPolicy.at(ROOT).keepLast(keepLast.get())))) {
            Operator operator = new Operator(at.node, ROOT);
            at.node.tables.put("orders", Map.of("0/data/a", Operator.LARGE));
            operator.backUp("real");
            at.node.tables.put("orders", Map.of("0/data/a", ""));
            operator.backUp("e1", "e2", "e3");
            keepLast.set(1);
            at.node.restart();

            assertThat(operator.upkeep()).contains("has become stricter", "backup e2,", "has shrunk", "backup real,");
            assertThat(operator.listed("status")).containsOnlyKeys("real", "e2", "e3");

            operator.acknowledge("stricter-rule");
            assertThat(operator.listed("status")).containsOnlyKeys("real", "e3");

            operator.run("/restore", operator.restoreRequest("real"));
            operator.backUp("restored");
            assertThat(operator.listed("status")).containsOnlyKeys("real", "e3", "restored");
            assertThat(operator.upkeep()).isEmpty();

            operator.advance(Duration.ofDays(8));
            operator.run("/gc");
            assertThat(operator.listed("status")).containsOnlyKeys("restored");
        }
    }
}
