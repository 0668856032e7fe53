package dev.outrigger.health;

/**
 * Checks one component of the host.
 *
 * <p>Called on a sidecar thread, never on an event loop, and never by two threads at once. A call that exceeds its
 * {@linkplain CheckOptions#timeout() timeout} counts as failed and keeps running. It is interrupted only if its
 * {@linkplain CheckOptions#interruptAtTimeout() options} say so, since an interrupt closes any {@code FileChannel} that
 * the call uses.
 */
@FunctionalInterface
public interface HealthCheck {

    /**
     * Checks the component now.
     *
     * @throws Exception if the component could not be checked, which counts as a failure and is logged once
     *     with its stack trace; the message is shown to authenticated and local clients only
     */
    HealthResult check() throws Exception;
}
