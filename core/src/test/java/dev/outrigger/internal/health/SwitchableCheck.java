package dev.outrigger.internal.health;

import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;

/** A check whose result a test sets. */
public final class SwitchableCheck implements HealthCheck {

    private volatile HealthCheck delegate = HealthResult::healthy;
    private int calls;

    @Override
    public HealthResult check() throws Exception {
        calls++;
        return delegate.check();
    }

    public int calls() {
        return calls;
    }

    public void setResult(HealthResult result) {
        delegate = () -> result;
    }

    public void setCheck(HealthCheck check) {
        delegate = check;
    }
}
