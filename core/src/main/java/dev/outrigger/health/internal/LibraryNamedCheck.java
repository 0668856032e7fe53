package dev.outrigger.health.internal;

import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;

/** Marks a check whose name the library has chosen, so that it gives way to a check of the host with that name. */
public record LibraryNamedCheck(HealthCheck delegate) implements HealthCheck {

    @Override
    public HealthResult check() throws Exception {
        return delegate.check();
    }
}
