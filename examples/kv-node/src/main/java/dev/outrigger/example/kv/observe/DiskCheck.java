package dev.outrigger.example.kv.observe;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.kv.store.DataDirectory;
import dev.outrigger.example.kv.store.DiskSpace;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;

/** Checks that the data directory exists, is writable and has free space. Writes a small file and forces it to the disk. */
public final class DiskCheck implements HealthCheck {

    /** A readiness check with a long timeout: on a busy disk the sync takes long, which alone must not make the node unready. */
    public static final CheckOptions OPTIONS =
            CheckOptions.readiness().interval(Duration.ofSeconds(2)).timeout(Duration.ofSeconds(3));

    static final String ACTION = "Free space on the disk of the data directory, or enlarge it.";

    private static final long MIN_USABLE_BYTES = 64L << 20;

    private final DataDirectory directory;
    private final String actionIfGone;

    /**
     * @param actionIfGone what to do if the directory does not exist any more. The node still serves what it has in memory and in open files
     */
    public DiskCheck(DataDirectory directory, String actionIfGone) {
        this.directory = requireNonNull(directory, "directory");
        this.actionIfGone = requireNonNull(actionIfGone, "actionIfGone");
    }

    @Override
    public HealthResult check() throws IOException {
        if (Files.notExists(directory.path())) {
            return HealthResult.unhealthy("The data directory is gone, and all tables with it.")
                    .withAction(actionIfGone)
                    .withDetail("path", directory.path().toString());
        }
        DiskSpace space = directory.space();
        return evaluate(space)
                .withDetail("path", directory.path().toString())
                .withDetail("usable_bytes", space.usableBytes())
                .withDetail("total_bytes", space.totalBytes());
    }

    private HealthResult evaluate(DiskSpace space) {
        try {
            directory.probeWrite();
        } catch (IOException e) {
            if (!isNearlyFull(space)) {
                return HealthResult.unhealthy("The data directory cannot be written: " + DataDirectory.explain(e));
            }
            return HealthResult.unhealthy("The data directory cannot be written, because its disk is full.")
                    .withAction(ACTION);
        }
        return isNearlyFull(space)
                ? HealthResult.unhealthy("The disk is nearly full.").withAction(ACTION)
                : HealthResult.healthy();
    }

    static boolean isNearlyFull(DiskSpace space) {
        return space.usableBytes() < MIN_USABLE_BYTES;
    }
}
