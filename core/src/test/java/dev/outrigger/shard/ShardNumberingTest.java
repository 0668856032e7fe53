package dev.outrigger.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ShardNumberingTest {

    private ShardNumbering numbering = new ShardNumbering();

    private static List<NamedShard> shards(String... names) {
        return Arrays.stream(names).map(NamedShard::of).toList();
    }

    private static List<String> describe(ShardNumbering.Numbered shards) {
        List<String> lines = new ArrayList<>();
        shards.forEach((id, name, shard) -> lines.add(id + " " + name));
        return lines;
    }

    private List<String> number(String... names) throws Exception {
        return describe(numbering.read(() -> shards(names)));
    }

    @Test
    void aNewNameNeverGetsTheIdOfOneThatHasLeft() throws Exception {
        assertThat(number("c", "a", "b")).containsExactly("0 a", "1 b", "2 c");
        assertThat(number("d", "c", "a")).containsExactly("0 a", "2 c", "3 d");
        assertThat(number("b", "c")).containsExactly("2 c", "4 b");
    }

    @Test
    void aShardKeepsItsIdWhileOthersComeAndGoInAnyOrder() throws Exception {
        Random random = new Random(1);
        Map<String, Integer> before = Map.of();
        for (int round = 0; round < 500; round++) {
            List<NamedShard> listed = new ArrayList<>(random.ints(0, 60)
                    .distinct()
                    .limit(random.nextInt(50))
                    .mapToObj(number -> NamedShard.of("s" + number))
                    .toList());
            Collections.shuffle(listed, random);

            ShardNumbering.Numbered shards = numbering.read(() -> listed);

            Map<String, Integer> now = new LinkedHashMap<>();
            shards.forEach((id, name, shard) -> now.put(name, id) == null);
            assertThat(now).hasSameSizeAs(listed);
            assertThat(List.copyOf(now.values())).isSorted().doesNotHaveDuplicates();
            before.forEach((name, id) -> assertThat(now.getOrDefault(name, id)).isEqualTo(id));
            before = now;
        }
    }

    @Test
    void aNameThatHasLeftIsForgotten() throws Exception {
        WeakReference<String> name = listOnce();

        number("other");

        await().until(() -> {
            System.gc();
            return name.get() == null;
        });
    }

    private WeakReference<String> listOnce() throws Exception {
        String name = "session-" + System.nanoTime();
        number(name);
        return new WeakReference<>(name);
    }

    @Test
    void aSlowCallWithAnOldListTakesNoIdFromANewerShard() throws Exception {
        ShardNumbering.Numbered slow = numbering.read(() -> {
            assertThat(number("new", "old")).containsExactly("0 new", "1 old");
            return shards("old");
        });

        assertThat(describe(slow)).containsExactly("1 old");
        assertThat(number("new", "old")).containsExactly("0 new", "1 old");
    }

    @Test
    void aFailedCallCostsNoId() throws Exception {
        number("a");

        assertThatThrownBy(() -> numbering.read(() -> null)).hasMessageContaining("must return an empty list");

        assertThat(number("a")).containsExactly("0 a");
    }

    @Test
    void afterTheHighestIdTheIdsBeginAgain() throws Exception {
        numbering = new ShardNumbering(Integer.MAX_VALUE - 1);

        assertThat(number("a", "b", "c")).containsExactly("0 c", "2147483646 a", "2147483647 b");
        assertThat(number("a", "c", "d")).containsExactly("0 c", "1 d", "2147483646 a");
    }

    @Test
    void namesThatLookAlikeOrAreMissingRemainShardsOfTheirOwn() throws Exception {
        String[] names = {"a\n", "a\t", null, "", "x".repeat(300) + 1, "x".repeat(300) + 2, "x".repeat(254) + "😀😀"};

        assertThat(number(names))
                .containsExactly(
                        "0 ",
                        "1 ",
                        "2 a\uFFFD",
                        "3 a\uFFFD",
                        "4 " + "x".repeat(255) + "…",
                        "5 " + "x".repeat(255) + "…",
                        "6 " + "x".repeat(254) + "…")
                .isEqualTo(number(names));
    }
}
