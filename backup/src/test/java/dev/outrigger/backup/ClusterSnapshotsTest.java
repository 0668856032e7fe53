package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.http.Method;
import dev.outrigger.testing.AgeKey;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups and restores of an engine that snapshots its whole cluster. */
@Tag("integration")
class ClusterSnapshotsTest {

    @TempDir
    Path directory;

    private SnapshotCluster cluster;

    private void create(UnaryOperator<BackupsBuilder> settings) {
        BackupPolicy policy = BackupPolicy.at(TestNode.TEST_LOCATION).keepLast(5);
        cluster = new SnapshotCluster(directory, builder -> settings.apply(builder.policy(policy)));
    }

    private void start() throws IOException {
        create(builder -> builder);
        cluster.start();
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private void assertNoPartIsLeft() {
        for (String member : SnapshotCluster.NAMES) {
            assertThat(cluster.snapshots(member)).isDirectoryNotContaining("glob:**/outrigger_*");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"whole", "incremental", "encrypted", "incremental encrypted"})
    void oneMemberRestoresTheSnapshotOnceWithItsEmptyDirectories(String kind) throws Exception {
        Path key = Files.writeString(directory.resolve("key"), AgeKey.FIRST.identity());
        BackupPolicy policy = BackupPolicy.at(TestNode.TEST_LOCATION).keepLast(5);
        cluster = new SnapshotCluster(directory, builder -> {
            builder.policy(kind.contains("incremental") ? policy.incremental(5) : policy);
            return kind.contains("encrypted")
                    ? builder.signingKey(new byte[32])
                            .encryptTo(AgeKey.FIRST.recipient())
                            .identityFile(key)
                    : builder;
        });
        cluster.start().backUp("first");
        cluster.backUp("monday");
        assertNoPartIsLeft();
        assertThat(cluster.complete("/backups/monday/prove", TestNode.backupRequest("monday")))
                .contains("proven_by");
        cluster.data = "tuesday";

        cluster.restore("monday");

        assertThat(cluster.data).isEqualTo("monday");
        assertThat(cluster.restored).containsExactly(cluster.taken.get(1) + " by n1");
        assertThat(cluster.memory.bucket().pieces().list("", "", 1).isEmpty())
                .isNotEqualTo(kind.contains("incremental"));
        assertNoPartIsLeft();
    }

    @Test
    void aMemberThatHasMissedTheSnapshotCostsANewOne() throws Exception {
        start();
        cluster.absent = "n3";
        cluster.backUp("monday");
        assertNoPartIsLeft();
        cluster.restore("monday");
        assertThat(cluster.restored).containsExactly(cluster.taken.get(1) + " by n1");
    }

    @Test
    void aRestoreThatTheEngineRefusesIsRepeatedAndTheSameBackupCanBeRestoredAgain() throws Exception {
        start();
        cluster.backUp("monday");
        cluster.failingRestores.set(1);
        cluster.restore("monday");
        assertThat(cluster.restored).hasSize(1);
        cluster.restore("monday");
        assertThat(cluster.restored).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCancelBringsBackTheOldDataIfTheEngineHasNotDroppedIt(boolean isRefusedByCheck) throws Exception {
        start();
        cluster.backUp("monday");
        cluster.data = "tuesday";
        cluster.refuses = isRefusedByCheck;
        cluster.mustDrop = isRefusedByCheck;
        cluster.failingRestores.set(Integer.MAX_VALUE);

        assertThat(cluster.cancelFailingRestore("monday")).isEqualTo("canceled");

        Awaitility.await().until(() -> cluster.readyMembers() == 3);
        assertThat(cluster.data).isEqualTo("tuesday");
    }

    @Test
    void aLostAnswerOfThePlanStoreDoesNotMakeIntactDataCountAsDropped() throws Exception {
        start();
        cluster.backUp("monday");
        cluster.data = "tuesday";
        cluster.failingRestores.set(Integer.MAX_VALUE);
        AtomicReference<Thread> restoring = new AtomicReference<>();
        cluster.afterCheck = () -> {
            cluster.afterCheck = () -> {};
            restoring.set(Thread.currentThread());
        };
        cluster.memory.plans().setListener(new StepListener() {
            @Override
            public void after(String step) throws IOException {
                if (step.equals("write plan") && restoring.compareAndSet(Thread.currentThread(), null)) {
                    throw new SocketTimeoutException("the answer is lost");
                }
            }
        });

        assertThat(cluster.cancelFailingRestore("monday")).isEqualTo("canceled");

        Awaitility.await().until(() -> cluster.readyMembers() == 3);
        assertThat(cluster.data).isEqualTo("tuesday");
    }

    @Test
    void anEngineThatHasDroppedItsDataIsNotReadyUntilARestoreSucceeds() throws Exception {
        start();
        cluster.backUp("monday");
        cluster.mustDrop = true;
        cluster.failingRestores.set(Integer.MAX_VALUE);

        assertThat(cluster.cancelFailingRestore("monday")).isEqualTo("failed");

        assertThat(cluster.readyMembers()).isZero();
        assertThat(cluster.sidecar("n3").statusLines.get("restore").get())
                .contains("held up by n1", "old data may be gone");
        cluster.failingRestores.set(0);
        cluster.restore("monday");
        Awaitility.await().until(() -> cluster.readyMembers() == 3);
        assertThat(cluster.data).isEqualTo("monday");
    }

    @Test
    void whileTheEngineRestoresNoMemberCanClaimToHaveItsOldData() throws Exception {
        start();
        cluster.backUp("monday");
        List<String> registers = new CopyOnWriteArrayList<>();
        cluster.duringRestore = () -> registers.add(new String(
                cluster.memory
                        .plans()
                        .read(new RestoreId("clock-engine-restore"))
                        .orElseThrow()
                        .content(),
                UTF_8));

        cluster.restore("monday");

        assertThat(registers).singleElement().asString().contains("\"changing\":[\"");
    }

    @Test
    void aRestoreNeedsTheModeOverwrite() throws Exception {
        start();
        cluster.backUp("monday");
        assertThat(cluster.send("n1", Method.POST, "/restore", TestNode.backupRequest("monday")))
                .startsWith("409 ");
    }

    @Test
    void aBackupRemovesThePartsOfEarlierOnesButNoOtherSnapshot() throws Exception {
        start();
        Files.createDirectories(cluster.snapshots("n1").resolve("outrigger_" + "0".repeat(32) + "/db"));
        Path foreign = Files.createDirectories(cluster.snapshots("n1").resolve("before_upgrade"));
        cluster.backUp("monday");
        assertNoPartIsLeft();
        assertThat(foreign).exists();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneReplacedDiskAdvisesARestoreOnlyIfTheEngineDoesNotRebalance(boolean rebalances) throws Exception {
        create(builder -> builder);
        cluster.rebalances = rebalances;
        cluster.start();
        awaitNotice(ReplicaCluster.NO_NOTICE);
        cluster.backUp("monday");

        cluster.stop("n3");
        TestFiles.remove(directory.resolve("n3"));
        cluster.memory.clock().advance(Duration.ofSeconds(1));
        cluster.start();

        awaitNotice(rebalances ? ReplicaCluster.NO_NOTICE : "\"lost_tables\":[\"data\"]");
    }

    private void awaitNotice(String text) {
        Awaitility.await().untilAsserted(() -> {
            cluster.memory.clock().advance(Duration.ofSeconds(2));
            SnapshotCluster.NAMES.forEach(
                    member -> assertThatCode(cluster.sidecar(member).checks.get("backup-state")::check)
                            .doesNotThrowAnyException());
            for (String member : SnapshotCluster.NAMES) {
                assertThat(cluster.send(member, Method.GET, "/replacement", ""))
                        .doesNotContain("new_member")
                        .contains(text);
            }
        });
    }

    @Test
    void everyMemberKnowsTheLastBackupOfTheCluster() throws Exception {
        cluster = new SnapshotCluster(directory, builder -> builder).start();
        assertThat(cluster.send("n2", Method.POST, "/backup", TestNode.backupRequest("monday")))
                .startsWith("200 ");
        cluster.memory.clock().advance(Duration.ofMinutes(2));

        Awaitility.await()
                .untilAsserted(() -> assertThat(
                                cluster.sidecar("n3").statusLines.get("backup").get())
                        .isEqualTo("the last backup of the cluster was completed 2 min ago"));
        assertThat(cluster.sidecar("n2").statusLines.get("backup").get())
                .startsWith("the last backup recorded on this node");
    }
}
