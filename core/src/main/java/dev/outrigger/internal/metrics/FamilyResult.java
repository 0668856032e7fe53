package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricFamily;

/**
 * What a call into the host has given: a family, or the reason why one is missing. Reading it runs no code of the host.
 *
 * <p>It is a {@link MetricFamily}, so that a host can wrap a source of this library and pass its families on.
 */
public sealed interface FamilyResult extends MetricFamily permits Family, FailedFamily {}
