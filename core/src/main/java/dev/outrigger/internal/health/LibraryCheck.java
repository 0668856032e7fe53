package dev.outrigger.internal.health;

import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;

/** Marks a check of the library. It runs while the calls of the host are paused, and no pause excuses its failure. */
public record LibraryCheck(HealthCheck delegate) implements HealthCheck {

    @Override
    public HealthResult check() throws Exception {
        return delegate.check();
    }
}
