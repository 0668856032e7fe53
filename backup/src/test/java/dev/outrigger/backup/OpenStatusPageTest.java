package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an open status page costs at the store, and how soon it shows a change. */
class OpenStatusPageTest {

    private static final String PAGE = "/backups?limit=100&cached=true";
    private static final String ROOT = "s3://bucket";

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory).start();
        node.backUp("b1");
        node.clock.advance(Duration.ofSeconds(1));
        node.backUp("b2");
        await().until(() -> json(node.get("/jobs")).objects("jobs").stream()
                .noneMatch(job -> job.string("state").matches("running|pending")));
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    @Test
    void thePageAcceptsARecentListing() throws IOException {
        try (InputStream script = Backups.class.getResourceAsStream("/META-INF/outrigger/page/catalog.js")) {
            assertThat(new String(script.readAllBytes(), UTF_8)).contains("backups?limit=${limit}&cached=true");
        }
    }

    @Test
    void severalPagesTogetherListAnIdleLocationOnceAMinute() {
        node.get(PAGE);
        List<String> requests = record(TEST_LOCATION);
        node.get("/backups");
        int ofOneListing = requests.size();
        requests.clear();

        for (int second = 3; second <= 120; second += 3) {
            node.clock.advance(Duration.ofSeconds(3));
            assertThat(ids("/backups?limit=1&cached=true")).containsExactly("b2");
            assertThat(ids(PAGE)).containsExactly("b2", "b1");
            node.get("/jobs?role=main&limit=10");
            node.get("/jobs?role=background&limit=10");
            assertThat(requests).hasSize(second / 60 * ofOneListing);
        }
        assertThat(requests).isNotEmpty();
    }

    @Test
    void aLongerListIsNotServedFromAShorterOne() {
        assertThat(ids("/backups?limit=1&cached=true")).containsExactly("b2");
        assertThat(ids(PAGE)).containsExactly("b2", "b1");
    }

    @Test
    void ownChangesShowAtOnceAndCostNoListingOfAnotherLocation() {
        node.get(PAGE);
        List<String> elsewhere = record(ROOT);
        node.clock.advance(Duration.ofSeconds(1));

        node.backUp("b3");
        assertThat(ids(PAGE)).containsExactly("b3", "b2", "b1");
        node.await(jobIdOf(node.post("/backups/b3/verify", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
        assertThat(node.get(PAGE)).contains("\"verified_at\":\"");
        node.delete("/backups/b1?location=" + TEST_LOCATION);
        assertThat(ids(PAGE)).containsExactly("b3", "b2");
        assertThat(elsewhere).noneMatch(thread -> thread.startsWith("outrigger-list"));
    }

    @Test
    void onlyThePageSeesTheChangeOfAnotherProcessLate() throws IOException {
        node.get(PAGE);
        node.store().delete(new BackupNames(new BackupId("b1")).manifest());

        assertThat(ids(PAGE)).containsExactly("b2", "b1");
        assertThat(ids(PAGE + "&location=" + TEST_LOCATION)).containsExactly("b2");
        assertThat(ids("/backups?limit=10")).containsExactly("b2");
        node.clock.advance(Duration.ofMinutes(1));
        assertThat(ids(PAGE)).containsExactly("b2");
    }

    @Test
    void aLocationThatHasFailedIsAskedAgainAfterAMinute() {
        node.store().setHook(StoreHooks.failingAlways());
        node.get(PAGE);
        node.store().setHook(StoreHooks.NONE);

        assertThat(node.get(PAGE)).contains("is not available");
        node.clock.advance(Duration.ofMinutes(1));
        assertThat(ids(PAGE)).containsExactly("b2", "b1");
    }

    private List<String> ids(String path) {
        return json(node.get(path)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    /** Returns the thread of each further request. */
    private List<String> record(String location) {
        List<String> requests = new CopyOnWriteArrayList<>();
        node.store(location).setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                requests.add(Thread.currentThread().getName());
            }
        });
        return requests;
    }
}
