package dev.outrigger.health;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.Volume;
import dev.outrigger.internal.health.VolumeSpace;
import dev.outrigger.internal.text.Bounds;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A check that fails while the volume of a path has too little free space. Immutable: each setter returns a copy.
 *
 * <pre>{@code
 * .check("disk", readiness(), DiskCheck.of(data).minFreeBytes(1L << 30))
 * }</pre>
 *
 * <p>The {@link CheckOptions} decide what a failure means. Unlike the built-in check {@code outrigger-disk}, this one also measures network
 * file systems. Neither tests that a file can be written.
 */
public final class DiskCheck implements HealthCheck {

    private final Volume volume;

    /** Zero if it is not set, as is the next field. */
    private final long minFreeBytes;

    private final double minFreeRatio;

    private DiskCheck(Volume volume, long minFreeBytes, double minFreeRatio) {
        this.volume = volume;
        this.minFreeBytes = minFreeBytes;
        this.minFreeRatio = minFreeRatio;
    }

    /**
     * Returns a check that fails while under 5% and under 5 GiB are free. Any limit that you set replaces this rule. If you set both, the
     * volume must meet both.
     *
     * @param path a file or directory. While it does not exist, the nearest directory above it counts
     */
    public static DiskCheck of(Path path) {
        return new DiskCheck(new Volume(requireNonNull(path, "path")), 0, 0);
    }

    /**
     * Sets how much space the process must still be able to use.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    public DiskCheck minFreeBytes(long bytes) {
        Bounds.requireAtLeast(1, "minFreeBytes", bytes);
        return new DiskCheck(volume, bytes, minFreeRatio);
    }

    /**
     * Sets which share of the volume the process must still be able to use, such as 0.1.
     *
     * @throws IllegalArgumentException if the ratio is not between 0 and 1
     */
    public DiskCheck minFreeRatio(double ratio) {
        if (!(ratio > 0 && ratio < 1)) {
            throw new IllegalArgumentException("minFreeRatio: " + ratio + " (expected: > 0 and < 1, such as 0.1)");
        }
        return new DiskCheck(volume, minFreeBytes, ratio);
    }

    /** Reads the space, and waits as long as the volume does not answer. The details of a failure have the path and the numbers. */
    @Override
    public HealthResult check() throws IOException {
        VolumeSpace space = volume.space();
        boolean hasLimit = minFreeBytes > 0 || minFreeRatio > 0;
        boolean isLow = hasLimit
                ? (space.freeBytes() < minFreeBytes || space.freeBytes() < space.sizeBytes() * minFreeRatio)
                : space.isLow();
        if (!isLow) {
            return HealthResult.healthy();
        }
        String path = volume.toString();
        HealthResult result = HealthResult.unhealthy(space.describe(path)).withAction(BuiltInProblem.DISK.action());
        for (var detail : space.details(path).entrySet()) {
            result = result.withDetail(detail.getKey(), detail.getValue());
        }
        return result;
    }
}
