package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.host.RestoreObstacle;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports tables that a restore could not replace, long before one is needed. The result is degraded at worst, since the node serves them
 * all the same. Safe for use by many threads.
 */
final class RestoreObstacleCheck implements HealthCheck {

    private static final Log LOG = Log.of("outrigger.backup");

    /** The search runs for at most about one hundredth of the time, however many tables there are. */
    private static final int SHARE_OF_TIME = 100;

    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    private final List<TableLayout> layouts;

    // Guarded by this.
    private HealthResult last = HealthResult.healthy();
    private long dueNanos = System.nanoTime();

    RestoreObstacleCheck(List<TableLayout> layouts) {
        this.layouts = layouts;
    }

    @Override
    public synchronized HealthResult check() {
        long begin = System.nanoTime();
        if (begin - dueNanos >= 0) {
            HealthResult found = search();
            dueNanos = begin + Math.min(MAX_AGE.toNanos(), (System.nanoTime() - begin) * SHARE_OF_TIME);
            if (!found.equals(last) && found.message().isPresent()) {
                LOG.warn("{} {}", found.message().get(), found.action().orElseThrow());
            }
            last = found;
        }
        return last;
    }

    private HealthResult search() {
        List<RestoreObstacle> obstacles = new ArrayList<>();
        try {
            for (TableLayout layout : layouts) {
                obstacles.addAll(layout.obstacles());
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("The tables cannot be examined; a backup reports that", e);
            return last;
        }
        if (obstacles.isEmpty()) {
            return HealthResult.healthy();
        }
        RestoreObstacle first = obstacles.get(0);
        String others = obstacles.size() > 1 ? obstacles.size() + " tables in all cannot be replaced" : "";
        return HealthResult.degraded(Sentences.join("A restore would fail", first.cause(), others))
                .withAction(Sentences.join(first.remedy()));
    }
}
