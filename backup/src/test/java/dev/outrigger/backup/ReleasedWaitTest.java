package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.ReadinessGate;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node obeys what the samples of {@link WaitSampleWriter} say about its empty start. */
@NeedsUnix("DirectoryTables")
class ReleasedWaitTest {

    @TempDir
    Path samples;

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_8);
    }

    @ParameterizedTest
    @MethodSource("origins")
    void aNodeThatHasStartedEmptyWaitsUnlessItHasBeenReady(String origin) throws Exception {
        WaitSampleWriter.SAMPLE.copy(origin, samples);

        assertThat(isReady("waiting")).isFalse();
        assertThat(isReady("served")).isTrue();
    }

    private boolean isReady(String sample) throws Exception {
        try (ReplaceableNode host = new ReplaceableNode(samples.resolve(sample))) {
            SampleMemory.of(host.node).load(samples.resolve(sample));
            host.start();
            host.eventually(() -> assertThat(host.note()).contains("restore its backup monday ("));
            return host.node.sidecar.gates.stream().allMatch(ReadinessGate::isOpen);
        }
    }
}
