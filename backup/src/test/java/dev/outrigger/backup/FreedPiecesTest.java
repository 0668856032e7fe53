package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which jobs of a node read piece lists, after retention has deleted the first backup of a series. */
class FreedPiecesTest {

    private final AtomicInteger listsRead = new AtomicInteger();
    private String writer = "node-1";
    private TestNode node;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        node = new TestNode(
                directory,
                builder -> builder.writer(writer)
                        .withoutEmbedding()
                        .policy(BackupPolicy.at(TEST_LOCATION).keepLast(1).incremental(2)));
        node.tables.remove(new TableName("users"));
        node.tables.put("orders", Map.of("0/data/log", "a line\n".repeat(160_000)));
        node.start();
        for (String id : List.of("b1", "b2")) {
            node.clock.advance(Duration.ofMinutes(1));
            awaitResponse(node.send(Method.POST, "/backup", backupRequest(id, "\"rule\":\"default\"")));
            awaitCleanups();
        }
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void after(Operation operation, String name) {
                if (operation == Operation.READ && name.endsWith(".pieces")) {
                    listsRead.incrementAndGet();
                }
            }
        });
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    @Test
    void theJobAfterTheBackupHasRemovedThePiecesThatOnlyTheDeletedBackupUsed() throws IOException {
        byte[] list = node.store()
                .read(PlainNames.find(node.store(), "shard-0-orders-b2.pieces"), 1 << 20)
                .orElseThrow();
        List<String> stored = new ArrayList<>();
        node.store()
                .pieces()
                .forEach(object -> PieceName.parse(object.name()).ifPresent(name -> stored.add(name.toString())));

        assertThat(new String(list, US_ASCII).lines().map(line -> line.substring(0, line.indexOf(' '))))
                .hasSameElementsAs(stored)
                .anyMatch(name -> name.contains("~b1~"));
    }

    @Test
    void aRequestedCleanupReadsNoListThatAnEarlierSweepHasRead() {
        node.await(jobIdOf(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");

        assertThat(listsRead).hasValue(0);
    }

    @Test
    void theCleanupAtStartupReadsTheListsOfTheOwnWriter() throws Exception {
        node.restart();
        awaitCleanups();

        assertThat(listsRead).hasValue(1);
    }

    @Test
    void theCleanupAtStartupReadsNoListOfAnotherWriter() throws Exception {
        writer = "node-2";
        node.restart();
        awaitCleanups();

        assertThat(listsRead).hasValue(0);
    }

    private void awaitCleanups() {
        await().until(() ->
                node.jobs("gc").stream().allMatch(job -> job.string("state").equals("completed")));
    }
}
