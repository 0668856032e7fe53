package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.spi.BackupPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** What the writers and the tests of the samples of a {@link TestCluster} share. */
final class ClusterSample {

    static final Duration INTERVAL = Duration.ofHours(1);

    private ClusterSample() {}

    /** Configures each member. Released samples were written with this key and interval. */
    static BackupsBuilder settings(BackupsBuilder builder) {
        return builder.signingKey("fixture-signing-key-of-32-bytes!".getBytes(US_ASCII))
                .policy(BackupPolicy.at(TestCluster.TEST_LOCATION)
                        .backupEvery(INTERVAL, Duration.ZERO)
                        .keepLast(10)
                        .incremental(5));
    }

    /** Returns the cluster a minute after it was saved. None of its nodes runs. */
    static TestCluster load(Path directory, UnaryOperator<BackupsBuilder> settings) throws IOException {
        TestCluster cluster = TestCluster.stopped(directory, settings);
        SampleMemory.of(cluster).load(directory);
        return cluster;
    }

    /** Lets time pass, and makes the running members look at the clock. */
    static void advance(TestCluster cluster, Duration time) {
        cluster.clock.advance(time);
        cluster.nodes.values().stream()
                .filter(node -> node.reachable)
                .forEach(node -> node.post("/gc?dry_run=true", "{\"location\":\"s3://bucket/nothing\"}"));
    }
}
