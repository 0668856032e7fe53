package dev.outrigger.internal.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.http.Access;
import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.StreamResponse;
import dev.outrigger.internal.health.ManualExecutor;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.ops.ManualScheduler;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Recording;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordingRouteTest {

    private static final String BUSY =
            "A recording or a class histogram is being made already. Try again when it has ended.";

    private final ManualClock clock = new ManualClock();
    private final ManualScheduler loop = new ManualScheduler(clock);
    private final ManualExecutor lane = new ManualExecutor();
    private final ProfilingPermit permit = new ProfilingPermit();
    private final Route route = RecordingRoute.of(lane, loop, permit);
    private final List<Path> before = files();

    @AfterEach
    void noFileRemains() {
        assertThat(FlightRecorder.getFlightRecorder().getRecordings()).isEmpty();
        assertThat(files()).isEqualTo(before);
    }

    private static List<Path> files() {
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            return files.filter(file -> file.getFileName().toString().matches("outrigger-.*\\.jfr"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private AsyncResponse record(int seconds) throws Exception {
        return (AsyncResponse) send("{\"seconds\":" + seconds + "}");
    }

    private Response send(String body) throws Exception {
        return route.handler().handle(FakeRequest.put("/admin/jfr", body).header("Content-Type", "application/json"));
    }

    private Optional<Response> advance(AsyncResponse later, int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
        loop.runDue();
        lane.runAll();
        return Optional.ofNullable(later.stage().toCompletableFuture().getNow(null));
    }

    @Test
    void theRecordingIsTheBodyOfTheAnswer() throws Exception {
        assertThat(route.access()).isEqualTo(Access.WRITE);
        AsyncResponse later = record(10);
        assertThat(advance(later, 9)).isEmpty();
        StreamResponse answer = (StreamResponse) advance(later, 1).orElseThrow();
        assertThat(answer.status()).isEqualTo(200);
        try (var body = answer.body()) {
            byte[] magic = new byte[4];
            body.next().orElseThrow().get(magic);
            assertThat(new String(magic, ISO_8859_1)).isEqualTo("FLR\0");
            assertThat(files()).hasSize(before.size() + 1);
        }
    }

    @Test
    void onlyOneRecordingExistsUntilItsFileIsDeleted() throws Exception {
        AsyncResponse first = record(10);
        assertRejected(409, BUSY, "{\"seconds\":10}");
        StreamResponse answer = (StreamResponse) advance(first, 10).orElseThrow();
        assertRejected(409, BUSY, "{\"seconds\":10}");
        answer.body().close();
        AsyncResponse second = record(1);
        ((StreamResponse) advance(second, 1).orElseThrow()).body().close();
    }

    @Test
    void aRecordingAndAHistogramExcludeEachOther() throws Exception {
        AsyncResponse later = record(1);
        assertThatThrownBy(() -> HistogramRoute.of(permit).handler().handle(FakeRequest.get("/admin/histogram")))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem().error()).isEqualTo(BUSY));
        ((StreamResponse) advance(later, 1).orElseThrow()).body().close();

        permit.acquire();
        assertRejected(409, BUSY, "{\"seconds\":1}");
    }

    @Test
    void aClientThatPrefersTextGetsTheOldObjectsAsText() throws Exception {
        FakeRequest request = FakeRequest.put("/admin/jfr", "{\"seconds\":1,\"gc_roots\":true}")
                .header("Content-Type", "application/json")
                .header("Accept", "text/plain");
        AsyncResponse later = (AsyncResponse) route.handler().handle(request);

        CompleteResponse answer = (CompleteResponse) advance(later, 1).orElseThrow();

        assertThat(new String(answer.body(), ISO_8859_1)).containsPattern("^(Samples of|No sampled object)");
        permit.acquire();
    }

    @Test
    void aDiscardedRecordingDoesNotSearchForGcRoots() throws Exception {
        AsyncResponse later = (AsyncResponse) send("{\"seconds\":300,\"gc_roots\":true}");
        Recording recording = FlightRecorder.getFlightRecorder().getRecordings().get(0);
        assertThat(recording.getSettings()).containsEntry("jdk.OldObjectSample#enabled", "true");

        later.onDisconnect().run();
        lane.runAll();

        assertThat(recording.getSettings()).containsEntry("jdk.OldObjectSample#enabled", "false");
    }

    @Test
    void aDisconnectedClientEndsItsRecording() throws Exception {
        AsyncResponse first = record(300);
        first.onDisconnect().run();
        lane.runAll();
        AsyncResponse second = record(1);
        assertThat(first.stage().toCompletableFuture()).isCancelled();
        ((StreamResponse) advance(second, 300).orElseThrow()).body().close();
    }

    @Test
    void aSidecarThatClosesEndsItsRecording() throws Exception {
        AsyncResponse later = record(300);
        lane.reject(true);
        later.onDisconnect().run();
        assertThat(FlightRecorder.getFlightRecorder().getRecordings()).isEmpty();
    }

    @Test
    void aRecordingThatNoThreadCanEndDoesNotPreventTheNextOne() throws Exception {
        AsyncResponse first = record(1);
        lane.failOnce();
        clock.advance(Duration.ofSeconds(1));
        loop.runDue();
        assertThat(first.stage().toCompletableFuture()).isCancelled();
        ((StreamResponse) advance(record(1), 1).orElseThrow()).body().close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"seconds\":0} | seconds: 0 (expected: 1 to 300)",
                "{\"seconds\":301} | seconds: 301 (expected: 1 to 300)",
                "{} | seconds: missing (expected: 1 to 300)",
            })
    void theLengthIsBounded(String body, String error) {
        assertRejected(400, error, body);
    }

    private void assertRejected(int status, String error, String body) {
        assertThatThrownBy(() -> send(body)).isInstanceOfSatisfying(ProblemException.class, e -> {
            assertThat(e.problem().status()).isEqualTo(status);
            assertThat(e.problem().error()).isEqualTo(error);
        });
    }

    @Test
    void aRecordingDoesNotStartWhileAnotherRecordsSecrets() throws Exception {
        try (Recording other = new Recording()) {
            other.enable("jdk.InitialEnvironmentVariable");
            other.start();
            assertRejected(
                    409,
                    "Another recording of this process records its environment, command line or exceptions, which may have secrets. Stop it (jcmd PID JFR.stop), or wait until it ends.",
                    "{\"seconds\":1}");
        }
        AsyncResponse later = record(1);
        ((StreamResponse) advance(later, 1).orElseThrow()).body().close();
    }

    @Test
    void aRecordingWithSecretsOfAnotherIsNotSent() throws Exception {
        AsyncResponse later = record(1);
        try (Recording other = new Recording()) {
            other.enable("jdk.InitialEnvironmentVariable");
            other.start();
            assertThat(other.getSettings()).isNotEmpty();
        }
        clock.advance(Duration.ofSeconds(1));
        loop.runDue();
        lane.runAll();
        assertThat(later.stage())
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(ProblemException.class);
    }

    @Test
    void noRecordingStartsWhileTheHostRecordsExceptions() {
        try (Recording other = new Recording()) {
            other.enable("jdk.JavaExceptionThrow");
            other.start();
            assertThatThrownBy(() -> FlightRecording.start(false))
                    .isInstanceOfSatisfying(
                            ProblemException.class,
                            refusal -> assertThat(refusal.problem().status()).isEqualTo(409));
        }
    }

    @Test
    void aRecordingContainsNoEnvironmentPropertiesOrCommandLine(@TempDir Path directory) throws Exception {
        String canary = "c4n4ry-in-the-mine";
        ProcessBuilder process = ChildJvm.of(FlightRecordingProcess.class, directory, canary)
                .options("-D" + "property=" + canary)
                .processBuilder();
        process.environment().put("PASSWORD", canary);
        process.environment().put("JAVA_TOOL_OPTIONS", "-Dother=" + canary);
        process.redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        assertThat(process.start().waitFor())
                .as(Files.readString(directory.resolve("output")))
                .isZero();

        assertThat(contains(directory.resolve("theirs.jfr"), canary)).isTrue();
        assertThat(Files.size(directory.resolve("ours.jfr"))).isGreaterThan(10_000);
        assertThat(contains(directory.resolve("ours.jfr"), canary)).isFalse();
    }

    private static boolean contains(Path recording, String text) throws IOException {
        return new String(Files.readAllBytes(recording), ISO_8859_1).contains(text);
    }
}
