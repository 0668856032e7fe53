package dev.outrigger.internal.admin;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Request;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.internal.health.SwitchableCheck;
import dev.outrigger.internal.probe.ProbeClient;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.ops.FakeRequest;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.UnaryOperator;

/** Stands for one process of a node with a run file. The test makes its checks fail, and its recorder look. */
final class FailingProcess {

    final SwitchableCheck engine = new SwitchableCheck();
    final SwitchableCheck locks = new SwitchableCheck();
    final EvidenceRecorder recorder;

    /** What the probes make of the monitor's report. */
    UnaryOperator<HealthReport> probes = UnaryOperator.identity();

    /** The real one, since it is compared with the times of files. */
    InstantSource clock = InstantSource.system();

    private final ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder()
            .check("locks", CheckOptions.readiness(), locks)
            .check("engine", CheckOptions.liveness(), engine));

    FailingProcess(Path directory) {
        recorder = new EvidenceRecorder(
                directory,
                "node-1",
                monitor.healthMonitor,
                () -> probes.apply(monitor.report()),
                () -> clock.instant(),
                monitor.clock);
        run();
    }

    /** Lets the checks run until their status follows their results. Then the recorder looks. */
    void run() {
        monitor.advanceAndRun(Duration.ofMinutes(1));
        recorder.look();
    }

    FailingProcess fail(String message) {
        engine.setResult(HealthResult.unhealthy(message));
        run();
        return this;
    }

    FailingProcess recover() {
        engine.setResult(HealthResult.healthy());
        run();
        return this;
    }

    FailingProcess findDeadlock() {
        locks.setResult(HealthResult.degraded("two threads").withDetail("deadlocked_threads", List.of("a", "b")));
        run();
        return this;
    }

    FailingProcess failWithException(String message) {
        engine.setCheck(() -> {
            throw new IllegalStateException(message);
        });
        run();
        return this;
    }

    String get(Request request) throws Exception {
        return ProbeClient.responseText(recorder.routes().get(0).handler().handle(request))
                .substring("200 ".length());
    }

    String text() throws Exception {
        return get(FakeRequest.get("/admin/evidence").header("Accept", "text/plain"));
    }

    /** Returns the response for a reader who may see details, but no exceptions. */
    String forStranger(String accept) throws Exception {
        Request plain = FakeRequest.get("/admin/evidence").header("Accept", accept);
        return get((Request) Proxy.newProxyInstance(
                Request.class.getClassLoader(),
                new Class<?>[] {Request.class},
                (proxy, method, arguments) ->
                        method.getName().equals("canSeeExceptions") ? false : method.invoke(plain, arguments)));
    }

    JsonObject json() throws Exception {
        return JsonReader.object(
                get(FakeRequest.get("/admin/evidence")).getBytes(StandardCharsets.UTF_8), Integer.MAX_VALUE);
    }

    List<JsonObject> evidence() throws Exception {
        return json().objects("evidence");
    }

    /** Returns the message of the first check of each piece of evidence. */
    List<String> messages() throws Exception {
        return evidence().stream()
                .map(each -> each.objects("checks").get(0).string("message"))
                .toList();
    }
}
