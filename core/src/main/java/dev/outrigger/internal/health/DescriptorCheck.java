package dev.outrigger.internal.health;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.outrigger.health.HealthResult;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Compares the open file descriptors of the process with its limit. Its reading is their ratio. */
public final class DescriptorCheck extends JvmFaultCheck {

    public static final int DEFAULT_MAX_PERCENT = 90;
    public static final Duration INTERVAL = Duration.ofSeconds(30);

    /** The JDK counts descriptors by listing them. From this number on, a count is used for {@link #REUSE_OF_LONG_COUNT}. */
    static final int LONG_COUNT = 10_000;

    static final Duration REUSE_OF_LONG_COUNT = Duration.ofSeconds(45);

    /** The lowest limit that is common. It stands in while the real one cannot be read. */
    private static final long ASSUMED_LIMIT = 1024;

    private final double maxRatio;
    private final LongSupplier nanoTime;
    private final Source source;

    /** Guarded by this, as are the next fields. */
    private long listed;

    private long listedAt;
    private long limit = ASSUMED_LIMIT;

    /** What the operating system says about the descriptors of the process. */
    interface Source {

        boolean areExhausted();

        /** Returns the number of open descriptors if the kernel is known to tell it at once, and otherwise 0. It needs no descriptor. */
        long quickCount();

        /** Returns the number of open descriptors. It throws an {@link InternalError} if it gets none for itself. */
        long countByListing();

        /** Returns the limit, which is not positive if there is none. */
        long limit();

        /** Returns a sentence about what most of so many descriptors refer to, if the system tells. It needs no descriptor. */
        Optional<String> describeTargets(long open);
    }

    public DescriptorCheck(double maxRatio, LongSupplier nanoTime) {
        this(maxRatio, nanoTime, new ThisProcess());
    }

    DescriptorCheck(double maxRatio, LongSupplier nanoTime, Source source) {
        this.maxRatio = maxRatio;
        this.nanoTime = nanoTime;
        this.source = source;
    }

    /**
     * Tells whether the process cannot open another file. No check may then be the first to ask for a management bean: the JDK would fail
     * to load its native library and never try again, not even for the host.
     */
    static boolean areExhausted() {
        File device = new File("/dev/null");
        try {
            new FileInputStream(device).close();
            return false;
        } catch (IOException e) {
            return File.separatorChar == '/' && device.canRead(); // That needs no descriptor.
        } catch (SecurityException e) {
            return false;
        }
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    HealthResult examine() {
        long quick = source.quickCount();
        if (quick == 0 && source.areExhausted()) {
            return exhausted();
        }
        limit = source.limit();
        if (limit <= 0) {
            throw new UnsupportedOperationException("no limit");
        }
        long open;
        try {
            open = quick > 0 ? quick : countByListing();
        } catch (InternalError e) {
            if (reading().isEmpty() && !source.areExhausted()) {
                throw new UnsupportedOperationException(e); // The system has no /proc.
            }
            return exhausted();
        }
        double ratio = Math.min(1, (double) open / limit);
        setReading(ratio);
        if (ratio <= maxRatio) {
            return HealthResult.healthy();
        }
        return failure("The process uses " + open + " of its " + limit + " file descriptors.", open)
                .withDetail("open_descriptors", open)
                .withDetail("max_descriptors", limit);
    }

    private long countByListing() {
        long now = nanoTime.getAsLong();
        if (listed < LONG_COUNT || hasPassed(REUSE_OF_LONG_COUNT, listedAt, now)) {
            listed = source.countByListing();
            listedAt = now;
        }
        return listed;
    }

    private HealthResult exhausted() {
        setReading(1);
        listed = 0;
        return failure(
                "The process has no file descriptor left, so it can neither open a file nor accept a connection.",
                limit);
    }

    private HealthResult failure(String message, long open) {
        Optional<String> targets = source.describeTargets(open);
        // The names of the host's files can be private.
        HealthResult result = targets.isPresent()
                ? ExceptionText.withRedactedMessage(HealthResult.unhealthy(message + " " + targets.get()), message)
                : HealthResult.unhealthy(message);
        return result.withAction(BuiltInProblem.DESCRIPTORS.action());
    }

    private static final class ThisProcess implements Source {

        private static final String LINKS = "/proc/self/fd";

        /** Created early, since loading its class may need a descriptor. */
        private final DescriptorTargets targets = new DescriptorTargets(Path.of(LINKS));

        private @Nullable UnixOperatingSystemMXBean bean;
        private boolean isLinux;

        @Override
        public boolean areExhausted() {
            return DescriptorCheck.areExhausted();
        }

        @Override
        public long quickCount() {
            try {
                // Since Linux 6.2, the size of this directory is the number of its entries. Before, it is 0.
                return isLinux ? new File(LINKS).length() : 0;
            } catch (SecurityException e) {
                return 0;
            }
        }

        @Override
        public long countByListing() {
            return bean().getOpenFileDescriptorCount();
        }

        @Override
        public long limit() {
            return bean().getMaxFileDescriptorCount();
        }

        @Override
        public Optional<String> describeTargets(long open) {
            return targets.describe(open);
        }

        private UnixOperatingSystemMXBean bean() {
            if (bean == null) {
                requireJdkManagement();
                if (!(operatingSystem() instanceof UnixOperatingSystemMXBean unix)) {
                    throw new UnsupportedOperationException("not Unix");
                }
                isLinux = unix.getName().equals("Linux");
                bean = unix;
            }
            return bean;
        }

        private static Object operatingSystem() {
            try {
                return ManagementFactory.getOperatingSystemMXBean();
            } catch (RuntimeException | InternalError | LinkageError e) {
                // The bean reads the cgroups of the process, and early builds of Java 17 fail with some of them.
                throw new UnsupportedOperationException(e);
            }
        }
    }
}
