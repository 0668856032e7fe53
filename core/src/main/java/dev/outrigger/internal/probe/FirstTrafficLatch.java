package dev.outrigger.internal.probe;

import dev.outrigger.internal.health.HealthReport;
import java.util.function.Consumer;

/** Remembers whether a report has ever told load balancers to send traffic to this node. Safe for use by any thread. */
final class FirstTrafficLatch implements Consumer<HealthReport> {

    private volatile boolean set;

    @Override
    public void accept(HealthReport report) {
        if (!set && (report.takesTraffic() || report.isReady())) {
            set = true;
        }
    }

    boolean isSet() {
        return set;
    }
}
