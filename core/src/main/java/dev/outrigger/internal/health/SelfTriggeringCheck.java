package dev.outrigger.internal.health;

import dev.outrigger.health.HealthCheck;

/** A check of the library that knows when its result changes, so that the change shows before the next interval. */
public interface SelfTriggeringCheck extends HealthCheck {

    /** Replaces the listener. Any thread may call the listener, and the monitor then runs the check as soon as possible. */
    void watch(Runnable onChange);
}
