package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code GET /backups} without a location. The status page asks every few seconds. */
@Tag("slow")
class BackupOverviewTest {

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory).start();
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    @Test
    void withoutALocationTheNewestBackupsOfAllKnownLocationsAreListed() throws Exception {
        String other = "s3://bucket/other";
        node.backUp("b1");
        node.clock.advance(Duration.ofMinutes(1));
        awaitResponse(node.send(Method.POST, "/backup", backupRequest("b2").replace(TEST_LOCATION, other)));

        JsonObject all = json(node.get("/backups"));
        assertThat(all.objects("backups"))
                .extracting(backup -> backup.string("backup_id"))
                .containsExactly("b2", "b1");
        assertThat(all.objects("locations"))
                .extracting(location -> location.string("location"))
                .containsExactly("s3://bucket", TEST_LOCATION, other);
        JsonObject newest = json(node.get("/backups?limit=1"));
        assertThat(newest.objects("backups")).hasSize(1);
        assertThat(newest.optionalBoolean("truncated")).contains(true);

        node.store(other).setHook(StoreHooks.failingAlways());
        JsonObject reachable = json(node.get("/backups"));
        assertThat(reachable.objects("backups"))
                .extracting(backup -> backup.string("backup_id"))
                .containsExactly("b1");
        assertThat(reachable.objects("locations").get(2).optionalString("error"))
                .contains("Because of an error, the store of backups is not available. no answer.");
    }

    @Test
    void aLocationThatHangsIsNamedAndTheOthersAreListed() throws Exception {
        node.backUp("b1");
        CountDownLatch release = new CountDownLatch(1);
        node.store("s3://bucket").setHook(StoreHooks.blocking(Operation.LIST, "", release));
        JsonObject reachable = json(node.get("/backups"));
        release.countDown();

        assertThat(reachable.objects("backups")).hasSize(1);
        assertThat(reachable.objects("locations"))
                .extracting(location -> location.optionalString("error"))
                .containsExactly(
                        Optional.of(
                                "The location has not answered within 3 s. Name it in the parameter location to wait longer."),
                        Optional.empty());
    }

    @Test
    void manyLocationsThatHangHaveFewThreads() throws Exception {
        node.close();
        List<String> roots =
                IntStream.range(0, 100).mapToObj(i -> "s3://bucket/" + i).toList();
        node = new TestNode(directory, builder -> {
            roots.forEach(builder::root);
            return builder;
        });
        CountDownLatch release = new CountDownLatch(1);
        roots.forEach(root -> node.store(root).setHook(StoreHooks.blocking(Operation.LIST, "", release)));
        node.start();
        assertThat(json(node.get("/backups")).objects("locations")).hasSize(101);
        long threads = threads();
        release.countDown();
        assertThat(threads).isBetween(1L, 16L);
    }

    @Test
    void aLocationThatIsTooSlowIsShownAsItWas() throws Exception {
        node.backUp("b1");
        CountDownLatch release = new CountDownLatch(1);
        node.store().setHook(StoreHooks.blocking(Operation.LIST, "", release));
        assertThat(json(node.get("/backups")).objects("backups")).isEmpty();
        release.countDown();
        awaitNoListing();

        CountDownLatch later = new CountDownLatch(1);
        node.store().setHook(StoreHooks.blocking(Operation.LIST, "", later));
        JsonObject shown = json(node.get("/backups"));
        later.countDown();
        assertThat(shown.objects("backups")).hasSize(1);
        assertThat(shown.objects("locations").get(1).string("error"))
                .matches("The location has not answered within 3 s\\. The list shows its backups of \\d+ s ago\\.");
    }

    private static void awaitNoListing() {
        Awaitility.await().until(() -> threads() == 0);
    }

    private static long threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("outrigger-list"))
                .count();
    }

    @Test
    void aLocationThatFailsIsLoggedOnceUntilItAnswers() {
        LogCapture log = LogCapture.of("outrigger.backup", Level.WARN);
        try (log) {
            for (int outage = 0; outage < 2; outage++) {
                node.store("s3://bucket").setHook(StoreHooks.failingAlways());
                node.get("/backups");
                node.get("/backups");
                node.store("s3://bucket").setHook(StoreHooks.NONE);
                node.get("/backups");
            }
        }
        assertThat(log.events())
                .extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.startsWith("The backups at s3://bucket cannot be listed"))
                .hasSize(2);
    }
}
