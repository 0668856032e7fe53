package dev.outrigger.backup.internal.node.cluster;

import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.LOWER;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.N2;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.N3;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.UPPER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.SnapshotAttempt;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What a source learns about the attempt, and that no table joins two attempts if it demands one cut. */
class OneCutTest {

    private final ClusterBackupFixture fixture = new ClusterBackupFixture();
    private final List<SnapshotAttempt> cuts = new ArrayList<>();
    private int failingCuts;

    OneCutTest() {
        fixture.sources = source -> new Tagging(source, true);
    }

    /** Puts the name of the attempt before the content of each file. */
    private final class Tagging implements BackupSource {

        private final BackupSource plain;
        private final boolean needsOneCut;

        Tagging(BackupSource plain, boolean needsOneCut) {
            this.plain = plain;
            this.needsOneCut = needsOneCut;
        }

        @Override
        public List<TableName> tables() throws Exception {
            return plain.tables();
        }

        @Override
        public boolean needsOneCut() {
            return needsOneCut;
        }

        @Override
        public void takeCut(TableName table, SnapshotAttempt attempt) throws IOException {
            cuts.add(attempt);
            if (failingCuts-- > 0) {
                throw new IOException("a member has left");
            }
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table) {
            throw new AssertionError("asked without the attempt");
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table, SnapshotAttempt attempt) throws Exception {
            assertThat(attempt.backupId()).isEqualTo("b1");
            assertThat(cuts.contains(attempt)).isEqualTo(needsOneCut);
            return plain.snapshot(table).map(snapshot -> new TaggedTable(snapshot, attempt.name()));
        }
    }

    private record TaggedTable(TableSnapshot plain, String tag) implements TableSnapshot {

        @Override
        public TableDescription description() {
            return plain.description();
        }

        @Override
        public List<ShardSnapshot> shards() {
            return plain.shards().stream()
                    .<ShardSnapshot>map(shard -> new TaggedShard(shard, tag))
                    .toList();
        }

        @Override
        public void close() throws IOException {
            plain.close();
        }
    }

    private record TaggedShard(ShardSnapshot plain, String tag) implements ShardSnapshot {

        @Override
        public ShardDescription description() {
            return plain.description();
        }

        @Override
        public List<ShardFile> files() throws Exception {
            byte[] prefix = (tag + " ").getBytes(UTF_8);
            return plain.files().stream()
                    .map(file -> new ShardFile(
                            file.path(),
                            prefix.length + file.bytes(),
                            () -> new SequenceInputStream(
                                    new ByteArrayInputStream(prefix),
                                    file.opener().open())))
                    .toList();
        }
    }

    private BackupOutcome backUp() throws Exception {
        return fixture.coordinator(FaultInjector.none()).run();
    }

    /** Returns the attempts from which the stored files of a table are. */
    private Set<String> attemptsIn(TableName table) throws Exception {
        return fixture.backup.contents().get(table).values().stream()
                .map(content -> content.substring(0, content.indexOf(' ')))
                .collect(Collectors.toSet());
    }

    private void assertOneCutForEachTable(String when) throws Exception {
        fixture.assertCompleteWithoutLeftovers(when, LOWER, UPPER);
        assertThat(attemptsIn(LOWER)).as(when).hasSize(1);
        assertThat(attemptsIn(UPPER)).as(when).hasSize(1).doesNotContainAnyElementsOf(attemptsIn(LOWER));
        assertThat(cuts).as(when).doesNotHaveDuplicates();
    }

    private void letN3ReplaceN2() {
        fixture.members.onDeath(() -> fixture.leaders.replaceAll((shard, leader) -> leader.equals(N2) ? N3 : leader));
    }

    @Test
    void allMembersLearnTheSameAttemptWithoutDemandingACut() throws Exception {
        fixture.sources = source -> new Tagging(source, false);
        backUp();
        assertOneCutForEachTable("");
        assertThat(attemptsIn(LOWER)).allMatch(name -> name.matches("[A-Za-z0-9_]+"));
        assertThat(cuts).isEmpty();
    }

    @Test
    void withoutThatDemandAShardIsWrittenAgainUnderAnotherName() throws Exception {
        fixture.sources = source -> new Tagging(source, false);
        fixture.members.setFaults(N2, FaultInjector.crashAfter(1));
        letN3ReplaceN2();
        backUp();
        assertThat(attemptsIn(LOWER)).hasSize(2);
    }

    @Test
    void aBackupWithTheSameIdAndTokenHasOtherAttempts() throws Exception {
        OneCutTest again = new OneCutTest();
        backUp();
        again.backUp();
        assertThat(cuts).hasSize(2).doesNotContainAnyElementsOf(again.cuts);
    }

    @Test
    void afterACrashOfAMemberAtAnyStepTheWholeTableIsTakenAgain() throws Exception {
        FaultInjector counting = FaultInjector.none();
        fixture.members.setFaults(N2, counting);
        backUp();
        for (int after = 0; after < counting.startedSteps().size(); after++) {
            OneCutTest run = new OneCutTest();
            run.fixture.members.setFaults(N2, FaultInjector.crashAfter(after));
            run.letN3ReplaceN2();
            run.backUp();
            run.assertOneCutForEachTable("after " + after);
            assertThat(run.cuts).hasSize(3);
        }
    }

    @Test
    void aCoordinatorThatResumesAfterACrashAtAnyStepReusesNoShardOfAnUnfinishedTable() throws Exception {
        FaultInjector counting = FaultInjector.none();
        fixture.coordinator(counting).run();
        for (int after = 0; after < counting.startedSteps().size(); after++) {
            OneCutTest run = new OneCutTest();
            BackupAttempt crashing = run.fixture.coordinator(FaultInjector.crashAfter(after));
            assertThatThrownBy(crashing::run).isInstanceOf(FaultInjector.SimulatedCrash.class);
            run.backUp();
            run.assertOneCutForEachTable("after " + after);
        }
    }

    @Test
    void aShardThatMovesCostsANewCut() throws Exception {
        fixture.members.onPause(() -> fixture.leaders.put(1, N3));
        backUp();
        assertOneCutForEachTable("");
        assertThat(attemptsIn(LOWER)).containsExactly(cuts.get(1).name());
    }

    @Test
    void aCutThatFailsIsTakenAgainUnderAnotherName() throws Exception {
        failingCuts = 2;
        backUp();
        assertOneCutForEachTable("");
        assertThat(attemptsIn(LOWER)).containsExactly(cuts.get(2).name());
    }

    @Test
    void aMemberThatStaysDownFailsItsTable() throws Exception {
        fixture.members.kill(N3);
        assertThat(backUp().tables().get(1).error().orElseThrow())
                .startsWith("Member n3 could not do its part. Its sidecar has not answered in time.");
        fixture.assertCompleteWithoutLeftovers("", LOWER);
        assertThat(cuts).as("one for each table").hasSize(2);
    }

    @Test
    void aTableFailsWithItsThirdCut() throws Exception {
        failingCuts = 3;
        assertThat(backUp().tables().getFirst().error().orElseThrow())
                .startsWith("None of 3 snapshots of the cluster could be backed up whole.");
    }

    @Test
    void aFurtherCutWaitsForTheMemberThatThePhaseNames() throws Exception {
        Instant back = fixture.members.now().plusSeconds(60);
        failingCuts = 1;
        fixture.members.kill(N2);
        fixture.members.onPause(() -> {
            if (fixture.members.now().equals(back)) {
                assertThat(cuts).hasSize(1);
                fixture.members.revive(N2);
            }
        });
        backUp();
        assertOneCutForEachTable("");
        assertThat(fixture.control.renamedPhases())
                .containsExactly("table lower: no answer from member n2", "table lower");
    }

    @Test
    void thePhaseNamesAMemberThatDoesNotAnswerTheRequestForItsShards() throws Exception {
        fixture.members.kill(N2);
        fixture.members.onPause(() -> fixture.members.revive(N2));
        backUp();
        assertThat(fixture.control.renamedPhases())
                .containsExactly("table lower: no answer from member n2", "table lower");
    }

    @Test
    void aMemberThatNeedsACutRefusesACoordinatorThatTakesNone() throws Exception {
        fixture.sources = source -> new Tagging(source, false);
        BackupAttempt coordinator = fixture.coordinator(FaultInjector.none());
        fixture.sources = source -> new Tagging(source, true);
        assertThat(coordinator.run().tables())
                .allMatch(table -> table.error().orElseThrow().contains("Run the same version of the application"));
    }
}
