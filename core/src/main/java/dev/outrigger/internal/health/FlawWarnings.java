package dev.outrigger.internal.health;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Turns the flaws in the host's latest reports into warnings, and logs each flaw when it appears. Safe for use by any thread. */
public final class FlawWarnings {

    /** A flaw that comes back within this time is not logged again, since one may come and go with each handover of a shard. */
    static final Duration QUIET_TIME = Duration.ofMinutes(10);

    private static final Log LOG = Log.of("outrigger.health");

    private final PauseAwareClock clock;
    private final StartGrace startGrace;

    /** Guarded by this. */
    private final Set<ReportFlaw> current = new TreeSet<>();

    /** The elapsed time at which each flaw was last seen. Guarded by this. */
    private final Map<ReportFlaw, Long> seenAt = new TreeMap<>();

    private volatile List<String> warnings = List.of();

    /** @param startGrace delays the warnings about flaws that are normal during the start */
    FlawWarnings(PauseAwareClock clock, StartGrace startGrace) {
        this.clock = clock;
        this.startGrace = startGrace;
    }

    /** Replaces the flaws of a source by those of its latest report. */
    public synchronized void update(ReportFlaw.Source source, ReportFlaws found) {
        if (current.isEmpty() && found.items().isEmpty()) {
            return;
        }
        long now = clock.elapsedNanos();
        found.items().forEach((flaw, item) -> {
            if (startGrace.isRunning() && isNormalAtStart(flaw)) {
                return;
            }
            Long last = seenAt.put(flaw, now);
            if (last == null || (!current.contains(flaw) && now - last > QUIET_TIME.toNanos())) {
                LogEntry entry = LogEntry.warn(LOG);
                found.causeOf(flaw).ifPresent(entry::causeWithStack);
                entry.log("The host's report has a flaw (" + flaw.warning() + "), first at " + item
                        + ". If this lasts, report it to the developers of the host.");
            }
        });
        current.removeIf(flaw -> flaw.source() == source);
        current.addAll(found.items().keySet());
        warnings = current.stream().map(ReportFlaw::warning).toList();
    }

    /** Tells whether a provider has the flaw until its engine has started. The others are mistakes in its code. */
    private static boolean isNormalAtStart(ReportFlaw flaw) {
        return flaw == ReportFlaw.TOTAL_UNKNOWN
                || flaw == ReportFlaw.STATED_TOTAL_UNKNOWN
                || flaw == ReportFlaw.STATED_TOTAL_TOO_LOW
                || flaw == ReportFlaw.LISTENER_REFUSED
                || flaw == ReportFlaw.REPLICA_LOST;
    }

    /** One volatile read. */
    List<String> warnings() {
        return warnings;
    }
}
