package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.ReadinessGate;
import dev.outrigger.testing.ReleasedSample;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Writes the samples for {@link ReleasedWaitTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class WaitSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("wait", WaitSampleWriter::write);

    @Test
    void whatANodeKnowsOfItsEmptyStart() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path root) throws Exception {
        StateSampleWriter.save(root.resolve("waiting"), WaitSampleWriter::waiting);
        StateSampleWriter.save(root.resolve("served"), WaitSampleWriter::served);
    }

    /** The host reports its empty start, so that only the state directory knows of it. */
    private static void waiting(ReplaceableNode host) throws Exception {
        host.loseTheDisk();
        host.settings = builder -> builder.startedEmpty(true);
        host.start();
        host.eventually(() -> assertThat(host.note()).contains("restore its backup monday ("));
        host.close();
    }

    private static void served(ReplaceableNode host) throws Exception {
        host.loseTheDisk();
        host.settings = builder -> builder.startedEmpty(true);
        host.node.store().setHook(StoreHooks.failingAlways());
        host.start();
        host.eventually(() -> assertThat(host.node.sidecar.gates).allMatch(ReadinessGate::isOpen));
        host.close();
    }
}
