package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The views of backups, on a node with two locations whose tables are directories with one file. */
@Tag("slow")
class BackupsPageTest {

    private static final String LONG_WRITER = "orders-eu-central-1-replica-1e92fe15-41e7-4931-8b75-32ec3a7ab732";
    private static final String SCHEDULED = "auto-20261227T070000Z-5f3a9c1e";

    /** The format of each time on the page, up to its zone. */
    private static final String DATE = "20\\d\\d-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d ";

    /** Notes the body of each restore, and holds back the answers to dry runs while {@code isHeld} is set. */
    private static final String SPY = """
            const fetch = window.fetch;
            Object.assign(window, { restores: [], held: [], isHeld: false });
            window.fetch = async (url, options) => {
                if (url.pathname.endsWith('/restore') && !url.search) {
                    restores.push(options.body);
                }
                const response = await fetch(url, options);
                if (url.search.includes('dry_run') && isHeld) {
                    await new Promise(resolve => held.push(resolve));
                }
                return response;
            };
            """;

    private static Browser browser;

    private List<BackupPolicy> policies = List.of();
    private Map<String, String> settings = Map.of();

    @TempDir
    Path directory;

    private DirectoryTables tables;
    private OpsSidecar sidecar;

    @BeforeAll
    static void startBrowser() {
        browser = Browser.start();
        browser.useTimeZone("Asia/Kolkata");
    }

    @AfterAll
    static void stopBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @AfterEach
    void checkAndStop() throws IOException {
        stop();
        assertThat(browser.consoleMessages()).noneMatch(message -> message.contains("Uncaught"));
    }

    private void stop() throws IOException {
        if (sidecar != null) {
            sidecar.close();
            tables.close();
        }
    }

    /** Starts the node, or starts it again with the same state. */
    private void start(String writer, Consumer<OpsSidecarBuilder> more) throws IOException {
        stop();
        tables = DirectoryTables.builder(Files.createDirectories(directory.resolve("data")), table -> {}, table -> {})
                .fingerprint(table -> Files.readString(table.resolve("file")))
                .open();
        BackupsBuilder backups = Backups.builder("node-1", "store", "1.0", tables, tables, directory.resolve("state"))
                .writer(writer)
                .root(location("near"))
                .root(location("far"));
        policies.forEach(backups::policy);
        backups.settings(Settings.of(settings));
        OpsSidecarBuilder builder = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .install(backups.open());
        more.accept(builder);
        sidecar = builder.start();
    }

    private void start(String writer) throws IOException {
        start(writer, builder -> {});
    }

    private String location(String name) throws IOException {
        return "file://" + Files.createDirectories(directory.resolve(name));
    }

    private void write(String content, String... names) throws IOException {
        for (String name : names) {
            Files.writeString(
                    Files.createDirectories(directory.resolve("data/" + name)).resolve("file"), content);
        }
    }

    private Path file(String table) {
        return directory.resolve("data/" + table + "/file");
    }

    private String send(String method, String path, String body) throws Exception {
        return Http.send(sidecar.address().getPort(), method, "/api/v1" + path, body, Http.jsonHeaders())
                .body();
    }

    private void backUp(String id, String location) throws Exception {
        assertThat(send(
                        "POST",
                        "/backup",
                        "{\"backup_id\":\"" + id + "\",\"location\":\"" + location(location) + "\"}"))
                .contains("\"status\":\"completed\"}");
    }

    private Path manifest(String id) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("near"))) {
            return files.filter(file -> file.getFileName().toString().startsWith(id + "-cluster"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void open(String view, String selector) {
        browser.use(Screen.DESKTOP);
        browser.open(sidecar.address().getPort());
        browser.run(SPY + "location.hash = '" + view + "'");
        browser.await(() -> browser.count(selector) > 0);
    }

    private static String row(String id) {
        return "[data-backup='" + id + "']";
    }

    private void awaitText(String selector, String text) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(browser.text(selector)).contains(text));
    }

    private void restore() {
        browser.await(() -> browser.canClick("Restore"));
        browser.click("Restore");
        awaitText("#job", "completed");
    }

    private void loseTheDisk() throws IOException {
        stop();
        Files.move(directory.resolve("state"), directory.resolve("lost-state"));
        Files.move(directory.resolve("data"), directory.resolve("lost-data"));
        start("node-1");
    }

    @ParameterizedTest
    @CsvSource({"true, bad", "false, warn"})
    void theLargestWordsTellOfLostData(boolean waitsByDefault, String tone) throws Exception {
        settings = waitsByDefault ? Map.of() : Map.of("backup-wait-for-restore", "false");
        write("old", "orders");
        start("node-1");
        backUp("real", "near");
        loseTheDisk();
        await().until(() -> send("GET", "/replacement", "").contains("real"));
        open("#/", "#replacement");
        assertThat(browser.text("#verdict h1")).endsWith("This node may have lost its data");
        browser.await(() -> browser.count("#verdict." + tone) == 1);
        assertThat(browser.text("#replacement"))
                .contains("If data is missing, restore from", "real", "GMT+5:30", "1 table")
                .doesNotContain("bytes", "file:", "replaces")
                .hasSizeLessThan(250);
        browser.lookAt("lost-data");
    }

    @Test
    void theNoticeExplainsAChoiceBetweenBackupsOnRequest() throws Exception {
        write("old", "orders");
        start("node-2");
        backUp("other", "near");
        start("node-1");
        backUp(SCHEDULED, "near");
        loseTheDisk();
        await().until(() -> send("GET", "/replacement", "").contains(SCHEDULED));

        open("#/", "#replacement");
        assertThat(browser.text("#replacement"))
                .contains(SCHEDULED, "Only if this node replaces node-2")
                .doesNotContain("restore its backup");
        browser.lookAt("replacement-choice");
        browser.clickOn("#which-backup summary");
        awaitText("#which-backup", "restore its backup " + SCHEDULED);
    }

    @Test
    void theListShowsDatesAndSaysOnceWhatAllBackupsShare() throws Exception {
        write("old", "orders");
        start("node-1");
        backUp("b1", "near");
        backUp(SCHEDULED, "near");

        open("#/backups", row("b1"));
        assertThat(browser.text("#backups")).containsOnlyOnce("node-1").containsOnlyOnce(location("near"));
        assertThat(browser.text(row("b1"))).containsPattern(DATE + "GMT\\+5:30");
        browser.lookAt("backups-of-one-node");
        browser.use(new Screen(768, 900, false));
        browser.screenshot("backups-on-a-tablet");
        assertThat(browser.scrollsSideways()).isFalse();

        backUp("b2", "far");
        awaitText(row("b2"), location("far"));
        assertThat(browser.text(row("b1"))).contains(location("near"));
    }

    @Test
    void aRestoreAndADeletionNeedTheirWordAsAPhoneTypesIt() throws Exception {
        write("old", "orders");
        start("node-1");
        backUp(SCHEDULED, "near");
        backUp("newer", "near");
        open("#/backups", row(SCHEDULED));

        for (String verb : List.of("Restore", "Delete")) {
            browser.click(verb + " " + SCHEDULED);
            awaitText("#effects", "orders");
            assertThat(browser.canClick(verb)).isFalse();
            browser.type("#confirmed-name", verb.substring(0, 3) + "\n");
            assertThat(browser.canClick(verb)).isFalse();
            browser.type("#confirmed-name", verb.substring(3) + " ");
            assertThat(browser.canClick(verb)).isTrue();
            browser.click("Cancel");
            browser.await(() -> browser.count("dialog") == 0);
        }
    }

    @Test
    void anEmptyListNamesTheLocationsBelow() throws Exception {
        write("old", "orders");
        start("node-1");
        backUp("real", "near/2025-01-15");
        loseTheDisk();
        open("#/", "#facts a");
        assertThat(browser.text("#facts")).contains("Unknown", location("near/2025-01-15"));
        browser.click("Backups");
        awaitText("#below", location("near/2025-01-15"));
        assertThat(browser.text("#view")).doesNotContain("no backup yet");
        browser.lookAt("backups-below");
    }

    @Test
    void theOverviewSaysWhyTheLastGoodBackupIsNotKnown() throws Exception {
        write("old", "orders");
        start("node-1");
        backUp("real", "near");
        Files.move(directory.resolve("near"), directory.resolve("unmounted"));
        open("#/", "#facts a");
        assertThat(browser.text("#facts"))
                .contains("Unknown", "/near", "for backups does not exist", "Mount its disk")
                .doesNotContain("No backup has passed");
        browser.lookAt("location-gone");
    }

    @Test
    void aBackupSaysWhoseItIsAndOnlyOwnOnesCount() throws Exception {
        write("old", "orders", "users");
        start(LONG_WRITER);
        backUp("first-release", "near");
        backUp("garbled", "near");
        backUp(SCHEDULED, "near");
        Path old = manifest("first-release");
        Files.writeString(old, Files.readString(old).replaceFirst("\"writer\":.*?\"product\"", "\"product\""));
        Files.writeString(manifest("garbled"), "{");
        start("node-1");

        open("#/", "#facts a");
        assertThat(browser.text("#facts")).contains("None by this node", "Another node or cluster made a backup");
        browser.click("Backups");
        awaitText(row(SCHEDULED), "another node or cluster " + LONG_WRITER);
        assertThat(browser.text(row(SCHEDULED))).contains("orders, users");
        assertThat(browser.text(row("first-release"))).contains("an unknown node");
        assertThat(browser.text(row("garbled")))
                .contains("unreadable", "Delete")
                .doesNotContain("Restore", " ago");
        browser.lookAt("backups-of-others");

        browser.click("Restore " + SCHEDULED);
        awaitText("#effects", "GMT+5:30");
        assertThat(browser.text("dialog")).contains("made by another node", LONG_WRITER);
        browser.lookAt("restore-of-another-writer");
        browser.click("Cancel");

        browser.click(SCHEDULED);
        awaitText("#tables", "users");
        browser.reload();
        awaitText("#backup", "another node or cluster " + LONG_WRITER);
        browser.lookAt("backup");
        browser.click("All backups");
        browser.await(() -> browser.canClick("garbled"));
        browser.click("garbled");
        awaitText("#backup", "of backup garbled is damaged (JSON: ");
        browser.lookAt("backup-unreadable");
    }

    @Test
    void onlyABackupThatWasRestoredIsProven() throws Exception {
        write("old", "orders");
        start("node-1");
        backUp("read", "near");
        send("POST", "/backups/read/verify", "{\"location\":\"" + location("near") + "\"}");
        await().until(() -> send("GET", "/backups", "").contains("\"proven_by\":\"reading\""));

        open("#/", "#facts a");
        assertThat(browser.text("#facts")).contains("Last good test restore\nNone", "but not restored");
        browser.click("Backups");
        awaitText(row("read"), "verified ");
        assertThat(browser.text(row("read") + " .proven")).isEqualTo("never");

        send("POST", "/backups/read/prove", "{\"location\":\"" + location("near") + "\"}");
        browser.await(() -> !browser.text(row("read") + " .proven").equals("never"));
        awaitText("#jobs", "Test restore read");
        assertThat(browser.text("#jobs"))
                .contains("Verify read", "Back up read")
                .doesNotContain("Cleanup");
    }

    @Test
    void theSameIdAtTwoLocationsIsTwoBackupsAlsoAfterARefresh() throws Exception {
        write("near", "orders");
        start("node-1");
        backUp("same", "near");
        open("#/backups", row("same"));
        write("far", "orders");
        backUp("same", "far"); // It takes the first row, whose buttons look as before.
        write("live", "orders");
        browser.await(() -> browser.count(row("same")) == 2);

        browser.click("Restore same");
        assertThat(browser.text("dialog")).contains(location("far"));
        browser.type("#confirmed-name", "restore");
        restore();
        assertThat(file("orders")).hasContent("far");
        browser.click("same");
        awaitText("#backup", location("far"));
    }

    @Test
    void aLateDryRunAndARefreshDoNotChangeWhatIsRestored() throws Exception {
        write("old", "orders", "users", "visits");
        start("node-1");
        backUp("b1", "near");
        write("new", "orders", "users", "visits");
        open("#/backups", row("b1"));

        browser.run("isHeld = true");
        browser.click("Restore b1");
        browser.type("#confirmed-name", "restore");
        browser.await(() -> browser.run("return held.length").equals("1"));
        browser.clickOn("[value=users]");
        browser.run("held.pop()()");
        browser.await(() -> browser.run("return held.length").equals("1"));
        assertThat(browser.text("#effects")).startsWith("Asking");
        assertThat(browser.canClick("Restore")).isFalse();
        browser.run("isHeld = false; held.pop()()");
        awaitText("#effects", "This replaces the tables “orders”, “visits” with");

        browser.click("None");
        awaitText("#effects", "Choose at least one table");
        assertThat(browser.canClick("Restore")).isFalse();
        browser.clickOn("[value=visits]");
        backUp("b2", "near");
        browser.await(() -> browser.count(row("b2")) == 1);
        awaitText("#effects", "This replaces the table “visits” with");
        restore();
        assertThat(browser.run("return restores.join()")).endsWith("\"table_names\":[\"visits\"]}");
        assertThat(file("visits")).hasContent("old");
        assertThat(file("orders")).hasContent("new");
    }

    @Test
    void nothingIsRestoredIfTheDialogHasBecomeUntrue() throws Exception {
        write("old", "orders", "users");
        start("node-1");
        backUp("b1", "near");
        backUp("b2", "near");
        Files.move(directory.resolve("data/users"), directory.resolve("dropped"));
        open("#/backups", row("b1"));
        browser.click("Restore b1");
        browser.type("#confirmed-name", "restore");
        awaitText("#effects", "This brings back the table “users”");

        write("new", "users");
        browser.click("Restore");
        awaitText("dialog", "The tables of this node have changed");
        awaitText("#effects", "This replaces the tables “orders”, “users”");

        send("DELETE", "/backups/b1?location=" + URLEncoder.encode(location("near"), StandardCharsets.UTF_8), "");
        await().ignoreExceptions().untilAsserted(() -> backUp("b1", "near"));
        browser.click("Restore");
        awaitText("dialog", "another backup has its name");
        assertThat(browser.run("return restores.length")).isEqualTo("0");
    }

    @Test
    void oneOfAThousandTablesIsFoundAndRestored() throws Exception {
        String prefix = "customer_events_partitioned_by_region_and_by_day_of_the_year_number_";
        write("old", IntStream.range(0, 1_000).mapToObj(i -> prefix + i).toArray(String[]::new));
        start("node-1");
        backUp(SCHEDULED, "near");
        write("new", prefix + 776, prefix + 777);
        open("#/backups", row(SCHEDULED));
        assertThat(browser.text(row(SCHEDULED))).contains("1,000 tables");
        browser.lookAt("backups-with-1000-tables");
        browser.click(SCHEDULED);
        browser.await(() -> browser.canClick("Show all tables"));
        browser.click("Show all tables");
        browser.await(() -> browser.count("#tables tbody tr") == 1_000);

        browser.click("Restore " + SCHEDULED);
        awaitText("#effects", "and 995 more with");
        browser.clickOn("[value=" + prefix + "0]");
        awaitText("dialog", "too many for one request");
        browser.click("None");
        browser.type("#confirmed-name", "restore");
        browser.type("#table-search", "_777");
        browser.click("All shown");
        awaitText("#effects", "999 tables of the backup are not restored");
        browser.type("#table-search", "\n");
        browser.lookAt("restore-of-1000-tables");
        assertThat(browser.run("return restores.length")).isEqualTo("0");
        restore();
        assertThat(file(prefix + 777)).hasContent("old");
        assertThat(file(prefix + 776)).hasContent("new");
    }

    @Test
    void theOverviewShowsTheNextBackupInItsZoneOrThePause() throws Exception {
        write("old", "orders");
        policies = List.of(BackupPolicy.at(location("far")).backupAt("0 2 29 2 *"));
        settings = Map.of("backup-time-zone", "Europe/Berlin");
        start("node-1");
        open("#/", "#facts a");
        awaitText("#facts", "02:00:00 Europe/Berlin");
        browser.use(Screen.PHONE);
        assertThat(browser.firstScreen()).contains("Next backup in ", "02:00:00 Europe/Berlin");
        browser.lookAt("scheduled");

        settings = Map.of("backup-paused", "true");
        start("node-1");
        open("#/", "#facts a");
        awaitText("#verdict h1", "Backups are paused");
        awaitText("#facts", "the retention rule deletes nothing");
        browser.lookAt("paused");
    }

    @Test
    void thePageSaysWhatThePolicyMeansAndWarnsOfALikelyMistake() throws Exception {
        write("old", "orders");
        policies =
                List.of(BackupPolicy.at(location("far")).backupAt("* 2 29 2 *").keepLast(28));
        settings = Map.of("backup-time-zone", "Europe/Berlin");
        start("node-1");
        open("#/", "#facts a");
        awaitText("#schedule-warnings", "You probably mean '0 2 29 2 *'");
        awaitText("#verdict h1", "Healthy");

        open("#/backups", "#policies");
        awaitText("#policies", "02:02:00 Europe/Berlin");
        assertThat(browser.text("#policies"))
                .contains("02:00:00 Europe/Berlin", "60 backups a day", "reaches back about 27 minutes to 4 years");
        assertThat(browser.count("#schedule-warnings p")).isEqualTo(1);
        browser.lookAt("policy");

        settings = Map.of("backup-paused", "true");
        start("node-1");
        open("#/backups", "#policies");
        awaitText("#policies", "Nothing, while backups are paused.");
    }

    @Test
    void minutesInTheHostsCodeAreNoMistake() throws Exception {
        write("old", "orders");
        policies = List.of(BackupPolicy.at(location("far")).backupEvery(Duration.ofMinutes(1), Duration.ZERO));
        start("node-1");

        open("#/backups", "#policies");

        assertThat(browser.text("#view")).doesNotContain("month");
    }

    @Test
    void theTimesOfThePageAndThoseOfTheNodeHaveOneFormat() throws Exception {
        write("old", "orders");
        policies = List.of(BackupPolicy.at(location("far")).backupAt("0 2 29 2 *"));
        settings = Map.of("backup-time-zone", "Europe/Berlin");
        start("node-1");
        backUp("b1", "near");
        open("#/backups", row("b1"));

        assertThat(browser.text("#policies")).containsPattern(DATE + "Europe/Berlin");
        assertThat(browser.text(row("b1"))).containsPattern(DATE + "GMT");
        browser.lookAt("dates");
        browser.click("Restore b1");
        awaitText("#effects", "This replaces");
        assertThat(browser.text("#effects")).containsPattern(DATE + "GMT");
    }

    @Test
    void anIncrementalBackupShowsWhatItHasAddedAndWhatItsDeletionFrees() throws Exception {
        byte[] noise = new byte[2_000_000];
        new Random(1).nextBytes(noise);
        write("old", "orders");
        Files.write(file("orders").resolveSibling("log"), noise);
        policies = List.of(BackupPolicy.at(location("far")).incremental(5));
        start("node-1");
        for (String id : List.of("monday", "tuesday")) {
            send(
                    "POST",
                    "/backup",
                    "{\"backup_id\":\"" + id + "\",\"rule\":\"default\",\"location\":\"" + location("far") + "\"}");
        }
        backUp("full", "far");
        open("#/backups", row("tuesday"));

        assertThat(browser.text(row("monday"))).containsPattern("2.0 MB\\s2.0 MB added");
        assertThat(browser.text(row("tuesday"))).containsPattern("2.0 MB\\s[0-9.]+ kB added");
        assertThat(browser.text(row("full"))).doesNotContain("added");
        browser.lookAt("incremental-backups");
        browser.click("Delete monday");
        awaitText("#effects", "deleting it frees");
        assertThat(browser.text("#effects")).containsPattern("Its size is 2.0 MB, and deleting it frees [0-9.]+ k?B");
        browser.lookAt("incremental-deletion");
        browser.type("#confirmed-name", "delete");
        browser.click("Delete");
        awaitText("#job", "completed");

        browser.click("All backups");
        browser.await(() -> browser.canClick("tuesday"));
        browser.click("tuesday");
        awaitText("#tables", "orders");
        assertThat(browser.text("#tables")).containsPattern("2.0 MB\\s[0-9.]+ kB added\\s2.0 MB");
        browser.lookAt("incremental-backup");
        browser.click("Delete tuesday");
        awaitText("#effects", "Its size is 2.0 MB, and deleting it frees 2.0 MB");
    }

    @Test
    void theOverviewOfAHealthyNodeSaysWhatARestoreWillNeed() throws Exception {
        write("old", "orders");
        Files.createLink(file("orders").resolveSibling("snapshot"), file("orders"));
        start("node-1");
        send("POST", "/backup", "{\"backup_id\":\"b1\",\"location\":\"" + location("near") + "\"}");
        start("node-1");

        open("#/", ".restore-warning");

        assertThat(browser.firstScreen()).contains("All is well", "table orders has hard links", "excluded()");
        browser.lookAt("restore-warning");
    }

    @Test
    void aReaderOpensBackupsAndHasNoButtons() throws Exception {
        write("old", "orders");
        start("node-1");
        backUp("b1", "near");
        String token = "r".repeat(32);
        start("node-1", builder -> builder.auth(BearerAuth.of("reader", token, Permission.READ)));
        open("#/backups", "#token");
        browser.type("#token", token + "\n");
        awaitText("#backups caption", "this node");
        browser.lookAt("backups-of-a-reader");
        for (String link : List.of("b1", "All backups")) {
            assertThat(browser.count("#view button"))
                    .as("only the one that signs out")
                    .isEqualTo(1);
            browser.click(link);
            browser.await(() -> browser.count("#backup, #backups") == 1);
        }
    }
}
