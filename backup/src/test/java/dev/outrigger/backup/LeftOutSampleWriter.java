package dev.outrigger.backup;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.ReleasedSample;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Writes the sample {@code left-out} for {@link ReleasedClusterTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class LeftOutSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("left-out", LeftOutSampleWriter::write);
    static final Duration CLOCK_ERROR = Duration.ofHours(9);

    /** Released samples were written with this schedule. Their time is 12:00. */
    static BackupsBuilder settings(BackupsBuilder builder) {
        return builder.policy(BackupPolicy.at(TestCluster.TEST_LOCATION))
                .settings(ConfiguredNode.settings("at=13:00", "latest-delay=1h"));
    }

    @Test
    void aRunThatAMemberWithAWrongClockHasLeftOut() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path directory) throws Exception {
        TestCluster cluster = new TestCluster(directory, LeftOutSampleWriter::settings);
        cluster.close();
        cluster.clock.jump(CLOCK_ERROR);
        try (TestCluster.Node ahead = cluster.node("n1").start()) {
            Operator.soon()
                    .until(() -> ahead.jobs("schedule").stream()
                            .anyMatch(job -> job.string("state").equals("failed")));
        }
        cluster.clock.jump(CLOCK_ERROR.negated());
        SampleMemory.of(cluster).save(directory);
    }
}
