package dev.outrigger.example.browser;

import static dev.outrigger.shard.ShardStatus.DEGRADED;
import static dev.outrigger.shard.ShardStatus.HEALTHY;
import static dev.outrigger.shard.ShardStatus.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The status page of nodes whose shards have gaps between their ids, have names, move or recover. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AnyShardsPageTest {

    private volatile List<NamedShard> shards = List.of();
    private Browser browser;
    private OpsSidecar sidecar;

    @BeforeAll
    void startBrowser() {
        browser = Browser.start();
    }

    @AfterEach
    void closeSidecar() {
        if (sidecar != null) {
            browser.leave();
            sidecar.close();
        }
    }

    @AfterAll
    void closeBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void shardsAtFaultComeFirstWhateverTheirIds() {
        open(builder().shards(new Numbered(4, List.of(0, 1, 1000, 1001), id -> id < 1000 ? HEALTHY : UNAVAILABLE)));
        awaitColumn(1, "1000", "1001", "0", "1");
        assertThat(squares()).containsExactly("bad", "bad", "good", "good");
        assertThat(texts("#legend li")).containsExactly("2 unavailable", "2 healthy");
        browser.lookAt("shards-sparse");
    }

    @Test
    void pagesReachTheHighestId() {
        List<Integer> ids = IntStream.rangeClosed(Integer.MAX_VALUE - 101, Integer.MAX_VALUE)
                .boxed()
                .toList();
        open(builder().shards(new Numbered(Integer.MAX_VALUE, ids, id -> HEALTHY)));
        browser.await(() -> browser.count("#shards tbody tr") == 100);
        assertThat(texts("#legend li")).containsExactly("102 healthy", "2,147,483,545 not on this node");
        browser.click("Next shards");
        awaitColumn(1, "2147483646", "2147483647");
        browser.run("location.hash = '#/shards/healthy/99999999999'");
        browser.await(() -> browser.text("#view").contains("There are no further shards."));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namedShardsShowTheirStateAndNoId(boolean inCluster) {
        shards = List.of(
                NamedShard.of("orders-10"),
                NamedShard.of("orders-9").replicas(1, 2),
                NamedShard.of("orders-8").movable(),
                NamedShard.of("carts-0").leadership(Leadership.NONE).replicas(0, 1),
                NamedShard.of("carts-1").status(DEGRADED, "one replica is behind"),
                NamedShard.of("carts-2").movable().recovering(400, 1_000),
                NamedShard.of("carts-3").movable().recovering(1_234, 0),
                NamedShard.of("carts-4").status(UNAVAILABLE, "the log directory is offline"));
        Member self = Member.of("node-1:2552", 1, MemberStatus.UP);
        open(inCluster ? named().cluster(() -> ClusterState.standalone(self)) : named());
        awaitColumn(1, "carts-4", "carts-2", "carts-3", "carts-1", "carts-0", "orders-8", "orders-9", "orders-10");
        awaitColumn(
                2, "Unavailable", "Recovering", "Recovering", "Degraded", "No leader", "Healthy", "Healthy", "Healthy");
        String alone = "only on this node";
        String moves = "movable to another node";
        awaitColumn(4, alone, moves, moves, alone, "1 in sync", moves, "2 in sync", alone);
        awaitColumn(
                5,
                "the log directory is offline",
                "40% 400 of 1,000",
                "1,234 done",
                "one replica is behind",
                "",
                "",
                "",
                "");
        assertThat(browser.count("#shards progress[value='40']"))
                .isEqualTo(browser.count("progress"))
                .isOne();
        assertThat(squares()).containsExactly("bad", "advice", "advice", "warn", "warn", "good", "good", "good");
        assertThat(browser.text("#verdict h1")).isEqualTo("Degraded");
        browser.lookAt("shards-named");
        assertThat(browser.consoleMessages()).allMatch(message -> message.contains("status of 503"));
    }

    @Test
    void aNodeWithoutShardsSaysSoUntilItGetsOne() {
        shards = List.of();
        open(named());
        browser.await(() -> browser.text("#no-shards").equals("This node has no shards at the moment."));
        assertThat(browser.text("#verdict h1")).isEqualTo("Healthy");
        shards = List.of(NamedShard.of("orders-0"));
        awaitColumn(1, "orders-0");
    }

    @Test
    void aListThatCannotBeReadIsExplained() {
        shards = List.of(NamedShard.of("orders-0"));
        AtomicBoolean fails = new AtomicBoolean();
        open(builder().shards(ShardProvider.named(() -> {
            if (fails.get()) {
                throw new IllegalStateException("closed");
            }
            return shards;
        })));
        awaitColumn(1, "orders-0");
        fails.set(true);
        browser.await(() -> browser.text("#view").contains("the host failed to list them"));
        assertThat(browser.count("#shards")).isZero();
    }

    @Test
    void aRecoveryIsNoEmergency() {
        shards = List.of(
                NamedShard.of("orders-0").recovering(999, 1_000),
                NamedShard.of("orders-1").recovering(7, 5));
        open(named());
        awaitColumn(5, "99% 999 of 1,000", "99% 7 of 5");
        browser.await(() -> browser.text("#verdict h1").equals("Recovering"));
        assertThat(browser.text("#verdict p")).contains("not ready");
        assertThat(browser.count(".bad")).isZero();
        browser.click("Overview");
        browser.await(() -> browser.canClick("Show the shards"));
        browser.lookAt("overview-recovering");

        shards = List.of(shards.get(0), NamedShard.of("orders-1").status(UNAVAILABLE));
        browser.await(() -> browser.text("#verdict.bad h1").equals("Unavailable"));
    }

    @Test
    void aFailedShardComesBeforeManyRecoveringOnesAndPagesShowEachShardOnce() {
        shards = shards(
                260, (shard, i) -> i == 259 ? shard.status(UNAVAILABLE) : i >= 109 ? shard.recovering(i, 300) : shard);
        open(named());
        List<String> seen = new ArrayList<>();
        for (int rows : List.of(100, 100, 60)) {
            if (!seen.isEmpty()) {
                browser.click("Next shards");
            }
            browser.await(
                    () -> column(1).size() == rows && !seen.contains(column(1).get(0)));
            seen.addAll(column(1));
        }
        assertThat(seen).startsWith("orders-259").doesNotHaveDuplicates();
        assertThat(browser.text("#view")).doesNotContain("Next shards");
        browser.click("150 recovering");
        browser.await(() -> column(2).equals(Collections.nCopies(100, "Recovering")));
        browser.lookAt("shards-recovering");
    }

    @Test
    void oneFailedShardAmongAHundredThousandHasASquare() {
        shards = shards(100_000, (shard, i) -> i == 99_999 ? shard.status(UNAVAILABLE) : shard);
        open(named());
        browser.await(() -> column(1).get(0).equals("orders-99999"));
        assertThat(squares()).hasSize(257).startsWith("bad", "good");
        assertThat(texts("#legend li")).containsExactly("1 unavailable", "99,999 healthy");
        browser.lookAt("shards-100000");
    }

    @Test
    void namesAndReasonsStayText() {
        String markup = "<img src=x><b>bold</b>";
        String longest = "W".repeat(256);
        shards = List.of(
                NamedShard.of(markup).status(UNAVAILABLE, markup),
                NamedShard.of(longest).status(DEGRADED, longest),
                NamedShard.of("a\u202eb").leadership(Leadership.NONE).status(HEALTHY, "c\u2067d"),
                NamedShard.of(" "));
        open(named());
        browser.await(() -> column(1).size() == 4);
        assertThat(column(1)).startsWith(markup, longest).endsWith("no name");
        assertThat(column(5)).startsWith(markup, longest);
        assertThat(browser.text("body")).doesNotContain("\u202e", "\u2067");
        assertThat(browser.count("img, #shards bdi *")).isZero();
        browser.lookAt("shards-odd-names");
        browser.click("Overview");
        browser.await(() -> browser.text("#problems").contains(markup));
        browser.lookAt("overview-odd-names");
    }

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    private OpsSidecarBuilder named() {
        return builder().shards(ShardProvider.named(() -> shards));
    }

    private static List<NamedShard> shards(int count, BiFunction<NamedShard, Integer, NamedShard> state) {
        return IntStream.range(0, count)
                .mapToObj(i -> state.apply(NamedShard.of("orders-" + i), i))
                .toList();
    }

    private void open(OpsSidecarBuilder builder) {
        sidecar = builder.start();
        browser.use(Screen.DESKTOP);
        browser.open(sidecar.address().getPort());
        browser.await(() -> browser.canClick("Shards"));
        browser.click("Shards");
    }

    private void awaitColumn(int number, String... expected) {
        await().untilAsserted(() -> assertThat(column(number)).containsExactly(expected));
    }

    private List<String> column(int number) {
        return texts("#shards tbody tr > :nth-child(" + number + ")");
    }

    private List<String> squares() {
        return properties("#map span", "className");
    }

    private List<String> texts(String selector) {
        return properties(selector, "textContent");
    }

    private List<String> properties(String selector, String property) {
        return browser.run("return [...document.querySelectorAll('%s')].map(each => each.%s + '\\n').join('')"
                        .formatted(selector, property))
                .lines()
                .toList();
    }

    private record Numbered(int totalShards, List<Integer> ids, IntFunction<ShardStatus> status)
            implements ShardProvider {

        @Override
        public void visitShards(ShardVisitor visitor) {
            for (int id : ids) {
                visitor.shard(id, status.apply(id), Leadership.LOCAL, 1, 1, 1);
            }
        }
    }
}
