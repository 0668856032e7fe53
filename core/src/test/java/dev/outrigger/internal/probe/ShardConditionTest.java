package dev.outrigger.internal.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Response;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ShardConditionTest {

    private static final NamedShard RECOVERING = NamedShard.of("recovering").recovering(1, 2);

    private static final NamedShard[] ONE_OF_EACH = {
        NamedShard.of("healthy"),
        NamedShard.of("leaderless").leadership(Leadership.NONE),
        NamedShard.of("degraded").leadership(Leadership.NONE).status(ShardStatus.DEGRADED),
        RECOVERING.leadership(Leadership.NONE),
        NamedShard.of("unavailable").leadership(Leadership.NONE).status(ShardStatus.UNAVAILABLE)
    };

    @Test
    void eachShardIsListedInOneCondition() {
        ProbeClient client = started(with(ONE_OF_EACH));
        for (ShardCondition condition : ShardCondition.values()) {
            assertThat(names(client, "shard_condition=" + condition.label())).containsExactly(condition.label());
        }
        assertThat(names(client, "shard_status=unavailable")).containsExactlyInAnyOrder("recovering", "unavailable");
        assertThat(names(client, "shard_status=healthy&shard_condition=degraded"))
                .isEmpty();
        assertThat(client.statusCode("/health?shard_condition=broken")).isEqualTo(400);
    }

    @Test
    void eachShardIsCountedInOneCondition() {
        assertThat(counts(with(ONE_OF_EACH))).isEqualTo("""
                {"shards":{"named":true,"total":5,"conditions":{"unavailable":1,"recovering":1,"degraded":1,\
                "leaderless":1,"healthy":1},"only_recovering":false}}""");
    }

    @Test
    void aNodeWithoutAProviderHasNoCounts() {
        assertThat(counts(HealthMonitor.builder())).isEqualTo("{}");
        assertThat(counts(with())).contains("\"total\":0");
    }

    @Test
    void anyOtherFaultEndsOnlyRecovering() {
        String only = "\"only_recovering\":true";
        assertThat(counts(with(RECOVERING))).contains(only);
        assertThat(counts(with(RECOVERING, NamedShard.of("a")))).contains(only);
        assertThat(counts(with(RECOVERING, NamedShard.of("a").status(ShardStatus.DEGRADED))))
                .doesNotContain(only);
        assertThat(counts(
                        with(RECOVERING).check("disk", CheckOptions.readiness(), () -> HealthResult.unhealthy("full"))))
                .doesNotContain(only);
    }

    private static HealthMonitorBuilder with(NamedShard... shards) {
        return HealthMonitor.builder().shards(ShardProvider.named(() -> List.of(shards)));
    }

    private static ProbeClient started(HealthMonitorBuilder builder) {
        ProbeClient client = new ProbeClient(builder);
        client.monitor.runDueChecks();
        return client;
    }

    private static String counts(HealthMonitorBuilder builder) {
        return new String(
                JsonWriter.object(json ->
                        ShardCountsJson.write(json, started(builder).monitor.report())),
                UTF_8);
    }

    private static List<String> names(ProbeClient client, String query) {
        Response answer = client.send(FakeRequest.get("/health?" + query));
        client.lane.runAll();
        return Pattern.compile("\"name\":\"([a-z]+)\"")
                .matcher(ProbeClient.responseText(answer))
                .results()
                .map(name -> name.group(1))
                .toList();
    }
}
