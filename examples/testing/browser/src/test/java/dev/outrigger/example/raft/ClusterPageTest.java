package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.example.browser.Browser;
import dev.outrigger.example.browser.Screen;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Running;
import dev.outrigger.testing.Timings;
import dev.outrigger.testing.TmpfsMount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The status page of a cluster, and what it shows of the faults in {@code faults.md}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("latency")
class ClusterPageTest {

    private static final String MANUAL_IMAGE = "manual.image";
    private static final int MAX_IMAGE_BYTES = 100_000;

    /** The data directory of n3, on a small disk of its own. */
    private Path disk;

    private TmpfsMount mount;

    /** Each test leaves it without a fault. */
    private ClusterProcesses cluster;

    private Browser browser;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        browser = Browser.start();
        disk = Files.createDirectories(directory.resolve("data").resolve("n3"));
        mount = TmpfsMount.mount(disk, "size=256m");
        cluster = ClusterProcesses.ofThreeLinked(directory);
        proveABackup();
    }

    private void proveABackup() {
        int port = cluster.ops("n1");
        String location = "\"location\":\"file://" + cluster.data("backups") + "\"";
        assertThat(Http.post(port, "/api/v1/backup", "{\"backup_id\":\"night\"," + location + "}")
                        .body())
                .contains("\"status\":\"completed\"}");
        assertThat(Http.post(port, "/api/v1/backups/night/prove", "{" + location + "}")
                        .statusCode())
                .isEqualTo(202);
        await("a test restore")
                .untilAsserted(
                        () -> assertThat(Http.get(port, "/api/v1/backups").body()
                                        + Http.get(port, "/api/v1/jobs").body())
                                .contains("\"proven_at\":\""));
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
        if (mount != null) {
            mount.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    private static boolean run(String... command) {
        return Running.toEnd(List.of(command), "").code() == 0;
    }

    @BeforeEach
    void awaitGreen() {
        for (String name : cluster.names()) {
            await(name)
                    .ignoreExceptionsInstanceOf(UncheckedIOException.class) // The last test may have started it again.
                    .untilAsserted(() -> assertThat(Http.get(cluster.ops(name), "/api/v1/status")
                                    .body())
                            .contains("\"message\":\"All is well\""));
        }
    }

    @Test
    void aHealthyClusterHasAQuietPageOnEveryScreen() {
        browser.leave();
        List<Duration> firstPaints = new ArrayList<>();
        for (int width : List.of(360, 768, 1_400)) {
            for (boolean dark : List.of(false, true)) {
                Screen screen = new Screen(width, 900, dark);
                browser.use(screen);
                browser.open(cluster.ops("n1"));
                // A member that gets no CPU for a second causes an election, and the page rightly says "Degraded"
                // meanwhile.
                await("healthy at " + screen).ignoreExceptions().untilAsserted(() -> {
                    assertThat(browser.firstScreen()).contains("n3");
                    assertThat(browser.text("#verdict h1")).isEqualTo("Healthy");
                });

                browser.screenshot("healthy-" + screen);
                assertThat(browser.barriers()).as(screen.toString()).isEmpty();
                assertThat(browser.scrollsSideways()).as(screen.toString()).isFalse();
                firstPaints.add(browser.firstPaint());
            }
        }
        // The fastest one, since other programs may keep this machine busy.
        Timings.report("first paint of the status page", Duration.ofSeconds(1), Collections.min(firstPaints));
        assertThat(browser.consoleMessages()).isEmpty();
        assertThat(browser.requests())
                .isNotEmpty()
                .allMatch(address -> address.startsWith("http://127.0.0.1:" + cluster.ops("n1") + "/"));
    }

    @Test
    void aStoppedMemberIsNamedWithWhatToDo() throws IOException {
        cluster.kill("n3");
        assertFirstScreen(
                "stopped-member",
                "n1",
                "n3",
                "does not answer",
                "since ",
                "Start the member",
                "Safe to restart? No Keep n1, n2 running");
        assertThat(browser.text("#problems .since")).startsWith("since ");
        updateManual();
        browser.click("Shards");
        browser.await(() -> browser.text("#legend").contains(" on this node"));
        browser.lookAt("stopped-member-shards");
        cluster.start("n3");
    }

    @Test
    void jobsHaveTheirPartsBelowThemAndShardsTheirLeaders() {
        // Only a member that leads a shard has a part of its own in a backup.
        List<Integer> ports = cluster.names().stream().map(cluster::ops).toList();
        int leader = ports.stream()
                .filter(port -> !Http.get(port, "/cluster/summary").body().contains("\"leading\":0,"))
                .findFirst()
                .orElseThrow();
        String location = "\"location\":\"file://" + cluster.data("backups") + "\"}";
        Http.post(leader, "/api/v1/backup", "{\"backup_id\":\"noon\"," + location);
        browser.use(Screen.DESKTOP);
        browser.open(leader);
        browser.await(() -> browser.canClick("Backups"));
        browser.click("Backups");
        browser.await(() -> browser.text("#jobs").contains("Back up noon"));
        assertThat(browser.text("#jobs")).doesNotContain("shards");
        browser.clickOn("#jobs summary");
        Http.post(leader, "/api/v1/backups/noon/verify", "{" + location);
        browser.await(() -> browser.text("#jobs").contains("Verify noon"));
        assertThat(browser.text("#jobs")).as("still open, a row further down").contains("Shards of ");
        browser.lookAt("cluster-jobs");

        browser.open(ports.get(ports.get(0) == leader ? 1 : 0));
        browser.await(() -> browser.canClick("Shards"));
        browser.click("Shards");
        browser.await(() -> browser.text("#shards").matches("(?s).* n[123] 3 of 3 in sync.*"));
        browser.lookAt("cluster-shards");
    }

    /** Writes the image of the manual if the property {@code manual.image} names its file. */
    private void updateManual() throws IOException {
        String file = System.getProperty(MANUAL_IMAGE, "");
        if (!file.isEmpty()) {
            browser.use(new Screen(1_000, 712, false));
            byte[] image = browser.screenshot("manual");
            assertThat(image).hasSizeLessThan(MAX_IMAGE_BYTES);
            Files.write(Path.of(file), image);
        }
    }

    @Test
    void aBlockedDataPortIsNamedWithWhatToDo() {
        cluster.blockData("n3");
        assertFirstScreen("blocked-data-port", "n1", "n3", "is unreachable", "look at firewalls and routes");
        cluster.links().restore();
    }

    @Test
    void aMinoritySaysThatTheOthersAreGone() {
        cluster.kill("n2");
        cluster.kill("n3");
        assertFirstScreen("two-members-gone", "n1", "Unavailable", "n2, n3 do not answer", "Start the member");
        cluster.start("n2");
        cluster.start("n3");
    }

    @Test
    void aFullDiskIsNamedWithWhatToDo() throws IOException {
        assumeTrue(mount.isMounted(), "not root");
        Path ballast = disk.resolve("ballast");
        run("dd", "if=/dev/zero", "of=" + ballast, "bs=64k"); // until the disk is full
        assertFirstScreen(
                "full-disk",
                "n1",
                "n3 disk: The data directory cannot be written, because its disk is full.",
                "since ",
                "Free space on the disk");
        Files.delete(ballast);
    }

    /** The check opens the file that it writes. If that is a pipe without a reader, it waits as on a dead disk. */
    @Test
    void aCheckThatHangsIsNamedWithWhatToDo() throws IOException {
        Path pipe = disk.resolve("probe");
        await("a pipe").until(() -> run("mkfifo", pipe.toString()));
        assertFirstScreen("hung-check", "n1", "n3 disk: ", "restart the node");
        Files.newInputStream(pipe).close();
    }

    @Test
    void lostTablesAreNamedWithWhatToDo() {
        await("deletion while the node writes")
                .until(() -> run("rm", "-rf", cluster.data("n2").toString()));
        assertFirstScreen(
                "lost-tables",
                "n1",
                "n2 disk: The data directory is gone, and all tables with it",
                "start it with --join");

        cluster.kill("n2");
        await("removal")
                .until(() -> Http.post(cluster.ops("n1"), "/cluster/down", "{\"address\":\"n2\"}")
                                .statusCode()
                        == 200);
        cluster.start("n2", "--join");
    }

    /** Checks that a person who neither scrolls nor clicks can read all of this. */
    private void assertFirstScreen(String fault, String node, String... texts) {
        browser.use(Screen.DESKTOP);
        browser.open(cluster.ops(node));
        for (Screen screen : List.of(Screen.PHONE, Screen.DESKTOP)) {
            browser.use(screen);
            await(fault + " at " + screen)
                    .untilAsserted(() -> assertThat(browser.firstScreen()).contains(texts));
            browser.screenshot(fault + "-" + screen);
        }
    }
}
