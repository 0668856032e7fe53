package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.json.JsonObject;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The size of RocksDB's files tells a loss of data from ordinary overwriting. */
@Tag("slow")
class ShrunkTableTest {

    private final Random random = new Random(1);

    @TempDir
    Path directory;

    @Test
    void backupsAfterFlushallDoNotDisplaceTheRealOne() throws Exception {
        try (DefaultNode node = new DefaultNode(directory).awaitReadiness()) {
            node.write(20_000, 800, random);
            node.backUp("real");
            node.ask("FLUSHALL");

            JsonObject first = node.backUp("empty-1");
            node.backUp("empty-2");
            node.backUp("empty-3");

            assertThat(first.optionalStrings("warnings").orElseThrow()).anyMatch(text -> text.contains("has shrunk"));
            assertThat(node.backups()).containsExactly("empty-3", "empty-2", "empty-1", "real");
            await().untilAsserted(() ->
                    assertThat(node.get("/health/checks/backup-upkeep")).contains("\"ok\":false", "backup real"));
            node.restore("real");
            assertThat(node.ask("EXISTS key:0 key:19999")).contains("2");
        }
    }

    @Test
    void aSmallTableThatIsOverwrittenAllTheTimeHasNotShrunk() throws Exception {
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        for (int start = 0; start < 2; start++) {
            try (DefaultNode node = new DefaultNode(directory).awaitReadiness()) {
                for (int megabytes : new int[] {start == 0 ? 1 : 0, 30, 1, 1, 30, 0}) {
                    overwrite(node, megabytes);
                    String id = "b" + sizes.getCount();

                    assertThat(node.backUp(id).optionalStrings("warnings")).isEmpty();

                    sizes.accept(node.rawBytes(id));
                    assertThat(node.backups()).hasSizeLessThanOrEqualTo(3);
                    assertThat(node.json("/api/v1/acknowledgements").objects("findings"))
                            .isEmpty();
                }
                assertThat(node.get("/health/checks/backup-upkeep")).doesNotContain("shrunk");
                overwrite(node, 10); // The restart finds this in the write-ahead log.
            }
        }
        assertThat(sizes.getMax()).as("large enough for the rule").isGreaterThan(1 << 20);
    }

    private void overwrite(DefaultNode node, int megabytes) {
        for (int i = 0; i < megabytes; i++) {
            node.write(100, 10_000, random);
        }
    }
}
