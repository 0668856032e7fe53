/**
 * The sidecar and its settings. Start with {@link dev.outrigger.netty.OpsSidecar#builder}.
 *
 * <p>Most hosts need only a few more types: {@link dev.outrigger.health.HealthCheck} and
 * {@link dev.outrigger.health.ReadinessGate} for the probes, {@link dev.outrigger.metrics.PrometheusSource} for
 * metrics, and {@link dev.outrigger.http.auth.BearerAuth} for tokens. {@link dev.outrigger.netty.Tls} adds TLS, and a
 * {@link dev.outrigger.netty.Listener} adds a further address.
 *
 * <p>All that lies below a package {@code internal} is no API, and changes without notice.
 */
@NullMarked
package dev.outrigger.netty;

import org.jspecify.annotations.NullMarked;
