package dev.outrigger.internal.probe;

import static dev.outrigger.shard.ShardStatus.DEGRADED;
import static dev.outrigger.shard.ShardStatus.HEALTHY;
import static dev.outrigger.shard.ShardStatus.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.StreamResponse;
import dev.outrigger.internal.health.FakeShardProvider;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the list of shards in {@code /health} byte by byte, and tests providers that fail. */
class ShardListTest {

    private static final String FIRST = """
            {"id":0,"status":"healthy","is_leader":true,"raft_term":5,"commit_index":12345,"last_applied":12345}""";

    private static final String SECOND = """
            {"id":41,"status":"degraded","is_leader":false,"raft_term":9223372036854775807,"commit_index":0,\
            "last_applied":null}""";

    private static final String THIRD = """
            {"id":1000,"status":"unavailable","is_leader":false,"raft_term":null,"commit_index":null,\
            "last_applied":null}""";

    private final FakeShardProvider shards = FakeShardProvider.of(
            new ShardState(0, HEALTHY, Leadership.LOCAL, 5, 12_345, 12_345),
            new ShardState(41, DEGRADED, Leadership.REMOTE, Long.MAX_VALUE, 0, -1),
            new ShardState(1_000, UNAVAILABLE, Leadership.NONE, -1, -1, -1));

    private final ProbeClient client = new ProbeClient(HealthMonitor.builder().shards(shards));

    @Test
    void aProbeWithoutTheListIsNotEncodedForEachRequest() {
        client.monitor.runDueChecks();
        client.onEncode = () -> {
            throw new AssertionError("encoded");
        };

        assertThat(client.get("/livez?shards=false")).startsWith("200 ").doesNotContain("\"shards\"");
        assertThat(client.lane.queuedCount()).isZero();
    }

    @Test
    void aListThatWasBegunBeforeItsInvalidationAnswersNoLaterRequest() {
        ShardListCache cache =
                new ShardListCache(shards, HostCalls.NEVER_PAUSED, client.lane, client.loop, client.monitor.clock);
        ShardListResponse pending = new ShardListResponse(
                Response.json(200, new byte[0]),
                new PartialHealthJson(JsonWriter.object(json -> json.field("ok", true)), List.of()),
                ShardPageQuery.ALL,
                DetailLevel.FULL);
        Response earlier = cache.respond(pending, false, 3);
        client.lane.runAll();

        shards.setStates();
        cache.invalidate();
        Response later = cache.respond(pending, false, 3);
        client.loop.runDue();
        client.lane.runAll();
        client.loop.runDue();

        assertThat(ProbeClient.responseText(earlier)).contains(FIRST);
        assertThat(ProbeClient.responseText(later)).contains("\"shards\":[]");
    }

    @Test
    void allShardsAreListed() {
        client.monitor.runDueChecks();

        assertThat(list("/health")).isEqualTo("""
                200 {"ok":true,"status":"degraded","node_id":"node0","uptime_seconds":2,"total_shards":1024,\
                "active_shards":3,"checks":{},"shards":[%s,%s,%s],"warnings":[]}""".formatted(FIRST, SECOND, THIRD));
    }

    @Test
    void aNameIsShownBesideTheId() {
        shards.setStates(
                ShardState.unreplicated(0, HEALTHY).withName("orders-0"),
                ShardState.unreplicated(1, HEALTHY).withName("a \"b\" \\ ü€\ud83d\ude80 \"c\""),
                ShardState.unreplicated(2, HEALTHY));
        client.monitor.runDueChecks();

        String rest = "\"status\":\"healthy\",\"is_leader\":true,\"raft_term\":null,\"commit_index\":null,"
                + "\"last_applied\":null}";
        assertThat(list("/health"))
                .contains("\"shards\":[{\"id\":0,\"name\":\"orders-0\"," + rest
                        + ",{\"id\":1,\"name\":\"a \\\"b\\\" \\\\ ü€\ud83d\ude80 \\\"c\\\"\"," + rest
                        + ",{\"id\":2," + rest + "],");
    }

    @Test
    void anInvalidNameIsLeftOut() {
        shards.setStates(
                ShardState.unreplicated(0, HEALTHY).withName("a\nb"),
                ShardState.unreplicated(1, HEALTHY).withName("a".repeat(257)),
                ShardState.unreplicated(2, HEALTHY).withName(""));
        client.monitor.runDueChecks();

        assertThat(list("/health")).contains("{\"id\":0,\"status\"", "{\"id\":1,\"status\"", "{\"id\":2,\"status\"");
    }

    @Test
    void theLongestNamesFitIntoAListAndItsPages() {
        String name = "€".repeat(256);
        shards.setStates(IntStream.range(0, 1_000)
                .mapToObj(id -> ShardState.unreplicated(id, HEALTHY).withName(name))
                .toArray(ShardState[]::new));
        client.monitor.runDueChecks();

        assertThat(list("/health").split(name, -1)).hasSize(1_001);
        assertThat(list("/health?after=499").split(name, -1)).hasSize(501);
        assertThat(list("/health?limit=100").split(name, -1)).hasSize(101);
    }

    @Test
    void theListCanBeFilteredAndPaged() {
        client.monitor.runDueChecks();

        assertThat(list("/health?shard_status=unavailable")).contains("\"shards\":[" + THIRD + "],");
        assertThat(list("/health?shard_status=UNAVAILABLE")).contains("\"shards\":[" + THIRD + "],");
        assertThat(list("/health?limit=2")).contains("\"shards\":[" + FIRST + "," + SECOND + "],");
        assertThat(list("/health?after=0&limit=1")).contains("\"shards\":[" + SECOND + "],");
        assertThat(list("/health?after=40")).contains("\"shards\":[" + SECOND + "," + THIRD + "],");
        assertThat(list("/health?after=1000")).contains("\"shards\":[],");
        assertThat(list("/health?limit=0")).contains("\"shards\":[],");
        assertThat(list("/health?shard_status=healthy&after=0")).contains("\"shards\":[],");
    }

    @Test
    void anInvalidPageIs400() {
        assertThat(client.statusCode("/health?shard_status=broken")).isEqualTo(400);
        assertThat(client.statusCode("/health?limit=many")).isEqualTo(400);
        assertThat(client.statusCode("/health?after=-2")).isEqualTo(400);
    }

    @Test
    void withoutShardsTheProviderIsNotCalled() {
        client.monitor.runDueChecks();

        assertThat(client.get("/health?shards=false")).isEqualTo("""
                200 {"ok":true,"status":"degraded","node_id":"node0","uptime_seconds":0,"total_shards":1024,\
                "active_shards":3,"checks":{},"warnings":[]}""");
        assertThat(client.get("/health?shards=False&verbose=FALSE")).isEqualTo(client.get("/health?shards=false"));
        assertThat(client.lane.queuedCount()).isZero();
    }

    @Test
    void oneListASecondServesAllReaders() {
        client.monitor.runDueChecks();
        Response first = client.send(FakeRequest.get("/health"));
        Response second = client.send(FakeRequest.get("/health"));
        assertThat(client.lane.queuedCount()).isOne();
        client.lane.runAll();

        assertThat(ProbeClient.responseText(first))
                .isEqualTo(ProbeClient.responseText(second))
                .contains(THIRD);
        client.advance(Duration.ofMillis(900));
        assertThat(client.get("/health")).contains(THIRD);
        assertThat(client.lane.queuedCount()).isZero();

        client.advance(Duration.ofMillis(200));
        client.send(FakeRequest.get("/health"));
        assertThat(client.lane.queuedCount()).isOne();
    }

    @Test
    void aListThatTakesLongerThanHalfASecondIsNullWithAWarning() {
        client.monitor.runDueChecks();
        Response waiting = client.send(FakeRequest.get("/health"));
        Response page = client.send(FakeRequest.get("/health?limit=10"));

        client.advance(Duration.ofMillis(400));
        assertThat(ProbeClient.responseText(waiting)).isEqualTo("not yet");
        client.advance(Duration.ofMillis(100));

        String expected = """
                200 {"ok":true,"status":"degraded","node_id":"node0","uptime_seconds":0,"total_shards":1024,\
                "active_shards":3,"checks":{},"shards":null,"warnings":["shards: the host did not list them in time; try again"]}""";
        assertThat(ProbeClient.responseText(waiting)).isEqualTo(expected);
        assertThat(ProbeClient.responseText(page)).as("is for people").isEqualTo("not yet");
        client.advance(Duration.ofMillis(500));
        assertThat(ProbeClient.responseText(page)).isEqualTo(expected);
        assertThat(client.get("/health"))
                .as("nobody waits behind a rendering that hangs")
                .isEqualTo(expected.replace("_seconds\":0", "_seconds\":1"));
        assertThat(client.lane.queuedCount()).as("nor is another begun").isOne();

        client.lane.runAll();
        assertThat(client.get("/health")).contains(THIRD);
    }

    @Test
    void ifTheProviderThrowsTheRestOfTheResponseIsComplete() {
        client.monitor.runDueChecks();
        shards.failWith(new IllegalStateException("secret"));

        assertThat(list("/health"))
                .startsWith("200 ")
                .endsWith(
                        "\"shards\":null,\"warnings\":[\"shards: the host failed to list them; the outrigger.health log has the error at the level DEBUG\"]}")
                .doesNotContain("secret");
    }

    @Test
    void aHungProviderIsNotCalledOnTheLane() {
        client.monitor.runDueChecks();
        client.monitor.advance(Duration.ofSeconds(3));

        assertThat(client.get("/health")).endsWith("""
                "shards":null,"warnings":["shards: the provider does not answer","shards: the host did not list them in time; try again"]}""");
        assertThat(client.lane.queuedCount()).isZero();
    }

    @Test
    void ifTheLaneIsBusyTheRestOfTheResponseIsComplete() {
        client.monitor.runDueChecks();
        client.lane.reject(true);

        assertThat(client.get("/health"))
                .startsWith("200 ")
                .endsWith("\"shards\":null,\"warnings\":[\"shards: too busy to list them; try again\"]}");
    }

    @Test
    void withoutAThreadTheRestOfTheResponseIsComplete() {
        client.monitor.runDueChecks();
        client.lane.failOnce();

        assertThat(client.get("/livez"))
                .startsWith("200 ")
                .endsWith("\"shards\":null,\"warnings\":[\"shards: too busy to list them; try again\"]}");
        assertThat(list("/livez")).contains(THIRD);
    }

    @Test
    void aListThatCouldNotBeHandedOverForLackOfMemoryIsHandedOverLater() {
        client.monitor.runDueChecks();
        client.loop.failOnce();

        assertThat(list("/livez")).contains(THIRD);
    }

    @Test
    void unknownCountsAreNull() {
        assertThat(client.get("/health?shards=false")).contains("\"total_shards\":null,\"active_shards\":null");
        assertThat(client.get("/ready"))
                .startsWith("503 {\"ok\":false,\"status\":\"not_ready\",\"reasons\":[\"shards\"]");
        assertThat(client.get("/health/quick")).isEqualTo("503 UNAVAILABLE");
    }

    @Test
    void aDisconnectedReaderIsRemoved() {
        client.monitor.runDueChecks();
        AsyncResponse waiting = (AsyncResponse) client.send(FakeRequest.get("/health"));

        waiting.onDisconnect().run();
        client.lane.runAll();

        assertThat(ProbeClient.responseText(waiting)).isEqualTo("not yet");
    }

    @Test
    void aLongListIsSentInPieces() {
        shards.total(100_000);
        shards.setStates(IntStream.range(0, 65_536)
                .mapToObj(id -> new ShardState(id, id % 2 == 0 ? HEALTHY : DEGRADED, Leadership.LOCAL, 5, 7, 7))
                .toArray(ShardState[]::new));
        client.monitor.runDueChecks();

        Response answer = client.send(FakeRequest.get("/health"));
        client.lane.runAll();

        assertThat(now(answer)).isInstanceOf(StreamResponse.class);
        String body = ProbeClient.responseText(answer);
        assertThat(body).contains("{\"id\":65535,").hasSizeGreaterThan(6_000_000);
        assertThat(body.split("\"id\":", -1)).hasSize(65_537);
        assertThat(list("/health?shard_status=degraded").split("\"id\":", -1)).hasSize(32_769);
        assertThat(list("/health?shard_status=degraded&limit=3"))
                .contains("\"id\":1,", "\"id\":3,", "\"id\":5,")
                .doesNotContain("\"id\":7,");
    }

    @Test
    void headListsNoShards() {
        client.monitor.runDueChecks();

        assertThat(ProbeClient.responseText(
                        client.send(FakeRequest.get("/health").withMethod(Method.HEAD))))
                .isEqualTo("200 ");
        assertThat(client.lane.queuedCount()).isZero();
    }

    @Test
    void aSlowClientGetsTheNewestStateOfEachShard() throws Exception {
        shards.total(100_000);
        setStates(HEALTHY);
        client.monitor.runDueChecks();
        Response slow = client.send(FakeRequest.get("/health"));
        client.lane.runAll();
        StreamResponse reading = (StreamResponse) now(slow);
        reading.body().next();
        reading.body().next();

        for (ShardStatus next : List.of(DEGRADED, UNAVAILABLE, DEGRADED)) {
            setStates(next);
            list("/health");
        }

        String rest = ProbeClient.responseText(reading);
        assertThat(rest).startsWith("200 ,{\"id\":").contains("{\"id\":1999,").doesNotContain("healthy", "unavailable");
        int first = Integer.parseInt(rest.substring("200 ,{\"id\":".length(), rest.indexOf(",\"status\"")));
        assertThat(rest.split("\"id\":", -1)).as("shards from %s on", first).hasSize(2_000 - first + 1);
    }

    private void setStates(ShardStatus status) {
        shards.setStates(IntStream.range(0, 2_000)
                .mapToObj(id -> FakeShardProvider.shard(id, status))
                .toArray(ShardState[]::new));
    }

    private String list(String target) {
        client.advance(Duration.ofSeconds(2));
        Response answer = client.send(FakeRequest.get(target));
        client.lane.runAll();
        return ProbeClient.responseText(answer);
    }

    private static Response now(Response later) {
        return ((AsyncResponse) later).stage().toCompletableFuture().getNow(later);
    }
}
