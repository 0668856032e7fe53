package dev.outrigger.example.kv;

import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * A kv-node with a policy for its backups whose interval may be below a minute, in a process of its own. Two files beside its data change the
 * clock of the backups, and stop transfers.
 */
final class ScheduledNode {

    /** The number of backups that the rule keeps at each location. */
    static final int KEPT = 2;

    /** The option of the JVM with which an operator has set that number, so that the node records it. Needs a single location. */
    static final String KEPT_BY_SETTING = "-Dtest.setting=true";

    private static final String LOCATIONS = "test.locations";
    private static final String INTERVAL = "test.interval";
    private static final Duration YEAR = Duration.ofDays(365);

    private ScheduledNode() {}

    /** What a file beside the data of a node switches on. */
    enum Switch {
        /** The clock is a year ahead. */
        WRONG_CLOCK,
        /** Backups and restores wait before they read on. */
        NO_TRANSFERS;

        void on(Path directory) {
            try {
                Files.createFile(directory.resolve(name()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void off(Path directory) {
            try {
                Files.delete(directory.resolve(name()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private boolean isOn(Path directory) {
            return Files.exists(directory.resolve(name()));
        }
    }

    /**
     * Starts a node without waiting for it.
     *
     * @param locations where the rule {@code default} deletes backups
     * @param interval the time between two scheduled backups
     */
    static NodeProcess launch(
            Path directory,
            List<String> locations,
            Optional<Duration> interval,
            List<String> machine,
            List<String> options) {
        List<String> properties = new ArrayList<>(machine);
        properties.add("-Dkv.logs=" + directory.resolve("logs"));
        properties.add("-D" + LOCATIONS + "=" + String.join(",", locations));
        interval.ifPresent(time -> properties.add("-D" + INTERVAL + "=" + time));
        return NodeProcess.launch(ScheduledNode.class, directory, properties, options);
    }

    /** Runs a node until the process is stopped. */
    public static void main(String[] arguments) throws Exception {
        Options options = Options.parse(arguments);
        Path directory = options.data().resolveSibling("");
        Node node = new Node(options, builder -> configure(builder, directory));
        Runtime.getRuntime().addShutdownHook(new Thread(node::close));
        System.out.print(StartupMessage.of(node.start()));
        new CountDownLatch(1).await();
    }

    private static void configure(BackupsBuilder builder, Path directory) {
        Optional<Duration> interval =
                Optional.ofNullable(System.getProperty(INTERVAL)).map(Duration::parse);
        for (String location : System.getProperty(LOCATIONS, "").split(",", -1)) {
            BackupPolicy policy = BackupPolicy.at(location).keepLast(KEPT);
            builder.policy(interval.map(time -> policy.backupEvery(time, Duration.ZERO))
                    .orElse(policy));
        }
        if (Boolean.getBoolean("test.setting")) {
            builder.settings(Settings.of(Map.of("backup-keep-last", Integer.toString(KEPT))));
        }
        builder.clock(() -> Instant.now().plus(Switch.WRONG_CLOCK.isOn(directory) ? YEAR : Duration.ZERO));
        builder.throttle(Throttle.unless(() -> Switch.NO_TRANSFERS.isOn(directory)));
    }
}
