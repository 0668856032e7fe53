package dev.outrigger.backup.internal.node;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * The check {@code backup-state}: writes a small file into the state directory, without which no backup or restore can start, and names
 * the plans of restores that cannot be read. Not critical, since the node serves its data all the same. Called by one thread at a time.
 */
public final class StateDirectoryCheck implements HealthCheck {

    public static final String NAME = "backup-state";

    public static final CheckOptions OPTIONS = CheckOptions.readiness().nonCritical();

    private static final int PROBE_BYTES = 4096;

    private final Path directory;
    private final Supplier<List<String>> unreadablePlans;
    private final Runnable writable;

    /**
     * @param unreadablePlans returns where the unreadable plans are stored
     * @param writable called each time that the directory can be written
     */
    public StateDirectoryCheck(Path directory, Supplier<List<String>> unreadablePlans, Runnable writable) {
        this.unreadablePlans = unreadablePlans;
        this.writable = writable;
        this.directory = directory.toAbsolutePath();
    }

    @Override
    public HealthResult check() {
        if (!Files.isDirectory(directory)) {
            return HealthResult.unhealthy(
                            "No backup or restore can start, since the state directory " + directory + " is gone.")
                    .withAction(
                            "Check that its volume is mounted, and find out what has removed it. Then restart the node, which creates it.");
        }
        Path probe = directory.resolve(".probe");
        try {
            try {
                Files.write(probe, new byte[PROBE_BYTES]);
            } finally {
                Files.deleteIfExists(probe);
            }
            writable.run();
            return checkPlans();
        } catch (IOException e) {
            IoCause cause = IoCause.of(e);
            return HealthResult.unhealthy("No backup or restore can start, since the state directory " + directory
                            + " cannot be written: " + cause.clause() + ".")
                    .withAction(
                            cause == IoCause.UNKNOWN
                                    ? "Check the disk, its free space and its permissions."
                                    : cause.remedy());
        }
    }

    private HealthResult checkPlans() {
        List<String> plans = unreadablePlans.get();
        if (plans.isEmpty()) {
            return HealthResult.healthy();
        }
        String others = plans.size() > 1 ? ", and " + (plans.size() - 1) + " more" : "";
        return HealthResult.unhealthy("A restore cannot continue, so tables may be missing. Its plan cannot be read: "
                        + plans.get(0) + others + ".")
                .withAction("Check whether a table is missing, and request the restore again. Then delete that plan.");
    }
}
