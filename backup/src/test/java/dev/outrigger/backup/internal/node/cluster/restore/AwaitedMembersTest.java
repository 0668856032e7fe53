package dev.outrigger.backup.internal.node.cluster.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.cluster.NodeAddress;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AwaitedMembersTest {

    private static final String FULL = "The disk is full. Free space on it.";
    private static final String DOWN = "Its sidecar does not answer. Start that member.";

    private final NavigableMap<NodeAddress, String> reasons = new TreeMap<>();

    private String describe() {
        return new AwaitedMembers(reasons, true).describe("The restore waits for");
    }

    @Test
    void eachRemedyFollowsItsMembers() {
        reasons.put(new NodeAddress("n2"), FULL);
        reasons.put(new NodeAddress("n3"), DOWN);
        reasons.put(new NodeAddress("n4"), FULL);

        assertThat(describe())
                .isEqualTo("The restore waits for n2, n4. " + FULL + " Another failure holds up n3. " + DOWN);
    }

    @Test
    void manyLongNamesLeaveRoomForCauseAndRemedy() {
        for (int i = 10; i < 60; i++) {
            reasons.put(new NodeAddress("n" + i + "x".repeat(250)), i < 40 ? FULL : DOWN);
        }

        assertThat(describe())
                .hasSizeLessThanOrEqualTo(950)
                .contains(" and 29 more. " + FULL)
                .endsWith(" and 19 more. " + DOWN);
    }

    @Test
    void aSecondReasonThatDoesNotFitIsLeftOutWhole() {
        String details = " A detail follows.".repeat(47);
        reasons.put(new NodeAddress("a".repeat(255)), "The disk is full." + details + " Free space on it.");
        reasons.put(new NodeAddress("n3"), "The key is missing." + details + " Set the key.");

        assertThat(describe())
                .hasSizeLessThanOrEqualTo(950)
                .contains("a. The disk is full.")
                .endsWith("Free space on it. See also the logs of n3.")
                .doesNotContain("key");
    }
}
