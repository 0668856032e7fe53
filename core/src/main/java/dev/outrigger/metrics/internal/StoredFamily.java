package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.MetricFamily;

/** A family whose samples are in memory already. Writing it runs no code of the host, so it is not recorded first. */
public interface StoredFamily extends MetricFamily {}
