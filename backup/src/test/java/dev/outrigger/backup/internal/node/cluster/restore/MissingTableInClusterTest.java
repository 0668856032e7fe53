package dev.outrigger.backup.internal.node.cluster.restore;

import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N1;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N2;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N3;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.ORDERS;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.RESTORE;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.USERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.Member;
import dev.outrigger.backup.internal.operation.restore.MissingTables;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All members have the table {@code orders}. The table {@code users} is missing, and is restored to n2 and n3. */
class MissingTableInClusterTest {

    private static final Map<String, String> WRITTEN = Map.of("0/log", "written meanwhile");

    private ClusterRestoreFixture fixture;
    private Map<TableName, Map<String, String>> backup;
    private Member n2;
    private Member n3;

    @BeforeEach
    void backUp(@TempDir Path directory) throws Exception {
        MemoryStore store = new MemoryStore();
        backup = RestoreFixture.backUp(store, directory.resolve("source"), ManifestSigner.NONE);
        fixture = new ClusterRestoreFixture(store, directory.resolve("cluster"));
        n2 = fixture.members.get(N2);
        n3 = fixture.members.get(N3);
    }

    private void restoreUsers(RestoreMode mode) throws Exception {
        fixture.members.get(N1).submit(mode, List.of(USERS));
    }

    private TableState stateOfUsers() throws IOException {
        return fixture.plan().orElseThrow().table(USERS).orElseThrow().state();
    }

    /** Lets both replicas download, and n2 advance the table. */
    private void advanceTo(TableState state) throws IOException {
        n3.reconcile();
        for (int look = 0; look < 3 && stateOfUsers() != state; look++) {
            n2.reconcile();
        }
        assertThat(stateOfUsers()).isEqualTo(state);
    }

    private static void fail(Member member, String failing) {
        member.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals(failing)) {
                    throw new IOException("not now");
                }
            }
        });
    }

    @Test
    void everyMemberCanServeFromTheDownloadUntilItsCommitAlsoAfterARestart() throws Exception {
        restoreUsers(RestoreMode.OVERWRITE);
        for (int round = 0; round < 4; round++) {
            n3.start(FaultInjector.none());
            fail(n3, "commit");
            fixture.round();

            assertThat(n3.missingTables).containsEntry(RESTORE, new MissingTables(Set.of(USERS), true));
            assertThat(fixture.members.values())
                    .allMatch(member -> member.missingTables.get(RESTORE).canServe());
        }
        assertThat(stateOfUsers()).isEqualTo(TableState.LIVE);
    }

    @Test
    void aMemberThatStillHasTheOldTableAfterTheSwitchCannotServeAlsoAfterARestart() throws Exception {
        n3.tables.put("users", WRITTEN);
        restoreUsers(RestoreMode.OVERWRITE);
        advanceTo(TableState.LIVE);
        assertThat(n3.missingTables).containsEntry(RESTORE, MissingTables.NONE);

        n3.kill();
        n3.start(FaultInjector.none());
        fail(n3, "commit");
        fixture.round();
        assertThat(n3.missingTables).containsEntry(RESTORE, new MissingTables(Set.of(USERS), false));

        n3.start(FaultInjector.none());
        n3.reconcile();
        assertThat(n3.missingTables).containsEntry(RESTORE, MissingTables.NONE);
    }

    @Test
    void anEmptyMemberCannotServeUntilItsLastTableIsBack() throws Exception {
        n2.tables.remove(ORDERS);
        fixture.members.get(N1).submit(RestoreMode.OVERWRITE);
        fixture.replicas.get(USERS).put(0, Set.of()); // This table waits, while the other goes live.
        for (int round = 0; round < 4; round++) {
            fixture.round();
        }
        n2.start(FaultInjector.none());
        n2.reconcile();

        assertThat(n2.contents(ORDERS)).isEqualTo(n2.expectedContents(ORDERS, backup));
        assertThat(n2.missingTables).containsEntry(RESTORE, new MissingTables(Set.of(USERS), false));
    }

    @ParameterizedTest
    @CsvSource({
        "FAIL_IF_EXISTS, false, FAILED",
        "FAIL_IF_EXISTS, true, FAILED",
        "SKIP_IF_EXISTS, false, SKIPPED",
        "SKIP_IF_EXISTS, true, SKIPPED",
        "OVERWRITE, false, LIVE"
    })
    void aTableThatAppearsAfterAllDownloadsIsTreatedAsTheModeSays(RestoreMode mode, boolean restarts, TableState end)
            throws Exception {
        restoreUsers(mode);
        advanceTo(TableState.STAGED);
        n2.tables.put("users", WRITTEN);
        n3.tables.put("users", WRITTEN);
        if (restarts) {
            n2.start(FaultInjector.none());
        }

        n2.reconcile();
        assertThat(stateOfUsers()).isEqualTo(end);

        for (Member member : List.of(n2, n3)) {
            member.reconcile();
            assertThat(member.contents(USERS).containsValue("written meanwhile"))
                    .isEqualTo(end != TableState.LIVE);
            assertThat(member.tables.leftovers()).isEmpty();
        }
    }

    @Test
    void noMemberSwitchesWhileItCannotTellWhetherTheTableHasAppeared() throws Exception {
        restoreUsers(RestoreMode.FAIL_IF_EXISTS);
        advanceTo(TableState.STAGED);
        fail(n2, "exists");

        n2.reconcile();

        assertThat(stateOfUsers()).isEqualTo(TableState.STAGED);
        assertThat(fixture.plan().orElseThrow().obstacle(N2).orElseThrow()).contains("whether table users exists");
    }
}
