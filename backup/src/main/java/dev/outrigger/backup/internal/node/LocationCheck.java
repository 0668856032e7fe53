package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.context.BackgroundCall;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.text.Sentences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The check {@code backup-locations}: tells whether a backup could be written now, before the first one needs it. Not critical, since the node serves
 * its data all the same. Each call starts the {@linkplain LocationAccessMonitor tests} that are due. Safe for use by many threads.
 */
public final class LocationCheck implements HealthCheck {

    public static final String NAME = "backup-locations";

    public static final CheckOptions OPTIONS = CheckOptions.readiness().nonCritical();

    /** How long a call waits for the tests: enough for a directory, and well below the check's timeout. The next call reports slower tests. */
    private static final Duration PATIENCE = Duration.ofMillis(100);

    private final List<LocationAccessMonitor> accessChecks;
    private final BooleanSupplier started;

    /**
     * Starts nothing.
     *
     * @param onlyRead tells where the node writes no backups
     * @param started tells whether the host has prepared its disks and credentials
     */
    public LocationCheck(
            Collection<Location> locations,
            Predicate<Location> onlyRead,
            JobServices services,
            WrittenLocations history,
            BooleanSupplier started) {
        this.accessChecks = locations.stream()
                .distinct()
                .map(location -> new LocationAccessMonitor(location, onlyRead.test(location), services, history))
                .toList();
        this.started = started;
    }

    @Override
    public HealthResult check() {
        if (started.getAsBoolean()) {
            accessChecks.forEach(LocationAccessMonitor::startIfDue);
        }
        BackgroundCall.join(calls(), PATIENCE);
        List<String> failures = new ArrayList<>();
        Set<String> actions = new LinkedHashSet<>();
        List<String> notes = new ArrayList<>();
        for (LocationAccessMonitor access : accessChecks) {
            Optional<LocationAccessMonitor.Finding> finding = access.finding();
            if (finding.isEmpty()) {
                notes.add(access.location() + " is not tried yet.");
                continue;
            }
            finding.get().warnings().forEach(warning -> notes.add(access.location() + ": " + warning));
            finding.get().failure().ifPresent(failure -> {
                String verb = access.isOnlyRead() ? "read" : "written";
                failures.add(Sentences.join("No backup can be " + verb + " at " + access.location(), failure.cause()));
                actions.add(
                        failure.remedy().isEmpty() ? "Check the store or the disk of the location." : failure.remedy());
            });
        }
        HealthResult result = failures.isEmpty()
                ? HealthResult.healthy()
                : HealthResult.unhealthy(String.join(" ", failures)).withAction(String.join(" ", actions));
        return notes.isEmpty() ? result : result.withDetail("notes", String.join(" ", notes));
    }

    /** Called when a request has failed because of a location. The next call of the check tries them again. Does not block. */
    public void requestFailed() {
        accessChecks.forEach(LocationAccessMonitor::requestFailed);
    }

    /**
     * Ends the tests. A test that is about to end may remove its files first.
     *
     * @param closeStores ends requests that hang
     */
    public void close(Runnable closeStores) {
        calls().forEach(BackgroundCall::close);
        BackgroundCall.join(calls(), PATIENCE);
        calls().forEach(BackgroundCall::cancel);
        BackgroundCall.joinClosed(calls(), closeStores);
    }

    private List<? extends BackgroundCall<?>> calls() {
        return accessChecks.stream().map(LocationAccessMonitor::call).toList();
    }
}
