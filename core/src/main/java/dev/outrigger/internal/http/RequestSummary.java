package dev.outrigger.internal.http;

import java.time.Instant;

/**
 * The statistics of a group of requests. Immutable.
 *
 * @param errors the number of requests with the status 4xx or 5xx or an incomplete response
 * @param bytesSent the size of all responses, heads included
 * @param firstSeen the end of the first request, exact to about a quarter of a second
 * @param lastSeen the end of the last request, exact to about a quarter of a second
 * @param p50Nanos the median duration, estimated
 * @param p99Nanos the 99th percentile of the duration, estimated
 */
public record RequestSummary(
        long requests,
        long errors,
        long bytesSent,
        Instant firstSeen,
        Instant lastSeen,
        long p50Nanos,
        long p99Nanos,
        long maxNanos) {}
