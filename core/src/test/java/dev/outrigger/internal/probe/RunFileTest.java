package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.health.ExceptionText;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.internal.health.SwitchableCheck;
import dev.outrigger.internal.probe.PreviousRun.End;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunFileTest {

    private static final Instant START = Instant.parse("2026-03-01T03:00:00Z");
    private static final Instant LATER = Instant.parse("2026-03-01T03:10:00.123Z");
    private static final HealthJson JSON = new HealthJson("node-1");

    @TempDir
    private Path directory;

    private final SwitchableCheck engine = new SwitchableCheck();
    private final ManualMonitor monitor =
            new ManualMonitor(HealthMonitor.builder().check("engine", CheckOptions.liveness(), engine));

    @Test
    void theFirstProcessHasNoPreviousOne() throws IOException {
        assertThat(previous()).isEmpty();
    }

    @Test
    void aProcessThatDoesNotEndInOrderWasKilledWhenItWasLastSeen() throws IOException {
        try (RunFile file = begin(START)) {
            file.update(monitor.report(), JSON, LATER);
        }
        assertThat(previous()).contains(new PreviousRun(End.KILLED, Optional.of(LATER), Optional.empty()));
    }

    @Test
    void anOrderlyEndIsRecorded() throws IOException {
        try (RunFile file = begin(START)) {
            file.end(LATER);
        }
        assertThat(previous()).contains(new PreviousRun(End.IN_ORDER, Optional.of(LATER), Optional.empty()));
    }

    @Test
    void theLastLivenessFailureIsKeptAlsoAfterTheNodeHasRecovered() throws IOException {
        try (RunFile file = begin(START)) {
            fail("old");
            file.update(monitor.report(), JSON, START);
            engine.setResult(HealthResult.healthy());
            monitor.advanceAndRun(Duration.ofMinutes(1));
            file.update(monitor.report(), JSON, START);
            fail("disk is read-only");
            file.update(monitor.report(), JSON, LATER);
            file.end(LATER.plusSeconds(1));
        }
        assertThat(previous().orElseThrow().lastLivenessFailure().orElseThrow())
                .startsWith("{\"version\":2,\"at\":\"" + LATER + "\",\"report\":{\"ok\":false")
                .contains("disk is read-only")
                .doesNotContain("old");
        assertThat(previous().orElseThrow().lastLivenessFailure()).isEmpty();
    }

    @Test
    void aRecordOfVersion1ShowsItsMessagesOnlyInFull() throws IOException {
        String failure = """
                {"at":"2026-03-01T03:00:00.000Z","report":{"ok":false,"checks":{\
                "db":{"message":"password=x","duration_ms":0.4,"details":{"stack":["E: password=x"]},"code":"error"},\
                "disk":{"message":"late","details":{"stack":["read"]},"code":"timeout"}},\
                "problems":[{"reason":"shards","message":"password=x"},{"reason":"gate:log","message":"replays"}]}}""";
        Files.writeString(
                directory.resolve(RunFile.NAME), "{\"ended\":\"killed\",\"at\":\"" + LATER + "\"}\n" + failure);
        PreviousRun run = previous().orElseThrow();

        assertThat(shown(run, DetailLevel.FULL)).contains(failure);
        String note = "This may be an exception (" + ExceptionText.ELSEWHERE + ")";
        assertThat(shown(run, DetailLevel.REDACTED))
                .contains(
                        failure.replace("{\"stack\":[\"E: password=x\"]}", "{}").replace("password=x", note));
    }

    @Test
    void aRecordOfVersion2HidesOnlyTheMessagesOfExceptions() throws IOException {
        String failure = """
                {"version":2,"at":"2026-03-01T03:00:00.000Z","report":{"ok":false,"checks":{\
                "db":{"message":"password=x","details":{"stack":["E: password=x"]},"code":"error"},\
                "disk":{"message":"the disk is full","details":{},"code":null}},\
                "problems":[{"reason":"check:db","message":"password=x"}]},"redacted":{"check:db":"java.sql.SQLException"}}""";
        Files.writeString(
                directory.resolve(RunFile.NAME), "{\"ended\":\"killed\",\"at\":\"" + LATER + "\"}\n" + failure);
        PreviousRun run = previous().orElseThrow();

        assertThat(shown(run, DetailLevel.FULL)).contains("password=x", "the disk is full");
        assertThat(shown(run, DetailLevel.REDACTED))
                .contains("java.sql.SQLException", "the disk is full")
                .doesNotContain("password");
    }

    private static String shown(PreviousRun run, DetailLevel detailLevel) {
        return new String(JsonWriter.object(json -> run.write(json, detailLevel)), StandardCharsets.UTF_8);
    }

    @Test
    void aDamagedFileSaysNothing() throws IOException {
        Files.writeString(directory.resolve(RunFile.NAME), "\u0000\u0000");
        assertThat(previous()).contains(new PreviousRun(End.UNKNOWN, Optional.empty(), Optional.empty()));
    }

    @Test
    @NeedsUnix("file modes")
    void theFileHasItsFullSizeFromTheStartAndIsForItsOwnerOnly() throws IOException {
        try (RunFile file = begin(START)) {
            Path path = directory.resolve(RunFile.NAME);
            long size = Files.size(path);
            fail("disk is read-only");
            file.update(monitor.report(), JSON, LATER);
            assertThat(Files.size(path)).isEqualTo(size).isEqualTo(256 * 1024);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void aSecondSidecarCannotUseTheSameDirectory() throws IOException {
        try (RunFile file = begin(START)) {
            assertThatThrownBy(() -> RunFile.open(directory)).hasMessageContaining("in use by another sidecar");
            file.end(LATER);
        }
        assertThat(previous().orElseThrow().ended()).isEqualTo(End.IN_ORDER);
    }

    private RunFile begin(Instant now) throws IOException {
        RunFile file = RunFile.open(directory);
        file.begin(now);
        return file;
    }

    private void fail(String message) {
        engine.setResult(HealthResult.unhealthy(message));
        monitor.advanceAndRun(Duration.ofMinutes(1));
    }

    private Optional<PreviousRun> previous() throws IOException {
        try (RunFile file = begin(LATER)) {
            return file.previous();
        }
    }
}
