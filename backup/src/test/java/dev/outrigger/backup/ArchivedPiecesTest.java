package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.spi.BackupPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore and its dry run find archived pieces before any table changes. */
@Tag("slow")
class ArchivedPiecesTest {

    private static final String ROOT = "s3://backups/kv";
    private static final String STORAGE_CLASS = "x-amz-storage-class";

    private FakeS3 s3;
    private NodeAtRealStore at;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        s3 = new FakeS3();
        at = new NodeAtRealStore(
                directory,
                ROOT,
                builder -> builder.s3(s3.settings().build())
                        .policy(BackupPolicy.at(ROOT).incremental(5)));
    }

    @AfterEach
    void stop() throws Exception {
        at.close();
        s3.close();
    }

    /** Returns the keys of all pieces. */
    private List<String> backUp(String id) {
        assertThat(at.post("/backup", at.request(id, ",\"rule\":\"default\""))).startsWith("200");
        return s3.keys("kv/pieces/").stream()
                .filter(key -> key.endsWith(".zst"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GLACIER", "INTELLIGENT_TIERING"})
    void oneArchivedPieceRefusesTheRestoresThatNeedItUntilItIsThawed(String storageClass) throws Exception {
        at.addLargeTable();
        List<String> piece = backUp("b1").subList(0, 1);
        s3.setHeader(piece, STORAGE_CLASS, storageClass);
        if (storageClass.equals("INTELLIGENT_TIERING")) {
            assertThat(at.restore("b1", "?dry_run=files")).startsWith("200");
            s3.setHeader(piece, "x-amz-archive-status", "ARCHIVE_ACCESS");
        }

        for (String query : List.of("?dry_run=files", "?dry_run=metadata", "?dry_run=data", "")) {
            assertThat(at.restore("b1", query)).startsWith("409").contains("Thaw the objects pieces/");
        }
        backUp("b2");
        assertThat(at.restore("b2", "?dry_run=files")).startsWith("200");
        s3.setHeader(piece, "x-amz-restore", "ongoing-request=\"false\"");
        assertThat(at.restore("b1", "")).startsWith("202").doesNotContain("warnings");
    }

    @Test
    void aDryRunSaysThatItHasAskedForSomeOfManyPieces() throws Exception {
        Map<String, String> shards = new HashMap<>();
        for (int shard = 0; shard < 300; shard++) {
            shards.put(shard + "/a", "x".repeat(600_000));
        }
        at.node.tables.put("many", shards);
        s3.setHeader(backUp("b1"), STORAGE_CLASS, "INTELLIGENT_TIERING");

        assertThat(at.restore("b1", "?dry_run=files")).startsWith("200").contains("only 256 of them", "dry_run=data");
    }
}
