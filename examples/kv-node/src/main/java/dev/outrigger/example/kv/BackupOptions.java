package dev.outrigger.example.kv;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.S3Credentials;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.secrets.SecretKey;
import dev.outrigger.secrets.SecretStore;
import dev.outrigger.secrets.SecretValue;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * The locations that a node may write backups to, and its schedule.
 *
 * @param roots the allowed locations, {@code file:///…} or {@code s3://bucket/prefix}; if there are none, the directory {@code backups}
 *     beside the data
 * @param s3Endpoint the address of an object store other than Amazon S3
 * @param s3Region the region of the buckets, if it is not the usual one
 * @param interval the time between two backups at the first root; 0 for no schedule
 * @param kept how many scheduled backups to keep
 * @param seriesLength how many scheduled backups share pieces; empty if each is whole
 * @param testRestoreInterval the time between two test restores from the first root; 0 for none
 * @param keys that sign, encrypt and decrypt backups
 */
public record BackupOptions(
        List<String> roots,
        Optional<URI> s3Endpoint,
        Optional<String> s3Region,
        Duration interval,
        int kept,
        OptionalInt seriesLength,
        Duration testRestoreInterval,
        KeyOptions keys) {

    /** Allows only the directory {@code backups} beside the data. */
    public static final BackupOptions DEFAULT = new BackupOptions(
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Duration.ZERO,
            14,
            OptionalInt.empty(),
            Duration.ZERO,
            KeyOptions.NONE);

    private static final int MAX_MINUTES = 60 * 24 * 366;
    private static final int MAX_KEPT = 100_000;
    private static final int MIN_SERIES = 2;
    private static final int MAX_SERIES = 1_000;
    private static final Pattern URL = Pattern.compile("(?i)\\s*(file:/|\\w+://)");
    private static final SecretKey ACCESS_KEY = new SecretKey("s3.access_key");
    private static final SecretKey SECRET_KEY = new SecretKey("s3.secret_key");

    public BackupOptions {
        roots = List.copyOf(roots);
        requireNonNull(s3Endpoint, "s3Endpoint");
        requireNonNull(s3Region, "s3Region");
        requireNonNull(seriesLength, "seriesLength");
        requireNonNull(keys, "keys");
    }

    /**
     * Reads the options that belong here from a command line.
     *
     * @param settings of the operator, which the caller also passes to the builder
     * @throws UsageException if an option has an invalid value
     */
    public static BackupOptions parse(CommandLine line, Settings settings) throws UsageException {
        List<String> roots = new ArrayList<>();
        for (String root : line.strings("--backup-root")) {
            roots.add(parseRoot(root));
        }
        Duration interval = line.duration("--backup-minutes", ChronoUnit.MINUTES, MAX_MINUTES);
        Duration testRestoreInterval = line.duration("--prove-minutes", ChronoUnit.MINUTES, MAX_MINUTES);
        return new BackupOptions(
                rootsInUse(roots, settings),
                parseEndpoint(line.string("--s3-endpoint")),
                line.string("--s3-region"),
                interval,
                line.numberBetween("--backup-keep", 1, MAX_KEPT).orElse(DEFAULT.kept),
                parseSeriesLength(line, interval),
                testRestoreInterval,
                KeyOptions.parse(line, settings, !testRestoreInterval.isZero()));
    }

    private static String parseRoot(String root) throws UsageException {
        String location = URL.matcher(root).lookingAt()
                ? root
                : CommandLine.toPath("--backup-root", root.strip())
                        .toAbsolutePath()
                        .normalize()
                        .toUri()
                        .toString();
        try {
            return BackupPolicy.at(location).location();
        } catch (IllegalArgumentException e) {
            throw new UsageException("--backup-root: " + e.getMessage());
        }
    }

    /** The operator's roots replace those of the options. Without any, the operator's location replaces the default root. */
    private static List<String> rootsInUse(List<String> ofOptions, Settings settings) {
        List<String> roots = new ArrayList<>();
        settings.ifListed(Setting.BACKUP_ROOTS, roots::addAll);
        if (roots.isEmpty()) {
            roots.addAll(ofOptions);
        }
        if (roots.isEmpty()) {
            settings.ifSet(
                    Setting.BACKUP_LOCATION,
                    text -> roots.add(BackupPolicy.at(text).location()));
        }
        return roots;
    }

    private static OptionalInt parseSeriesLength(CommandLine line, Duration interval) throws UsageException {
        OptionalInt length = line.numberBetween("--backup-incremental", MIN_SERIES, MAX_SERIES);
        if (length.isPresent() && interval.isZero()) {
            throw new UsageException("--backup-incremental: without a schedule (expected: --backup-minutes too,"
                    + " since only the backups of its retention rule are incremental)");
        }
        return length;
    }

    private static Optional<URI> parseEndpoint(Optional<String> text) throws UsageException {
        try {
            return text.isPresent() ? Optional.of(new URI(text.get())) : Optional.empty();
        } catch (URISyntaxException e) {
            throw new UsageException("--s3-endpoint: invalid (expected: http://host:port)");
        }
    }

    /**
     * Sets the allowed locations, the schedule, the keys and the connection to S3.
     *
     * @param data the data directory of the node
     * @param secrets the store of the S3 keys; without it the AWS SDK looks for them in its default places
     * @throws IllegalArgumentException if a location, a key or the endpoint is invalid
     * @throws IOException if the directory for backups cannot be created
     */
    public void applyTo(BackupsBuilder builder, Path data, Optional<? extends SecretStore> secrets) throws IOException {
        builder.s3(s3Settings(secrets));
        keys.applyTo(builder);
        List<String> allowed = roots.isEmpty() ? defaultRoots(data) : roots;
        allowed.forEach(builder::root);
        BackupPolicy policy = BackupPolicy.at(allowed.get(0));
        if (!interval.isZero()) {
            policy = policy.backupEvery(interval, Duration.ZERO).keepLast(kept);
        }
        if (seriesLength.isPresent()) {
            policy = policy.incremental(seriesLength.getAsInt());
        }
        if (!testRestoreInterval.isZero()) {
            policy = policy.proveEvery(testRestoreInterval);
        }
        if (!interval.isZero() || !testRestoreInterval.isZero()) {
            builder.policy(policy);
        }
    }

    private static List<String> defaultRoots(Path data) throws IOException {
        Path backups = data.resolve("backups");
        Files.createDirectories(backups);
        // A location has neither "." nor "..", and only the file system knows where ".." leads after a link.
        Path root = backups.equals(backups.normalize()) ? backups : backups.toRealPath();
        return List.of(root.toUri().toString());
    }

    /** Returns a warning if backups go to the file system of the data directory. */
    public Optional<String> sameDiskWarning(Path data, Settings settings) {
        List<String> locations = new ArrayList<>();
        settings.ifSet(
                Setting.BACKUP_LOCATION,
                text -> locations.add(BackupPolicy.at(text).location()));
        if (locations.isEmpty()) {
            locations.addAll(
                    roots.isEmpty() ? List.of(data.resolve("backups").toUri().toString()) : roots);
        }
        return locations.stream()
                .filter(location -> isOnDiskOf(data, location))
                .findFirst()
                .map(location ->
                        "The backups in " + location + " lie on the disk of the data, and would be lost with it."
                                + " Set --backup-root to another disk or a bucket.");
    }

    private static boolean isOnDiskOf(Path data, String location) {
        if (!location.startsWith("file:")) {
            return false;
        }
        try {
            Path directory = Path.of(URI.create(location));
            while (Files.notExists(directory) && directory.getParent() != null) {
                directory = directory.getParent(); // The first backup creates a location below its root.
            }
            return disk(directory).equals(disk(data));
        } catch (IOException | IllegalArgumentException e) {
            return false; // The check backup-locations reports it.
        }
    }

    /** Prefers the device, since two mounts of one file system are different file stores. */
    private static Object disk(Path path) throws IOException {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? Files.getAttribute(path, "unix:dev")
                : Files.getFileStore(path);
    }

    private S3Settings s3Settings(Optional<? extends SecretStore> secrets) {
        S3Settings.Builder settings = S3Settings.builder();
        s3Endpoint.ifPresent(settings::endpoint);
        s3Region.ifPresent(settings::region);
        secrets.filter(store -> credentials(store).isPresent())
                .ifPresent(store -> settings.credentials(() -> credentials(store)
                        .orElseThrow(() -> new IllegalStateException("the keystore has no S3 keys any more"))));
        return settings.build();
    }

    private static Optional<S3Credentials> credentials(SecretStore store) {
        Optional<String> access = store.value(ACCESS_KEY).map(SecretValue::reveal);
        Optional<String> secret = store.value(SECRET_KEY).map(SecretValue::reveal);
        return access.flatMap(key -> secret.map(other -> S3Credentials.of(key, other)));
    }
}
