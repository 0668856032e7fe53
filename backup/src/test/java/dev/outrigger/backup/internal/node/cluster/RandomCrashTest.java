package dev.outrigger.backup.internal.node.cluster;

import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.LOWER;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.UPPER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.BackupLayout;
import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture;
import dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreTest;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.testing.StressRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulates members that crash several times, at random steps. {@link ClusterTableBackupTest} and {@link ClusterRestoreTest} simulate one
 * crash at each step.
 */
@Tag("stress")
@Tag("integration")
class RandomCrashTest {

    private static final int DEFAULT_ROUNDS = 25;
    private static final int MAX_CRASHES = 6;
    private static final int STEPS = 45; // more than a member takes where nothing fails

    @TempDir
    Path directory;

    @Test
    void aBackupIsCompleteHoweverOftenItsProcessesCrash() throws Exception {
        StressRun run = StressRun.start(StressRun.Kind.SIMULATOR, DEFAULT_ROUNDS);
        for (int round = 0; run.continuesAfter(round); round++) {
            long seed = run.seed() + round;
            Random random = new Random(seed);
            ClusterBackupFixture fixture = new ClusterBackupFixture();
            BackupLayout layout = BackupLayout.ofSeed(seed);
            fixture.rule = layout == BackupLayout.FULL ? Optional.empty() : Optional.of(new RuleName("default"));
            fixture.embeddedBytes = layout.embeddedBytes;
            NodeAddress member = random.nextBoolean() ? ClusterBackupFixture.N2 : ClusterBackupFixture.N3;
            fixture.members.setFaults(member, FaultInjector.crashAfter(random.nextInt(STEPS)));
            fixture.members.onDeath(() -> fixture.leaders.replaceAll(
                    (shard, leader) -> leader.equals(member) ? ClusterBackupFixture.N1 : leader));
            String when = "-Dstress.seed=" + seed;
            assertThat(runWithCrashes(fixture, random)).as(when).isEqualTo("completed");
            fixture.members.runAll();
            fixture.assertCompleteWithoutLeftovers(when, LOWER, UPPER);
            assertThat(fixture.backup.manifest().map(BackupLayout::of)).as(when).contains(layout);
        }
    }

    /** Runs the coordinator, which crashes up to so many times, until it returns the status of the backup. */
    private static String runWithCrashes(ClusterBackupFixture fixture, Random random) throws Exception {
        for (int crashes = random.nextInt(MAX_CRASHES); crashes > 0; crashes--) {
            try {
                return fixture.coordinator(FaultInjector.crashAfter(random.nextInt(STEPS)))
                        .run()
                        .status();
            } catch (FaultInjector.SimulatedCrash e) {
                if (random.nextBoolean()) {
                    fixture.members.runAll();
                }
            }
        }
        return fixture.coordinator(FaultInjector.none()).run().status();
    }

    @Test
    void aRestoreIsCompleteHoweverOftenItsMembersCrash() throws Exception {
        StressRun run = StressRun.start(StressRun.Kind.SIMULATOR, DEFAULT_ROUNDS);
        for (int round = 0; run.continuesAfter(round); round++) {
            long seed = run.seed() + round;
            MemoryStore store = new MemoryStore();
            Map<TableName, Map<String, String>> backup = RestoreFixture.backUp(
                    store,
                    Files.createTempDirectory(directory, "source"),
                    ManifestSigner.NONE,
                    BackupLayout.ofSeed(seed).pieces());
            Random random = new Random(seed);
            ClusterRestoreFixture fixture =
                    new ClusterRestoreFixture(store, Files.createTempDirectory(directory, "cluster"));
            List<ClusterRestoreFixture.Member> members = List.copyOf(fixture.members.values());
            members.get(0).submit(RestoreMode.OVERWRITE);
            for (int crashes = random.nextInt(MAX_CRASHES); crashes > 0; crashes--) {
                members.get(random.nextInt(members.size())).start(FaultInjector.crashAfter(random.nextInt(STEPS)));
                fixture.rounds(random.nextInt(4), backup);
            }
            for (ClusterRestoreFixture.Member member : members) {
                member.start(FaultInjector.none());
            }
            fixture.rounds(20, backup);
            fixture.assertRestored("-Dstress.seed=" + seed, backup);
        }
    }
}
