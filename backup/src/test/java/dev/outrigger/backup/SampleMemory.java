package dev.outrigger.backup;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.testing.ManualClock;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What a stopped node or cluster has only in memory. A sample keeps it in files beside the tables and jobs. */
public record SampleMemory(MemoryStore bucket, MemoryPlanStore plans, ManualClock clock) {

    /** Has the name and version of each object. A backup does not reuse a piece whose version has changed. */
    private static final String VERSIONS = ".versions";

    /** Returns the memory of a test that needs neither plans nor a clock. */
    public static SampleMemory of(MemoryStore bucket) {
        return new SampleMemory(bucket, new MemoryPlanStore(), new ManualClock());
    }

    static SampleMemory of(TestNode node) {
        return new SampleMemory(node.store(), node.plans, node.clock);
    }

    static SampleMemory of(TestCluster cluster) {
        return new SampleMemory(cluster.sharedStore, cluster.plans, cluster.clock);
    }

    public void save(Path directory) throws IOException {
        save(bucket, directory.resolve("bucket"));
        save(bucket.pieces(), directory.resolve("bucket/pieces"));
        Path saved = Files.createDirectories(directory.resolve("plans"));
        for (PlanStore.StoredPlan plan : plans.newClient().list()) {
            Files.write(saved.resolve(plan.restore().value()), plan.content());
        }
        Files.writeString(directory.resolve("time"), clock.instant().toString());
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

    /** Loads what was saved, and sets the clock to a minute later. */
    public void load(Path directory) throws IOException {
        load(directory.resolve("bucket"), bucket);
        load(directory.resolve("bucket/pieces"), bucket.pieces());
        for (Path plan : TestFiles.list(directory.resolve("plans"))) {
            RestoreId name = new RestoreId(plan.getFileName().toString());
            plans.write(name, PlanStore.ABSENT, Files.readAllBytes(plan));
        }
        Instant saved = Instant.parse(Files.readString(directory.resolve("time")));
        clock.jump(Duration.between(clock.instant(), saved).plusMinutes(1));
    }

    private static void load(Path directory, MemoryStore store) throws IOException {
        for (String line : Files.readAllLines(directory.resolve(VERSIONS))) {
            String[] words = line.split(" ", -1);
            store.putBack(new ObjectName(words[0]), words[1], Files.readAllBytes(directory.resolve(words[0])));
        }
    }
}
