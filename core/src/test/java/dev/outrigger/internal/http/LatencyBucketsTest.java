package dev.outrigger.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LatencyBucketsTest {

    @Test
    void everyDurationFallsIntoTheBucketThatCoversIt() {
        for (long nanos = 0; nanos < 137_000_000_000L; nanos = nanos * 11 / 10 + 1) {
            int index = LatencyBuckets.indexOf(nanos);
            assertThat(nanos).isBetween(LatencyBuckets.lowerBound(index), LatencyBuckets.lowerBound(index + 1) - 1);
        }
    }

    @Test
    void durationsOutOfRangeFallIntoTheFirstOrLastBucket() {
        assertThat(LatencyBuckets.indexOf(-1)).isZero();
        assertThat(LatencyBuckets.indexOf(Long.MAX_VALUE)).isEqualTo(LatencyBuckets.BUCKETS - 1);
    }

    @Test
    void aQuantileIsEstimatedWithinTenPercent() {
        long[] counts = new long[LatencyBuckets.BUCKETS];
        for (int micros = 1; micros <= 1000; micros++) {
            counts[LatencyBuckets.indexOf(micros * 1_000L)]++;
        }
        assertThat(LatencyBuckets.quantile(counts, 0.5)).isBetween(450_000L, 550_000L);
        assertThat(LatencyBuckets.quantile(counts, 0.99)).isBetween(900_000L, 1_050_000L);
    }
}
