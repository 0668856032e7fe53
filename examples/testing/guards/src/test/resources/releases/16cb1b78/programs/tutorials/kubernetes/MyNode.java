import static dev.outrigger.health.CheckOptions.readiness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.*;
import dev.outrigger.metrics.PrometheusSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;

public class MyNode {

    public static void main(String[] args) throws Exception {
        String name = System.getenv().getOrDefault("POD_NAME", "node-1");
        Settings settings = Settings.fromEnvironment(System.getenv());
        Path data = Files.createDirectories(Path.of("disk/data"));
        Notes notes = new Notes(data);
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new JvmMemoryMetrics().bindTo(meters);

        DirectoryTables tables = DirectoryTables.oneTable(data, table -> notes.close(), table -> notes.open())
                .checkpoint((table, directory) -> notes.copyTo(directory))
                .open();
        Backups backups = Backups.builder(name, "my-node", "1.0", tables, tables, Path.of("disk/ops"))
                .settings(settings)
                .startedByHost()
                .open();

        ReadinessGate recovery = ReadinessGate.closed("recovery", "opening the database");
        OpsSidecar sidecar = OpsSidecar.builder(name)
                .listen("127.0.0.1", 8080)
                .check("disk", readiness(), () -> Files.isWritable(data) ? healthy() : unhealthy("cannot write"))
                .gate(recovery)
                .metrics(PrometheusSource.of(meters.getPrometheusRegistry()))
                .route(Route.get("/notes").handledBy(request -> Response.text(200, notes.all() + "\n")))
                .route(Route.writing(Method.POST, "/notes").handledBy(request -> {
                    notes.add(JsonBody.read(request, json -> json.string("note")));
                    return Response.empty(204);
                }))
                .whenDrained(notes::close)
                .enableDiagnostics()
                .runFile(Path.of("disk/run"))
                .install(backups)
                .settings(settings)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));

        notes.open();
        backups.start();
        recovery.open();
        Thread.currentThread().join(); // The sidecar's threads do not keep the JVM running.
    }
}
