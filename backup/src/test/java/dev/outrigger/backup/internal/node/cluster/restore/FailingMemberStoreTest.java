package dev.outrigger.backup.internal.node.cluster.restore;

import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N1;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N2;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N3;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.ORDERS;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore by three members, one of which cannot use the store. */
@Tag("slow")
class FailingMemberStoreTest {

    private static final MemoryStore.Hook WORKING = new MemoryStore.Hook() {};

    @TempDir
    Path directory;

    private final MemoryStore sharedStore = new MemoryStore();
    private Map<TableName, Map<String, String>> backup;

    @BeforeEach
    void backUp() throws Exception {
        backup = RestoreFixture.backUp(sharedStore, directory.resolve("source"), ManifestSigner.NONE);
    }

    private ClusterRestoreFixture ordered(String name) throws Exception {
        ClusterRestoreFixture fixture = new ClusterRestoreFixture(sharedStore, directory.resolve(name));
        fixture.members.get(N1).submit(RestoreMode.OVERWRITE);
        return fixture;
    }

    private static MemoryStore.Hook failing(StoreException failure) {
        return new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                throw failure;
            }
        };
    }

    @Test
    void afterARefusalAtAnyStepEachTableIsOldOnAllMembersOrNewOnAll() throws Exception {
        Set<Boolean> outcomes = new HashSet<>();
        for (int turns = 0; turns < 9; turns++) {
            ClusterRestoreFixture fixture = ordered("cluster-" + turns);
            List<ClusterRestoreFixture.Member> members = List.copyOf(fixture.members.values());
            for (int turn = 0; turn < turns; turn++) {
                members.get(turn % members.size()).reconcile();
            }
            ClusterRestoreFixture.Member n2 = fixture.members.get(N2);
            fixture.members.get(N3).kill();
            n2.storeFaults = failing(MemoryStore.refusal("403 AccessDenied"));
            n2.start(FaultInjector.none());
            fixture.rounds(4, backup);

            n2.storeFaults = WORKING;
            fixture.members.get(N3).start(FaultInjector.none());
            fixture.rounds(20, backup);
            fixture.round();

            fixture.assertAllOldOrAllNew("after " + turns);
            outcomes.add(n2.isNew(ORDERS));
        }
        assertThat(outcomes).as("refusals before and after the table was live").hasSize(2);
    }

    @Test
    void theReasonOfAMemberIsInThePlanUntilItMakesProgress() throws Exception {
        ClusterRestoreFixture fixture = ordered("cluster");
        ClusterRestoreFixture.Member n2 = fixture.members.get(N2);
        fixture.members.get(N3).kill();
        n2.storeFaults =
                failing(new StoreException(StoreException.Kind.WAIT, new Diagnosis("no answer", ""), "canary", null));
        fixture.round();
        // As a member of an earlier version does when it writes the plan.
        new RestorePlans(fixture.plans).update(RESTORE, plan -> plan.withObstacle(N2, Optional.empty()));
        fixture.round();
        assertThat(fixture.plan().orElseThrow().obstacle(N2).orElseThrow()).endsWith("no answer.");

        n2.storeFaults = WORKING;
        fixture.round();

        assertThat(fixture.plan().orElseThrow().obstacles()).isEmpty();
    }
}
