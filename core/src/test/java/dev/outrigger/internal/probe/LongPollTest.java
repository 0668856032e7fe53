package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.SwitchableCheck;
import dev.outrigger.ops.FakeRequest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LongPollTest {

    private final SwitchableCheck disk = new SwitchableCheck();
    private final ProbeClient client =
            new ProbeClient(HealthMonitor.builder().check("disk", CheckOptions.readiness(), disk));

    @Test
    void theETagIdentifiesTheVerdictNotTheBytes() {
        client.monitor.runDueChecks();
        String tag = etag("/ready");
        assertThat(tag).matches("W/\"ready-\\d+\"");

        client.monitor.advanceAndRun(Duration.ofSeconds(3));
        assertThat(etag("/ready")).isEqualTo(tag);

        disk.setResult(HealthResult.unhealthy("full"));
        client.monitor.advanceAndRun(Duration.ofSeconds(3));
        assertThat(etag("/ready")).isNotEqualTo(tag);
    }

    @Test
    void eachProbeHasItsOwnETag() {
        client.monitor.runDueChecks();

        assertThat(etag("/health")).startsWith("W/\"health-");
        assertThat(etag("/health/quick")).startsWith("W/\"quick-");
        assertThat(etag("/startup")).startsWith("W/\"startup-");
    }

    @Test
    void anETagWithoutAWaitIsIgnored() {
        client.monitor.runDueChecks();

        Response response = client.send(FakeRequest.get("/ready").header("If-None-Match", etag("/ready")));

        assertThat(response).isInstanceOf(CompleteResponse.class);
    }

    @Test
    void aWaitWithoutTheCurrentETagIsAnsweredAtOnce() {
        client.monitor.runDueChecks();

        assertThat(client.send(FakeRequest.get("/ready").header("Prefer", "wait=10")))
                .isInstanceOf(CompleteResponse.class);
        assertThat(client.send(waiting("/ready", "W/\"ready-1\"", 10))).isInstanceOf(CompleteResponse.class);
    }

    @Test
    void aLongListOfPreferencesIsNotSearched() {
        client.monitor.runDueChecks();
        FakeRequest request = waiting("/ready", etag("/ready"), 10).header("Prefer", "x,".repeat(8_000));

        assertThat(client.send(request)).isInstanceOf(CompleteResponse.class);
    }

    @Test
    void theResponseWaitsForAnotherVerdict() {
        client.monitor.runDueChecks();
        Response pending = client.send(waiting("/ready", etag("/ready"), 30));

        client.monitor.advanceAndRun(Duration.ofSeconds(4));
        assertThat(ProbeClient.responseText(pending)).isEqualTo("not yet");

        disk.setResult(HealthResult.unhealthy("full"));
        client.monitor.advanceAndRun(Duration.ofSeconds(2));
        assertThat(ProbeClient.responseText(pending)).startsWith("503 {\"ok\":false");
    }

    @Test
    void drainingEndsTheWaitAtOnce() {
        client.monitor.runDueChecks();
        Response pending = client.send(waiting("/health/quick", etag("/health/quick"), 30));

        client.monitor.healthMonitor.drain();

        assertThat(ProbeClient.responseText(pending)).isEqualTo("503 UNAVAILABLE");
    }

    @Test
    void drainingEndsTheWaitEvenIfTheVerdictStaysTheSame() {
        client.monitor.runDueChecks();
        Response startup = client.send(waiting("/startup", etag("/startup"), 30));
        Response health = client.send(waiting("/health?shards=false", etag("/health"), 30));

        client.monitor.healthMonitor.drain();

        assertThat(ProbeClient.responseText(startup)).startsWith("200 {\"ok\":true");
        assertThat(ProbeClient.responseText(health)).startsWith("200 {\"ok\":true");
    }

    @Test
    void aReaderWhoHasSeenTheDrainWaitsForASecondAtMost() {
        client.monitor.runDueChecks();
        client.monitor.healthMonitor.drain();
        Response pending = client.send(waiting("/ready", etag("/ready"), 30));

        client.advance(Duration.ofMillis(900));
        assertThat(ProbeClient.responseText(pending)).isEqualTo("not yet");
        client.advance(Duration.ofMillis(100));
        assertThat(ProbeClient.responseText(pending)).isEqualTo("304 ");
    }

    @Test
    void afterTheWaitTheStatusIs304WithTheETag() {
        client.monitor.runDueChecks();
        String tag = etag("/ready");
        Response pending = client.send(waiting("/ready", tag, 3));

        client.advance(Duration.ofSeconds(3));

        assertThat(ProbeClient.responseText(pending)).isEqualTo("304 ");
        Response response =
                ((AsyncResponse) pending).stage().toCompletableFuture().join();
        assertThat(ProbeClient.header(response, "ETag")).contains(tag);
    }

    @Test
    void aDisconnectedReaderIsRemoved() {
        client.monitor.runDueChecks();
        AsyncResponse pending = (AsyncResponse) client.send(waiting("/ready", etag("/ready"), 30));

        pending.onDisconnect().run();
        client.monitor.healthMonitor.drain();

        assertThat(ProbeClient.responseText(pending)).isEqualTo("not yet");
    }

    @Test
    void optionsIsAnsweredAtOnce() {
        client.monitor.runDueChecks();

        Response response = client.send(waiting("/ready", etag("/ready"), 30).withMethod(Method.OPTIONS));

        assertThat(response).isInstanceOf(CompleteResponse.class);
    }

    @Test
    void noTimerOutlivesItsReader() {
        client.monitor.runDueChecks();
        AsyncResponse left = (AsyncResponse) client.send(waiting("/ready", etag("/ready"), 60));
        client.send(waiting("/ready", etag("/ready"), 60));
        client.send(waiting("/startup", etag("/startup"), 60));
        assertThat(client.loop.timers()).isEqualTo(3);

        left.onDisconnect().run();
        assertThat(client.loop.timers()).isEqualTo(2);

        client.monitor.healthMonitor.drain();
        assertThat(client.loop.timers()).isZero();
    }

    @Test
    void theWaitIsLimitedToAMinute() {
        client.monitor.runDueChecks();
        Response pending = client.send(waiting("/ready", etag("/ready"), 3_600));

        for (int second = 0; second < 60; second++) {
            client.monitor.runDueChecks();
            client.advance(Duration.ofSeconds(1));
        }

        assertThat(ProbeClient.responseText(pending)).isEqualTo("304 ");
    }

    private String etag(String path) {
        return ProbeClient.header(client.send(FakeRequest.get(path)), "ETag").orElseThrow();
    }

    private static FakeRequest waiting(String path, String tag, int seconds) {
        return FakeRequest.get(path)
                .header("If-None-Match", "\"other\", " + tag)
                .header("Prefer", "respond-async, wait=" + seconds);
    }
}
