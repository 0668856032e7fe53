package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardIdSetTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "0-41,50", "3,5,7-8", "1048575"})
    void theTextOfASetIsReadAgain(String text) {
        assertThat(ShardIdSet.parse(text)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {",", "1,", "-1", "5-3", "5,5", "5,3", "0-9,9", "1048576", "0-2147483647", "99999999999", "a"})
    void aMalformedTextIsRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> ShardIdSet.parse(text));
    }

    @Test
    void setsAreCombined() {
        ShardIdSet some = ShardIdSet.parse("0-5,9");
        ShardIdSet others = ShardIdSet.parse("4-7");
        assertThat(some.plus(others)).hasToString("0-7,9");
        assertThat(some.minus(others)).hasToString("0-3,9");
        assertThat(some.and(others)).hasToString("4-5");
        assertThat(ShardIdSet.below(3)).isEqualTo(ShardIdSet.parse("0-2"));
        assertThat(some.first(2)).containsExactly(0, 1);
        assertThat(some.count()).isEqualTo(7);
        assertThat(some).hasToString("0-5,9");
    }

    @Test
    void everySecondOf65536ShardsFitsIntoASummary() {
        ShardSummary shards = everySecondOf65536Shards();
        assertThat(shards.isShort()).isTrue();
        MemberSummary summary = new MemberSummary(OverallStatus.ERROR, "", true, Optional.of(shards), Optional.empty());
        assertThat(summary.toJson().length).isLessThan(MemberSummary.MAX_BYTES);
        assertThat(MemberSummary.ofJson(summary.toJson())).contains(summary);
    }

    @Test
    void aSummaryThatWouldBeTooLargeLacksOnlyItsShards() {
        String text = "語".repeat(1_024);
        List<MemberProblem> problems = Collections.nCopies(5, new MemberProblem("check:disk", text, text, ""));
        Optional<MemberDetails> details = Optional.of(new MemberDetails(
                false, false, 0, Optional.empty(), problems, ShardIdSet.NONE, Optional.empty(), false));
        ShardSummary ids = everySecondOf65536Shards();
        TreeMap<Integer, String> names = new TreeMap<>();
        IntStream.range(0, 200).forEach(id -> names.put(id, "n".repeat(256)));
        ShardSummary shards = new ShardSummary(ids.total(), ids.open(), ids.impaired(), ids.unavailable(), names);

        byte[] json = new MemberSummary(OverallStatus.ERROR, "", false, Optional.of(shards), details).toJson();

        assertThat(MemberSummary.ofJson(json))
                .contains(new MemberSummary(OverallStatus.ERROR, "", false, Optional.empty(), details));
    }

    private static ShardSummary everySecondOf65536Shards() {
        BitSet ids = new BitSet();
        for (int id = 1; id < 65_536; id += 2) {
            ids.set(id);
        }
        return new ShardSummary(65_536, ShardIdSet.of(ids), ShardIdSet.of(ids), ShardIdSet.of(ids), new TreeMap<>());
    }
}
