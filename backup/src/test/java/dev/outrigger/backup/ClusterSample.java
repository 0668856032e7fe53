package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.store.MemoryStore;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a stopped {@link TestCluster} in a directory. Its nodes have their tables and jobs there anyway. This adds what
 * it has in memory: the bucket, the plan store, and the time.
 */
final class ClusterSample {

    static final Duration INTERVAL = Duration.ofHours(1);

    /** Has the name and version of each object. A backup does not reuse a piece whose version has changed. */
    private static final String VERSIONS = ".versions";

    private ClusterSample() {}

    /** Configures each member. Released samples were written with this key and interval. */
    static BackupsBuilder settings(BackupsBuilder builder) {
        return builder.signingKey("fixture-signing-key-of-32-bytes!".getBytes(US_ASCII))
                .policy(BackupPolicy.at(TestCluster.TEST_LOCATION)
                        .backupEvery(INTERVAL, Duration.ZERO)
                        .keepLast(10)
                        .incremental(5));
    }

    static void save(TestCluster cluster, Path directory) throws IOException {
        save(cluster.sharedStore, directory.resolve("bucket"));
        save(cluster.sharedStore.pieces(), directory.resolve("bucket/pieces"));
        Path plans = Files.createDirectories(directory.resolve("plans"));
        for (PlanStore.StoredPlan plan : cluster.plans.newClient().list()) {
            Files.write(plans.resolve(plan.restore().value()), plan.content());
        }
        Files.writeString(directory.resolve("time"), cluster.clock.instant().toString());
    }

    private static void save(MemoryStore store, Path directory) throws IOException {
        Files.createDirectories(directory);
        List<String> versions = new ArrayList<>();
        for (StoredObject object : store.list("", "", 1_000)) {
            try (InputStream content = store.read(object.name()).orElseThrow()) {
                Files.copy(content, directory.resolve(object.name().value()));
            }
            versions.add(object.name().value() + " " + object.version());
        }
        Files.write(directory.resolve(VERSIONS), versions);
    }

    /** Returns the cluster a minute after it was saved. None of its nodes runs. */
    static TestCluster load(Path directory) throws IOException {
        TestCluster cluster = TestCluster.stopped(directory, ClusterSample::settings);
        load(directory.resolve("bucket"), cluster.sharedStore);
        load(directory.resolve("bucket/pieces"), cluster.sharedStore.pieces());
        for (Path plan : TestFiles.list(directory.resolve("plans"))) {
            RestoreId name = new RestoreId(plan.getFileName().toString());
            cluster.plans.write(name, PlanStore.ABSENT, Files.readAllBytes(plan));
        }
        Instant saved = Instant.parse(Files.readString(directory.resolve("time")));
        cluster.clock.jump(Duration.between(cluster.clock.instant(), saved).plusMinutes(1));
        return cluster;
    }

    private static void load(Path directory, MemoryStore store) throws IOException {
        for (String line : Files.readAllLines(directory.resolve(VERSIONS))) {
            String[] words = line.split(" ", -1);
            store.putBack(new ObjectName(words[0]), words[1], Files.readAllBytes(directory.resolve(words[0])));
        }
    }

    /** Lets time pass, and makes the running members look at the clock. */
    static void advance(TestCluster cluster, Duration time) {
        cluster.clock.advance(time);
        cluster.nodes.values().stream()
                .filter(node -> node.reachable)
                .forEach(node -> node.post("/gc?dry_run=true", "{\"location\":\"s3://bucket/nothing\"}"));
    }
}
