package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import dev.outrigger.testing.Http;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The jobs that run now, at the top of the overview and of the view of the backups. */
@Tag("slow")
class RunningJobsPageTest {

    private static final int TABLE_BYTES = 64 << 20;

    /** A backup takes more than four minutes at this rate, so it runs until the test lifts the limit. */
    private static final long BYTES_PER_SECOND = 250_000;

    /**
     * Answers the request for running jobs with 1,024 parts, and with their backup if {@code hasParent} is set. No node has the threads to run
     * that many at once.
     */
    private static final String MANY_PARTS = """
            const fetch = window.fetch;
            const progress = { phase: 'table data', done_bytes: 1e9, total_bytes: 4e9, done_shards: 256, total_shards: 1024, remaining_seconds: 600 };
            const job = { state: 'running', backup_id: 'noon', progress };
            const parts = Array.from({ length: 1024 }, (_, i) => ({ ...job, id: `p${i}`, type: 'backup-shards', table: 'data', parent_id: 'main' }));
            const parent = { ...job, id: 'main', type: 'backup', part_count: 1024, parts: parts.slice(0, 20) };
            window.hasParent = true;
            window.fetch = async (url, options) => (url.search.includes('state=running')
                ? Response.json({ jobs: hasParent ? [...parts, parent] : parts })
                : fetch(url, options));
            """;

    private static Browser browser;

    private volatile Throttle throttle = Throttle.NONE;

    @TempDir
    Path directory;

    private DirectoryTables target;
    private OpsSidecar sidecar;

    @BeforeAll
    static void startBrowser() {
        browser = Browser.start();
    }

    @AfterAll
    static void stopBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @AfterEach
    void checkAndStop() throws IOException {
        List<String> messages = browser.consoleMessages();
        browser.leave();
        if (sidecar != null) {
            sidecar.close();
        }
        if (target != null) {
            target.close();
        }
        assertThat(messages).noneMatch(message -> message.contains("Uncaught"));
    }

    private static OpsSidecarBuilder node(Store store) {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).shards(store).drainDelay(Duration.ZERO);
    }

    private void startWithBackups(int shards) throws IOException {
        Store store = new Store(shards);
        target = DirectoryTables.builder(Files.createDirectories(directory.resolve("data")), table -> {}, table -> {})
                .open();
        Backups backups = Backups.builder("node-1", "store", "1.0", store, target, directory.resolve("state"))
                .root("file://" + Files.createDirectories(directory.resolve("backups")))
                .throttle(bytes -> throttle.delay(bytes))
                .open();
        sidecar = node(store).install(backups).start();
    }

    private void open() {
        browser.use(Screen.DESKTOP);
        browser.open(sidecar.address().getPort());
    }

    private int backUp(String id, String query) {
        String body = "{\"backup_id\":\"" + id + "\",\"location\":\"file://" + directory.resolve("backups") + "\"}";
        return Http.post(sidecar.address().getPort(), "/api/v1/backup" + query, body)
                .statusCode();
    }

    private static void awaitText(String selector, String pattern) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(browser.text(selector)).containsPattern(pattern));
    }

    /** Returns the addresses that the page asks until it has asked for something several times. */
    private static List<String> requestsUntil(int times, String part) {
        List<String> requests = new ArrayList<>();
        browser.await(() -> {
            requests.addAll(browser.requests());
            return requests.stream().filter(address -> address.contains(part)).count() >= times;
        });
        return requests;
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 1_024})
    void aRunningBackupComesFirstWithItsProgressAndItsTimeLeft(int shards) throws IOException {
        startWithBackups(shards);
        assertThat(backUp("night", "")).isEqualTo(200);
        open();
        awaitText("#facts", "Last good backup");
        assertThat(browser.count("#running")).isZero();

        throttle = Throttle.bytesPerSecond(BYTES_PER_SECOND);
        assertThat(backUp("noon", "?wait=0")).isEqualTo(202);
        String running = "Back up noon\\s+table data, [0-9.]+ [kM]B of 67 MB, \\d+ of " + (shards == 4 ? "4" : "1,024")
                + " shards, about \\d.* left";
        for (String view : List.of("Overview", "Backups")) {
            browser.click(view);
            browser.await(() -> browser.count(view.equals("Overview") ? "#facts" : "#backups") == 1);
            awaitText("#view > :first-child", running);
            assertThat(browser.count("#running li")).isEqualTo(1);
            assertThat(browser.count("#running progress[value][max='" + TABLE_BYTES + "']"))
                    .isEqualTo(1);
            browser.use(Screen.PHONE);
            assertThat(browser.firstScreen()).containsPattern(running);
            browser.lookAt("running-" + shards + "-shards-" + view);
        }

        browser.clickOn("#running a");
        awaitText("#job", "running[\\s\\S]* left\\s+Cancel the job");
    }

    @Test
    void theOverviewShowsTheNewBackupWhenItsJobHasEnded() throws IOException {
        startWithBackups(4);
        throttle = Throttle.bytesPerSecond(BYTES_PER_SECOND);
        backUp("noon", "?wait=0");
        open();
        awaitText("#running", "Back up noon");
        awaitText("#facts", "Last good backup\\sNone");

        throttle = Throttle.NONE;
        browser.await(() -> browser.count("#running") == 0);
        browser.requests();
        requestsUntil(2, "state=running"); // The regular reading of the backups comes only with every tenth.

        assertThat(browser.text("#facts")).contains("Last good backup\njust now");
    }

    @Test
    void aCancellationThatFailsSaysWhy() throws IOException {
        startWithBackups(4);
        throttle = Throttle.bytesPerSecond(BYTES_PER_SECOND);
        backUp("noon", "?wait=0");
        open();
        awaitText("#running", "Back up noon");
        browser.clickOn("#running a");
        awaitText("#job", "Cancel the job");
        browser.run("""
                const fetch = window.fetch;
                window.fetch = async (url, options) => {
                    if (!url.pathname.endsWith('/cancel')) {
                        return fetch(url, options);
                    }
                    window.fetch = fetch;
                    return Response.json({ error: 'The node is busy.' }, { status: 503 });
                };
                """);

        browser.click("Cancel the job…");
        browser.await(() -> browser.canClick("Cancel the job"));
        browser.click("Cancel the job");
        awaitText("dialog", "The node is busy");
        browser.lookAt("cancel-failed");

        browser.click("Cancel the job");
        awaitText("#job", "canceled");
    }

    @Test
    void theIdleOverviewDoesNotReadTheBackupsWithEachLookAtTheJobs() throws IOException {
        startWithBackups(4);
        open();
        awaitText("#facts", "Last good backup");
        browser.requests();

        // One may be the regular reading, which comes every 30 seconds.
        assertThat(requestsUntil(4, "state=running"))
                .filteredOn(address -> address.contains("/api/v1/backups"))
                .hasSizeLessThanOrEqualTo(1)
                .allMatch(address -> address.endsWith("cached=true"));
    }

    @Test
    void theManyPartsOfAJobDoNotFloodThePage() throws IOException {
        startWithBackups(1_024);
        open();
        browser.run(MANY_PARTS);
        awaitText("#running", "Back up noon\\s+table data, 1.0 GB of 4.0 GB, 256 of 1,024 shards, about 10 min left");
        assertThat(browser.count("#running li")).isEqualTo(1);

        browser.run("hasParent = false"); // as on a member that does not coordinate the backup
        awaitText("#running", "1,022 more jobs");
        assertThat(browser.count("#running li")).isLessThan(25);
        browser.use(Screen.PHONE);
        assertThat(browser.firstScreen()).contains("Back up shards", "Safe to restart?");
        browser.lookAt("running-parts");
    }

    @Test
    void aFailedRequestForTheJobsDoesNotLookLikeAnIdleNode() throws IOException {
        startWithBackups(4);
        open();

        browser.run("""
                const fetch = window.fetch;
                window.fetch = async (url, options) => (url.search.includes('state=running')
                    ? Response.json({ error: 'The node is busy.' }, { status: 503 })
                    : fetch(url, options));
                """);

        awaitText("#running-unknown", "The running jobs are unknown");
    }

    @Test
    void aNodeWithoutBackupsNeitherShowsNorAsksForJobs() {
        sidecar = node(new Store(1_024)).start();
        open();

        assertThat(requestsUntil(4, "/api/v1/status"))
                .noneMatch(address -> address.matches(".*(job|backup|running).*"));
        assertThat(browser.text("body"))
                .contains("Safe to restart?")
                .doesNotContainIgnoringCase("job", "backup", "running");
    }

    /** One table, whose shards are healthy and have files of zeros. */
    private record Store(int totalShards) implements ShardProvider, BackupSource {

        @Override
        public void visitShards(ShardVisitor visitor) {
            for (int id = 0; id < totalShards; id++) {
                if (!visitor.shard(id, ShardStatus.HEALTHY, Leadership.LOCAL, 1, 1, 1)) {
                    return;
                }
            }
        }

        @Override
        public List<TableName> tables() {
            return List.of(new TableName("data"));
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table) {
            byte[] content = new byte[TABLE_BYTES / totalShards];
            List<ShardFile> files =
                    List.of(new ShardFile("file", content.length, () -> new ByteArrayInputStream(content)));
            return Optional.of(new Table(
                    TableDescription.NONE,
                    IntStream.range(0, totalShards)
                            .<ShardSnapshot>mapToObj(id -> new Shard(ShardDescription.of(id), files))
                            .toList()));
        }
    }

    private record Table(TableDescription description, List<ShardSnapshot> shards) implements TableSnapshot {

        @Override
        public void close() {}
    }

    private record Shard(ShardDescription description, List<ShardFile> files) implements ShardSnapshot {}
}
