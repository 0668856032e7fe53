package dev.outrigger.example.bench.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.OpsSidecar;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A node with a sidecar and its tables, to measure backup and restore. Runs until it is killed. */
public final class BackupNode {

    private static final int SERIES_LENGTH = 100;

    private BackupNode() {}

    /**
     * The arguments are a port on loopback; {@code stored} for files in the directory {@code data}, {@code synthetic} for generated
     * files, {@code changing} for those of {@link ChangingFiles}, whose backups with the rule {@code default} are incremental, or
     * {@code directories} for the same with a table for each directory; a
     * directory for {@code backups}, {@code restored} and {@code ops}; and the number of files, the bytes per file, and the number
     * of shards. To encrypt, a recipient and the file with its private key follow. The system properties {@code bucket.location} and
     * {@code bucket.endpoint} send the backups to a bucket. {@code keep.last} and {@code series.length} change the policy, and 0 means
     * no retention rule or full backups.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> words = List.of(arguments);
        int port = Integer.parseInt(words.get(0));
        Path directory = Path.of(words.get(2)).toAbsolutePath();
        DataSet data = DataSet.of(words.subList(3, 6));
        String local = Files.createDirectories(directory.resolve("backups"))
                .toRealPath()
                .toUri()
                .toString();
        String location = System.getProperty("bucket.location", local);
        BackupsBuilder builder = builder(words.get(1), data, directory).root(location);
        String endpoint = System.getProperty("bucket.endpoint");
        if (endpoint != null) {
            builder.s3(S3Settings.builder().endpoint(URI.create(endpoint)).build());
        }
        if (List.of("changing", "directories").contains(words.get(1))) {
            builder.policy(policy(location));
        }
        if (words.size() > 6) {
            builder.signingKey("the key of a benchmark".getBytes(US_ASCII))
                    .encryptTo(words.get(6))
                    .identityFile(Path.of(words.get(7)));
        }
        try (Backups backups = builder.open();
                OpsSidecar sidecar = OpsSidecar.builder("load")
                        .listen("127.0.0.1", port)
                        .insecureWrites()
                        .metrics(MetricsSource.of(
                                "load",
                                List.of(MetricFamily.gauge(
                                        "load_heap_peak_bytes", "Peaks of the heap's pools.", BackupNode::heapPeak))))
                        .install(backups)
                        .start()) {
            System.out.println("listens at " + sidecar.address());
            Thread.currentThread().join();
        }
    }

    private static BackupPolicy policy(String location) {
        int keep = Integer.getInteger("keep.last", 2 * SERIES_LENGTH);
        int seriesLength = Integer.getInteger("series.length", SERIES_LENGTH);
        // The schedule sets how much a backup reads again. Its first run comes after the measurement.
        BackupPolicy scheduled = BackupPolicy.at(location).backupEvery(Duration.ofHours(1), Duration.ZERO);
        BackupPolicy keeping = keep == 0 ? scheduled : scheduled.keepLast(keep);
        return seriesLength == 0 ? keeping : keeping.incremental(seriesLength);
    }

    private static BackupsBuilder builder(String kind, DataSet data, Path directory) throws IOException {
        Path root = directory.resolve("data");
        Path state = directory.resolve("ops");
        if (kind.equals("directories")) {
            DirectoryTables tables =
                    DirectoryTables.builder(root, table -> {}, table -> {}).open();
            return Backups.builder("load", "load", "1.0", tables, tables, state);
        }
        SingleTableStore table = new SingleTableStore(
                new DataSetSnapshot(data.shards(), listing(kind, data, root)),
                Files.createDirectories(directory.resolve("restored")));
        return Backups.builder("load", "load", "1.0", table, table, state);
    }

    private static DataSetSnapshot.Listing listing(String kind, DataSet data, Path root) {
        return switch (kind) {
            case "stored" -> shard -> data.storedFiles(shard, root);
            case "synthetic" -> data::syntheticFiles;
            case "changing" -> shard -> ChangingFiles.shardFiles(root, shard);
            default ->
                throw new IllegalArgumentException(kind + " (expected: stored, synthetic, changing or directories)");
        };
    }

    /** Returns the sum of the peaks of all memory pools, which may be from different moments. */
    private static double heapPeak() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getPeakUsage)
                .mapToLong(usage -> usage.getUsed())
                .sum();
    }
}
