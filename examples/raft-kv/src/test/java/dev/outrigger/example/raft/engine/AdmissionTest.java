package dev.outrigger.example.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.example.raft.engine.Handshake.Answer;
import dev.outrigger.example.raft.engine.NodeClaim.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When n1, one of three nodes, opens its replicas. The lines of its file {@code identity} are samples of each layout. */
class AdmissionTest {

    private static final MemberAddress SELF = new MemberAddress("n1", "127.0.0.1", 1, 2, 3);
    private static final Answer WITHOUT_HANDSHAKE = new Answer("n2", Optional.empty(), Optional.empty());

    @TempDir
    Path directory;

    @Test
    void blankNodesFoundAClusterWhenAllHaveAnsweredTheSameTwice() throws IOException {
        Admission node = withoutData("1 FOUNDING");

        assertThat(node.admits(List.of(blank("n2", "2"), blank("n3", "4")))).isFalse();
        assertThat(node.admits(List.of(blank("n2", "2"), blank("n3", "3")))).isFalse();
        assertThat(node.admits(List.of(blank("n2", "2"), blank("n3", "3")))).isTrue();
        assertThat(directory.resolve("identity")).hasContent("1 FOUNDING 1-2-3");
    }

    @Test
    void twoMembersWithoutTheirDataFoundNoClusterWhileTheThirdIsDown() throws IOException {
        Admission node = withoutData("1 FOUNDING");

        assertThat(node.admits(List.of(blank("n2", "2")))).isFalse();
        assertThat(node.admits(List.of(blank("n2", "2")))).isFalse();
        assertThatThrownBy(() -> node.admits(List.of(blank("n2", "2"), recorded("n3", State.WAITING, "7-8-9"))))
                .hasMessage("n1 has no data, but n3 belongs to a cluster already. Start it with --node n1 --join."
                        + " It then copies the data of the other members.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1 FOUNDING", "1 FOUNDING 1-2-3"})
    void aFounderThatWasSlowOrHasCrashedFollowsTheOthers(String identity) throws IOException {
        assertThat(withoutData(identity).admits(List.of(recorded("n2", State.OPEN, "1-2-3"))))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1 FOUNDER", "1 FOUNDER 1-2-3", "1 JOINER 1-2-3"})
    void aMemberThatHasOnlyItsIdentityLeftMustJoin(String identity) throws IOException {
        Admission node = withoutData(identity);

        assertThatThrownBy(() -> node.admits(List.of(recorded("n2", State.OPEN, "1-2-3"))))
                .hasMessageContaining("--join");
    }

    @Test
    void aJoinerWaitsForARunningClusterAndRecordsItsId() throws IOException {
        Admission node = admission("1 GONE 7-8-9", true, false, List.of());

        assertThat(node.admits(List.of(recorded("n2", State.WAITING, "2-3")))).isFalse();
        assertThat(node.admits(List.of(recorded("n2", State.OPEN, "2-3")))).isTrue();
        assertThat(directory.resolve("identity")).hasContent(node.identity().uid() + " JOINER 2-3");
    }

    @Test
    void aMemberWaitsForAnotherOneOfItsCluster() throws IOException {
        Admission node = withData("1 FOUNDER 1-2-3");
        Answer foreign = recorded("n3", State.WAITING, "7-8-9");

        assertThat(node.admits(List.of())).isFalse();
        assertThat(node.admits(List.of(blank("n2", "5"), foreign))).isFalse();
        assertThat(node.admits(List.of(recorded("n2", State.WAITING, "1-2-3"), foreign)))
                .isTrue();
    }

    @Test
    void aMemberIsRefusedByAMajorityOfAnotherCluster() throws IOException {
        Admission node = withData("1 FOUNDER 1-2-3");

        assertThatThrownBy(() -> node.admits(
                        List.of(recorded("n2", State.WAITING, "7-8-9"), recorded("n3", State.WAITING, "7-8-9"))))
                .hasMessage(
                        "The data of n1 belongs to cluster 1-2-3, but n2 belongs to cluster 7-8-9. Start n1 with its own"
                                + " directory, or with an empty one and --join.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1 FOUNDER", "1 JOINER"})
    void dataWithoutAClusterIdOpensAtEachStepOfAnUpgrade(String identity) throws IOException {
        for (Answer other : List.of(WITHOUT_HANDSHAKE, unrecorded("2"), recorded("n2", State.OPEN, "1-2-3"))) {
            assertThat(withData(identity).admits(List.of(other))).isTrue();
        }
    }

    @Test
    void dataWithoutAClusterIdIsKnownByItsMembers() throws IOException {
        List<Long> stored = List.of(2L, 3L);

        assertThat(admission("1 FOUNDER", false, true, stored).admits(List.of(recorded("n2", State.OPEN, "2-3-4"))))
                .isTrue();
        assertThat(admission("1 FOUNDER", false, true, stored).admits(List.of(unrecorded("7-8-9"))))
                .isFalse();
        assertThatThrownBy(() -> withData("1 FOUNDER").admits(List.of(recorded("n2", State.OPEN, "7-8-9"))))
                .hasMessageContaining("to cluster 1, but n2 belongs to cluster 7-8-9");
    }

    @Test
    void aNodeWithoutTheHandshakeMayHaveData() {
        assertThatThrownBy(() -> withoutData("1 FOUNDING").admits(List.of(WITHOUT_HANDSHAKE, blank("n3", "3"))))
                .hasMessageContaining("--join");
    }

    private Admission withData(String identity) throws IOException {
        return admission(identity, false, true, List.of());
    }

    private Admission withoutData(String identity) throws IOException {
        return admission(identity, false, false, List.of());
    }

    private Admission admission(String identity, boolean joining, boolean hasData, List<Long> stored)
            throws IOException {
        Files.writeString(directory.resolve("identity"), identity + "\n");
        return new Admission(SELF, NodeIdentity.open(directory, joining, hasData), List.of("n2", "n3"), stored);
    }

    private static Answer blank(String node, String uid) {
        return answer(node, new NodeClaim(State.BLANK, ClusterId.parse(uid), false));
    }

    private static Answer unrecorded(String uids) {
        return answer("n2", new NodeClaim(State.WAITING, ClusterId.parse(uids), false));
    }

    private static Answer recorded(String node, State state, String cluster) {
        return answer(node, new NodeClaim(state, ClusterId.parse(cluster), true));
    }

    private static Answer answer(String node, NodeClaim claim) {
        return new Answer(node, Optional.of(claim), Optional.empty());
    }
}
