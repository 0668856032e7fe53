package dev.outrigger.internal.probe;

import static dev.outrigger.shard.ShardStatus.DEGRADED;
import static dev.outrigger.shard.ShardStatus.HEALTHY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.outrigger.http.Response;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardVisitor;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the pages of {@code /health} on a node with many shards. */
class ShardPageTest {

    private static final int MANY = 20_000;
    private static final int TOO_MANY = 520_000;
    private static final Pattern ID = Pattern.compile("\"id\":(\\d+)");

    private final ManyShards shards = new ManyShards();
    private ProbeClient client;

    /** Allocates nothing for a shard. Every thousandth one is degraded. */
    private static final class ManyShards implements ShardProvider {

        int count;
        int visits;
        boolean descending;
        boolean outOfMemory;

        @Override
        public int totalShards() {
            return count;
        }

        @Override
        public void visitShards(ShardVisitor visitor) {
            visits++;
            if (outOfMemory) {
                throw new OutOfMemoryError("on purpose");
            }
            for (int i = 0; i < count; i++) {
                int id = descending ? count - 1 - i : i;
                if (!visitor.shard(id, id % 1_000 == 999 ? DEGRADED : HEALTHY, Leadership.LOCAL, 5, 12_345, 12_345)) {
                    return;
                }
            }
        }
    }

    @Test
    void theMemoryOfAPageDoesNotGrowWithTheList() {
        allocatedForPage(MANY); // Loads the classes.

        assertThat(allocatedForPage(TOO_MANY))
                .isLessThan(allocatedForPage(MANY) + 20_000)
                .isLessThan(200_000);
    }

    private long allocatedForPage(int count) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        start(count);
        long before = threads.getCurrentThreadAllocatedBytes();
        String page = get("/health?limit=2&after=" + (count - 3));
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(ids(page)).containsExactly(count - 2, count - 1);
        return allocated;
    }

    @Test
    void aPageIsServedBesideAListThatIsTooLong() {
        start(TOO_MANY);
        Response all = send("/health");
        Response page = send("/health?limit=1000");
        client.lane.runAll();

        assertThat(ProbeClient.responseText(all))
                .startsWith("200 ")
                .endsWith(
                        "\"shards\":null,\"warnings\":[\"shards: too many to list; ask for one page with ?limit=1000\"]}");
        assertThat(ids(ProbeClient.responseText(page))).hasSize(1_000);
        client.advance(ShardListCache.PAGE_INTERVAL);
        assertThat(ids(get("/health?limit=2"))).containsExactly(0, 1);
    }

    @Test
    void pagesThatWaitShareTheNextCallAfterAnInterval() {
        start(MANY);
        get("/health?limit=1");
        shards.visits = 0;
        Response degraded = send("/health?shard_condition=degraded&limit=2&after=999");
        Response healthy = send("/health?shard_status=healthy&limit=3&after=1997");
        Response none = send("/health?shard_condition=recovering&limit=101");
        assertThat(client.lane.queuedCount()).isZero();

        client.advance(ShardListCache.PAGE_INTERVAL);
        client.lane.runAll();

        assertThat(ids(ProbeClient.responseText(degraded))).containsExactly(1_999, 2_999);
        assertThat(ids(ProbeClient.responseText(healthy))).containsExactly(1_998, 2_000, 2_001);
        assertThat(ProbeClient.responseText(none)).contains("\"shards\":[],");
        assertThat(shards.visits).isOne();
    }

    @Test
    void pagesThatDoNotFitIntoOneCallGetTheNext() {
        start(MANY);
        List<Response> pages = IntStream.range(0, 30)
                .mapToObj(after -> send("/health?limit=1&after=" + after))
                .toList();
        for (int call = 0; call < 3; call++) {
            client.lane.runAll();
            client.advance(ShardListCache.PAGE_INTERVAL);
        }

        assertThat(pages.stream().flatMap(page -> ids(ProbeClient.responseText(page)).stream()))
                .containsExactlyElementsOf(IntStream.rangeClosed(1, 30).boxed().toList());
    }

    @Test
    void aPageThatWaitsBehindASlowCallIsServed() {
        start(MANY);
        send("/health?limit=1");
        Response second = send("/health?limit=2");

        client.advance(Duration.ofMillis(600));
        client.lane.runAll();
        client.advance(ShardListCache.PAGE_INTERVAL);
        client.advance(Duration.ofMillis(600));
        client.lane.runAll();

        assertThat(ids(ProbeClient.responseText(second))).containsExactly(0, 1);
    }

    @Test
    void aRecentPageIsServedWhileTheEngineIsClosed() {
        JobPauses pauses = new JobPauses();
        shards.count = MANY;
        client = new ProbeClient(HealthMonitor.builder().pauses(pauses).shards(shards));
        client.monitor.runDueChecks();
        get("/health?limit=2");
        shards.visits = 0;

        HostCalls.Pause pause = pauses.pauseCalls(new JobPauses.Job("backup job", "b1"), HostCalls.Scope.ENGINE);
        String page = get("/health?limit=2");
        pause.end();

        assertThat(ids(page)).containsExactly(0, 1);
        assertThat(shards.visits).isZero();
    }

    @Test
    void aRecentListServesPagesWithoutACall() {
        start(MANY);
        get("/health");
        shards.visits = 0;

        assertThat(ids(get("/health?limit=2&after=15000"))).containsExactly(15_001, 15_002);
        assertThat(shards.visits).isZero();
    }

    @Test
    void aProbeBehindAPageGetsTheWholeListOrItsAnswerAfterHalfASecond() {
        start(MANY);
        send("/health?limit=1");
        Response late = send("/livez");
        client.advance(ShardListCache.PROBE_TIMEOUT);
        assertThat(ProbeClient.responseText(late)).contains("did not list them in time");

        assertThat(ids(get("/livez"))).hasSize(MANY);
    }

    @Test
    void aPageIsSortedIfTheHostsOrderIsWrong() {
        shards.descending = true;
        start(MANY);

        assertThat(ids(get("/health?limit=2"))).containsExactly(0, 1);
    }

    @Test
    void aLackOfMemoryIsNotBlamedOnTheHost() {
        start(MANY);
        shards.outOfMemory = true;

        assertThat(get("/health")).contains("\"shards\":null", "shards: not enough memory to list them");
    }

    @Test
    void abbreviatedEntriesAreCopiedInFull() throws Exception {
        List<NamedShard> named = IntStream.range(0, MANY)
                .mapToObj(id -> NamedShard.of("\"ü\"-" + (MANY + id))
                        .status(DEGRADED, "a\\b\n")
                        .recovering(id, 0))
                .toList();
        ShardListJson list = new ShardListJson(1 << 20);
        list.fill(ShardProvider.named(() -> named), List.of());

        assertThat(copy(list, true)).isEqualTo(entries(",\"reason\":\"a\\\\b\uFFFD\""));
        assertThat(copy(list, false)).isEqualTo(entries(""));
    }

    private static List<String> copy(ShardListJson list, boolean withReason) {
        ByteBuffer entry = ByteBuffer.allocate(ShardListJson.MAX_ENTRY_BYTES);
        return IntStream.range(0, list.count())
                .mapToObj(position -> {
                    list.copy(position, withReason, entry.clear());
                    return new String(entry.array(), 0, entry.position(), UTF_8);
                })
                .toList();
    }

    private static List<String> entries(String reason) {
        return IntStream.range(0, MANY)
                .mapToObj(id -> "{\"id\":" + id + ",\"name\":\"\\\"ü\\\"-" + (MANY + id)
                        + "\",\"status\":\"unavailable\",\"is_leader\":true,\"raft_term\":null,\"commit_index\":null,"
                        + "\"last_applied\":null,\"progress\":{\"done\":" + id + ",\"total\":null}" + reason + "}")
                .toList();
    }

    private void start(int count) {
        shards.count = count;
        start(shards);
    }

    private void start(ShardProvider provider) {
        client = new ProbeClient(HealthMonitor.builder().shards(provider));
        client.monitor.runDueChecks();
    }

    private Response send(String target) {
        return client.send(FakeRequest.get(target));
    }

    private String get(String target) {
        Response response = send(target);
        client.lane.runAll();
        return ProbeClient.responseText(response);
    }

    private static List<Integer> ids(String response) {
        return ID.matcher(response)
                .results()
                .map(id -> Integer.valueOf(id.group(1)))
                .toList();
    }
}
