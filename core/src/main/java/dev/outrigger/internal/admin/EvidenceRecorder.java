package dev.outrigger.internal.admin;

import dev.outrigger.http.Route;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/** Stores the evidence of a hang for the next process. */
public final class EvidenceRecorder implements AutoCloseable {

    /** @param directory that of the run file, whose lock the sidecar holds until this is closed */
    public EvidenceRecorder(
            Path directory, String nodeId, HealthMonitor monitor, Supplier<HealthReport> latest, InstantSource clock) {}

    /** Called when the sidecar and its start hooks have started. */
    public void start() {}

    /** Returns the routes that show the evidence. */
    public List<Route> routes() {
        return List.of();
    }

    @Override
    public void close() {}
}
