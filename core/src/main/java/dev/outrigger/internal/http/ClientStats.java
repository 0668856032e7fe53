package dev.outrigger.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The statistics of one client, which is identified by its address, user agent and principal. One thread writes, any thread reads.
 */
public final class ClientStats {

    /** By the index of the route; created at the first request. */
    private final AtomicReferenceArray<@Nullable RequestStats> byRoute;

    private final String address;
    private final byte[] userAgent;
    private final @Nullable String principal;
    final int hash;

    /** Only the thread of the table uses this and the field below. */
    boolean evicted;

    long lastSeenMillis;

    ClientStats(String address, byte[] userAgent, @Nullable String principal, int hash, int routes) {
        this.address = address;
        this.userAgent = userAgent;
        this.principal = principal;
        this.hash = hash;
        this.byRoute = new AtomicReferenceArray<>(routes);
    }

    /** Computed by the reader, so that the event loop needs no hash function. */
    String id() {
        return UUID.nameUUIDFromBytes(
                        (address + "\n" + new String(userAgent, ISO_8859_1) + "\n" + principal).getBytes(UTF_8))
                .toString();
    }

    boolean matches(String otherAddress, byte[] bytes, int from, int to, @Nullable String otherPrincipal) {
        return Arrays.equals(userAgent, 0, userAgent.length, bytes, from, to)
                && address.equals(otherAddress)
                && (principal == null ? otherPrincipal == null : principal.equals(otherPrincipal));
    }

    /**
     * Counts a finished request. Only the thread of the table calls this.
     *
     * @param route the index of its route in the list that was passed to the table
     * @param error whether the status was 4xx or 5xx, or the response is incomplete
     * @param bytes the size of the response
     * @param nowMillis the current time, in milliseconds since the epoch
     */
    public void record(int route, boolean error, long bytes, long durationNanos, long nowMillis) {
        RequestStats stats = byRoute.getPlain(route);
        if (stats == null) {
            stats = new RequestStats(nowMillis);
            stats.record(error, bytes, durationNanos, nowMillis);
            byRoute.set(route, stats);
        } else {
            stats.record(error, bytes, durationNanos, nowMillis);
        }
        lastSeenMillis = nowMillis;
    }

    /** Returns the current statistics; empty if no request has finished yet. */
    Optional<ClientReport> report(List<String> routes) {
        List<RequestStats> parts = new ArrayList<>();
        List<ClientReport.RouteSummary> named = new ArrayList<>();
        for (int i = 0; i < routes.size(); i++) {
            RequestStats stats = byRoute.get(i);
            if (stats != null) {
                parts.add(stats);
                named.add(new ClientReport.RouteSummary(routes.get(i), stats.snapshot()));
            }
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClientReport(
                        id(),
                        address,
                        Optional.of(new String(userAgent, ISO_8859_1)).filter(name -> !name.isEmpty()),
                        Optional.ofNullable(principal),
                        RequestStats.summarize(parts),
                        List.copyOf(named)));
    }

    /**
     * The statistics of the requests of one client to one route. One thread writes without locks. Any thread can read; it sees
     * complete values that may be slightly out of date.
     */
    private static final class RequestStats {

        private static final int REQUESTS = 0;
        private static final int ERRORS = 1;
        private static final int BYTES = 2;
        private static final int FIRST_SEEN = 3;
        private static final int LAST_SEEN = 4;
        private static final int MAX = 5;
        private static final int FIRST_BUCKET = 6;

        private final AtomicLongArray numbers = new AtomicLongArray(FIRST_BUCKET + LatencyBuckets.BUCKETS);

        RequestStats(long nowMillis) {
            numbers.set(FIRST_SEEN, nowMillis);
        }

        void record(boolean error, long bytes, long durationNanos, long nowMillis) {
            add(REQUESTS, 1);
            add(ERRORS, error ? 1 : 0);
            add(BYTES, bytes);
            add(FIRST_BUCKET + LatencyBuckets.indexOf(durationNanos), 1);
            numbers.lazySet(LAST_SEEN, nowMillis);
            if (durationNanos > numbers.getPlain(MAX)) {
                numbers.lazySet(MAX, durationNanos);
            }
        }

        /** Not atomic: only one thread writes. */
        private void add(int number, long difference) {
            numbers.lazySet(number, numbers.getPlain(number) + difference);
        }

        RequestSummary snapshot() {
            return summarize(List.of(this));
        }

        /** Returns the combined statistics of at least one element. */
        static RequestSummary summarize(List<RequestStats> parts) {
            long[] sums = new long[FIRST_BUCKET + LatencyBuckets.BUCKETS];
            sums[FIRST_SEEN] = Long.MAX_VALUE;
            for (RequestStats part : parts) {
                for (int i = 0; i < sums.length; i++) {
                    sums[i] = merged(i, sums[i], part.numbers.getAcquire(i));
                }
            }
            long[] buckets = new long[LatencyBuckets.BUCKETS];
            System.arraycopy(sums, FIRST_BUCKET, buckets, 0, buckets.length);
            return new RequestSummary(
                    sums[REQUESTS],
                    sums[ERRORS],
                    sums[BYTES],
                    Instant.ofEpochMilli(sums[FIRST_SEEN]),
                    Instant.ofEpochMilli(sums[LAST_SEEN]),
                    Math.min(LatencyBuckets.quantile(buckets, 0.5), sums[MAX]),
                    Math.min(LatencyBuckets.quantile(buckets, 0.99), sums[MAX]),
                    sums[MAX]);
        }

        private static long merged(int number, long one, long other) {
            return switch (number) {
                case FIRST_SEEN -> Math.min(one, other);
                case LAST_SEEN, MAX -> Math.max(one, other);
                default -> one + other;
            };
        }
    }
}
