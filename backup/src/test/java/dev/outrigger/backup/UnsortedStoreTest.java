package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.internal.store.s3.PagedListing;
import dev.outrigger.http.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store that lists in the order of encrypted keys, as Storj documents it. */
class UnsortedStoreTest {

    @Test
    void theListOfBackupsFailsInsteadOfLackingSome(@TempDir Path directory) throws Exception {
        try (FakeS3 store = new FakeS3();
                NodeAtRealStore at = new NodeAtRealStore(
                        directory,
                        "s3://backups/kv",
                        builder -> builder.s3(store.settings().build()))) {
            at.node.tables.put("users", Map.of("0/data/a", "1"));
            assertThat(at.backUp("b1")).startsWith("200");
            assertThat(at.backUp("b2")).startsWith("200");
            List<String> keys = new ArrayList<>(store.keys("kv/"));
            IntStream.range(0, 3_000).forEach(number -> keys.add("kv/other-" + number));
            Collections.shuffle(keys, new Random(1));
            store.fault = new PagedListing(keys, 1_000, true);

            assertThat(TestNode.awaitResponse(at.node.send(Method.GET, "/backups?location=s3://backups/kv", "")))
                    .startsWith("502")
                    .contains("sends the pages of a listing out of order", "a bucket that sorts its listings")
                    .doesNotContain("other-");
        }
    }
}
