package dev.outrigger.internal.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Access;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.internal.health.MonitorState;
import dev.outrigger.json.JsonObject;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TmpfsMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class EvidenceRecorderTest {

    private static final String FIRST = "outrigger-evidence-1-first.json";

    private static final String STORED = """
            "at":"2026-03-01T03:12:07.120Z","started_at":"2026-02-01T10:00:00.000Z","causes":["liveness","deadlock"],\
            "heap":{"used_bytes":3145728,"committed_bytes":4194304,"max_bytes":8388608},\
            "checks":[{"name":"engine","status":"hung","message":"no\\nanswer","stack":["a.B.e(B.java:3)"]}],\
            "transitions":[{"time":"2026-03-01T03:12:06.900Z","subject":"health","from":"healthy","to":"unhealthy",\
            "reason":"engine"}],"omitted_threads":4,\
            "threads":[{"id":12,"name":"stuck","state":"blocked","daemon":true,"deadlocked":true,\
            "lock":"java.lang.Object@1b","lock_owner":13,"stack":["a.B.c(B.java:7)"]}]""";

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger.health", Level.WARN);

    @TempDir
    private Path directory;

    @Test
    void aNodeThatIsOnlyUnreadyStoresNothing() throws Exception {
        FailingProcess node = process();
        node.locks.setResult(HealthResult.unhealthy("busy"));
        for (int i = 0; i < 100; i++) {
            node.run();
        }

        assertThat(directory).isEmptyDirectory();
        assertThat(node.get(FakeRequest.get("/admin/evidence"))).isEqualTo("{\"evidence\":[],\"warnings\":[]}");
        assertThat(node.text()).startsWith("No evidence.");
        assertThat(node.recorder.routes().get(0).access()).isEqualTo(Access.READ);
    }

    @Test
    void theNextProcessShowsThreadsChecksHeapAndTransitions() throws Exception {
        process().fail("stuck");

        JsonObject evidence = process().evidence().get(0);
        assertThat(evidence.optionalStrings("causes")).hasValue(List.of("liveness"));
        assertThat(evidence.objects("checks"))
                .extracting(each -> each.string("name"))
                .containsExactly("engine");
        assertThat(evidence.objects("threads"))
                .extracting(each -> each.string("name"))
                .contains(Thread.currentThread().getName());
        assertThat(evidence.object("heap").longValue("used_bytes")).isPositive();
        assertThat(evidence.objects("transitions"))
                .extracting(each -> each.string("subject") + " " + each.string("to"))
                .containsSubsequence("check:engine healthy", "check:engine unhealthy", "health unhealthy");
    }

    @Test
    void evidenceIsWrittenAsJsonAndAsText() throws Exception {
        Files.writeString(directory.resolve(FIRST), "{\"version\":1," + STORED + ",\"redacted\":{},\"later\":1}");

        assertThat(process().get(FakeRequest.get("/admin/evidence")))
                .isEqualTo("{\"evidence\":[{" + STORED + "}],\"warnings\":[]}");
        assertThat(process().text()).isEqualTo("""
                Evidence 1 of 1: liveness and deadlock at 2026-03-01 03:12:07 UTC
                The process had started at 2026-02-01 10:00:00 UTC
                Heap: 3 of 8 MiB used

                Check engine was hung: no_answer
                    at a.B.e(B.java:3)

                1 threads, 1 of them in a deadlock

                "stuck" #12 daemon blocked on java.lang.Object@1b owned by #13 (deadlocked)
                    at a.B.c(B.java:7)

                There was no room for 4 more threads

                Last transitions:
                    2026-03-01 03:12:06 UTC health healthy -> unhealthy: engine
                """);
    }

    @Test
    void aFailureThatLastsIsStoredOnce() throws Exception {
        assertThat(process().fail("first").fail("still").messages()).containsExactly("first");
    }

    @Test
    void aPassingFailureDoesNotHideTheHang() throws Exception {
        FailingProcess node = process().fail("hours before").recover();
        letAnHourPass();

        assertThat(node.fail("minutes before").recover().fail("hang").messages())
                .containsExactly("hang", "hours before");
    }

    @Test
    void aDeadlockIsStoredAndAgainWhenLivenessFails() throws Exception {
        FailingProcess node = process().findDeadlock();
        assertThat(node.text()).startsWith("Evidence 1 of 1: deadlock at ");

        assertThat(node.fail("stuck").text())
                .startsWith("Evidence 1 of 1: liveness and deadlock at ")
                .containsSubsequence("Check engine was unhealthy", "Check locks was degraded");
    }

    @Test
    void aFailureRightAfterAnotherWaitsForThePause() throws Exception {
        FailingProcess node = process().findDeadlock();
        node.probes = report -> report.withMonitor(MonitorState.DEAD);
        node.recorder.look();
        assertThat(node.text()).startsWith("Evidence 1 of 1: deadlock at ");

        node.run();
        assertThat(node.text()).startsWith("Evidence 1 of 1: liveness and deadlock at ");
    }

    @Test
    void aStalledMonitorIsWatchedUntilItIsDead() throws Exception {
        FailingProcess node = process();
        long idleNanos = node.recorder.look();
        node.probes = report -> report.withMonitor(MonitorState.STALLED);
        assertThat(node.recorder.look()).isLessThan(idleNanos);
        assertThat(directory).isEmptyDirectory();

        node.probes = report -> report.withMonitor(MonitorState.DEAD);
        node.recorder.look();

        assertThat(node.text()).contains("liveness at ", "Check engine was stale");
    }

    @Test
    void aCrashLoopKeepsTheHangWithWhichItBegan() throws Exception {
        process().fail("hang");
        for (int i = 1; i <= 10; i++) {
            process().fail("restart " + i);
        }

        assertThat(process().messages()).containsExactly("restart 10", "hang");
    }

    @Test
    void onlyTheLastIncidentsAreKept() throws Exception {
        for (int i = 1; i <= 11; i++) {
            process().fail("first " + i);
            process().fail("last " + i);
            letAnHourPass();
        }

        assertThat(process().messages())
                .containsExactly("last 11", "first 11", "last 10", "first 10", "last 9", "first 9");
        assertThat(FileTree.list(directory)).hasSize(2 * EvidenceFiles.INCIDENTS);
    }

    @Test
    void onlyTrustedReadersSeeTheTextOfAnException() throws Exception {
        process().failWithException("password=opal");

        assertThat(process().text()).contains("password=opal");
        for (String accept : List.of("application/json", "text/plain")) {
            assertThat(process().forStranger(accept))
                    .contains("IllegalStateException")
                    .doesNotContain("opal");
        }
    }

    @Test
    @NeedsUnix("file modes")
    void theFileIsPrivate() throws IOException {
        process().fail("stuck");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(FIRST))))
                .isEqualTo("rw-------");
    }

    static Stream<String> badContents() {
        String good = "{\"version\":1," + STORED + "}";
        return Stream.of(
                "",
                "[]",
                "{\"version\":1}",
                good.substring(0, 300),
                good.replace("\"version\":1", "\"version\":2"),
                good.replace("2026-03-01", "+1000000000-03-01"),
                good.replace("\"id\":12", "\"id\":\"x\""),
                good + " ".repeat(EvidenceFormat.MAX_BYTES));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("badContents")
    void aDamagedOrNewerFileCostsOnlyItself(String content) throws Exception {
        Files.writeString(directory.resolve(FIRST), content);

        FailingProcess node = process().fail("stuck");

        assertThat(node.messages()).containsExactly("stuck");
        assertThat(node.json().optionalStrings("warnings").orElseThrow())
                .singleElement()
                .asString()
                .startsWith("Cannot read " + FIRST + ": it is damaged, or from a newer version.");
    }

    @Test
    void whatAKillHasLeftIsRemovedAndOtherEntriesStay() throws Exception {
        Path unfinished = Files.writeString(directory.resolve(".outrigger-evidence-9-first.json.tmp"), "{\"vers");
        Path copy = Files.writeString(directory.resolve(FIRST + ".copy"), "mine");
        Path other = Files.createDirectory(directory.resolve("outrigger-evidence-2-last.json"));

        assertThat(process().fail("stuck").messages()).containsExactly("stuck");
        assertThat(FileTree.list(directory)).contains(copy, other).doesNotContain(unfinished);
    }

    @Test
    void aFullDiskKeepsOlderEvidenceAndIsTriedAgain() throws Exception {
        try (TmpfsMount mount = TmpfsMount.mountOrSkip(directory, "size=2m")) {
            FailingProcess node = process().fail("older").recover();
            Path filler = directory.resolve("filler");
            Files.write(filler, new byte[(int) Files.getFileStore(directory).getUsableSpace()]);

            assertThat(node.fail("hang").fail("hang").messages()).containsExactly("older");
            assertThat(FileTree.list(directory)).containsExactly(filler, directory.resolve(FIRST));

            Files.delete(filler);
            assertThat(node.fail("hang").messages()).containsExactly("hang");
        }
    }

    @Test
    void aFailedWriteKeepsOlderEvidenceWarnsOnceAndIsTriedAgain() throws Exception {
        FailingProcess node = process().fail("older").recover();
        Path obstacle = directory.resolve("." + FIRST + ".tmp");
        Files.createDirectories(obstacle.resolve("entry"));

        assertThat(node.fail("hang").fail("hang").messages()).containsExactly("older");
        assertThat(log.messages())
                .filteredOn(line -> line.contains("Cannot store the evidence"))
                .hasSize(1);

        FileTree.delete(obstacle);
        assertThat(node.fail("hang").messages()).containsExactly("hang");
    }

    @Test
    void anOutOfMemoryErrorKeepsOlderEvidenceAndIsTriedAgain() throws Exception {
        FailingProcess node = process().fail("older").recover();
        node.clock = () -> {
            throw new OutOfMemoryError();
        };
        assertThat(node.fail("hang").messages()).containsExactly("older");
        assertThat(log.text()).contains("because the heap is full");

        node.clock = InstantSource.system();
        assertThat(node.fail("hang").messages()).containsExactly("hang");
    }

    @Test
    void aFullHeapMakesTheFileSmaller() {
        long max = 64 << 20;
        assertThat(EvidenceFormat.bytesFor(new Evidence.Heap(max / 2, max, max)))
                .isEqualTo(EvidenceFormat.MAX_BYTES);
        assertThat(EvidenceFormat.bytesFor(new Evidence.Heap(max, max, max))).isEqualTo(EvidenceFormat.MIN_BYTES);
    }

    @Test
    void oddAndLongTextsCostNothingElse() throws Exception {
        try (StuckThreads threads = new StuckThreads()) {
            threads.start("half \ud800 " + "\u0001".repeat(2 * EvidenceFormat.MAX_BYTES), StuckThreads::forever);
            FailingProcess node = process();
            for (int i = 0; i < 30; i++) {
                node.recover().fail("\u0001".repeat(100_000));
            }

            assertThat(node.text()).contains("\"half ", "health healthy -> unhealthy");
            assertThat(Files.readString(directory.resolve(FIRST)).getBytes(UTF_8))
                    .hasSizeLessThan(EvidenceFormat.MAX_BYTES / 2);
        }
    }

    private FailingProcess process() {
        return new FailingProcess(directory);
    }

    private void letAnHourPass() throws IOException {
        for (Path file : FileTree.list(directory)) {
            FileTime time = Files.getLastModifiedTime(file);
            Files.setLastModifiedTime(file, FileTime.from(time.toInstant().minus(EvidenceFiles.INCIDENT_GAP)));
        }
    }
}
