package dev.outrigger.internal.health;

import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A check for one common fault of a JVM. It uses the platform's management beans without their server, from its first call on. Creating it
 * costs nothing. Safe for use by any thread.
 */
public abstract sealed class JvmFaultCheck implements HealthCheck permits DeadlockCheck, HeapCheck, DescriptorCheck {

    /** Calls are never exactly on time. One that comes this much too early counts, or the next would be a whole interval late. */
    private static final long TOLERANCE_NANOS = 500_000_000;

    private volatile boolean supported = true;
    private volatile double reading = Double.NaN;

    JvmFaultCheck() {}

    /** Returns an unhealthy result if the JVM has the fault. If it cannot tell, the result is healthy and says so. */
    @Override
    public final synchronized HealthResult check() {
        if (supported) {
            try {
                return examine();
            } catch (UnsupportedOperationException | SecurityException e) {
                supported = false;
                reading = Double.NaN;
            }
        }
        return new HealthResult(
                HealthStatus.HEALTHY,
                Optional.of("This JVM cannot tell, or its security manager forbids it, so the check always passes."),
                Map.of(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns false once a call has found that this JVM cannot tell. Never waits. */
    public final boolean isSupported() {
        return supported;
    }

    /** Returns the last value for the gauge, if there is one yet. Never waits. */
    public final OptionalDouble reading() {
        double value = reading;
        return Double.isNaN(value) ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    /** Returns the time from the last call to the next useful one. Other intervals change only the cost and the delay. Never waits. */
    public abstract Duration interval();

    /**
     * Looks for the fault. Called with the lock of this check.
     *
     * @throws UnsupportedOperationException if this JVM cannot tell
     */
    abstract HealthResult examine();

    final void setReading(double value) {
        reading = value;
    }

    static boolean hasPassed(Duration time, long sinceNanos, long nowNanos) {
        return nowNanos - sinceNanos >= time.toNanos() - TOLERANCE_NANOS;
    }

    /** Makes sure that the JVM has the JDK's extensions of the management beans, which an image of jlink may lack. */
    static void requireJdkManagement() {
        if (ModuleLayer.boot().findModule("jdk.management").isEmpty()) {
            throw new UnsupportedOperationException("jdk.management");
        }
    }
}
