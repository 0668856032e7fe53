package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.StressRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills nodes during incremental backups and sweeps, in a directory and in a bucket. */
@Tag("stress")
@Tag("slow")
final class KilledIncrementalNodeTest {

    /** One backup and one sweep at each location. */
    private static final int DEFAULT_KILLS = 4;

    /** From this number of kills on, a fifth must have interrupted a backup, and a fifth a sweep. */
    private static final int MANY = 20;

    @TempDir
    private Path directory;

    @Test
    void everyListedBackupRestoresAndOnlyNamedRunsAreLeft() throws Exception {
        StressRun run = StressRun.start(StressRun.Kind.KV_NODE, DEFAULT_KILLS);
        Map<String, Integer> moments = new TreeMap<>();
        ExecutorService lanes = Executors.newFixedThreadPool(2);
        try (S3Server server = S3Server.start()) {
            BackupLocation files = new DirectoryLocation(Files.createDirectory(directory.resolve("location")));
            BackupLocation bucket = new BucketLocation(server, "node");
            List<Future<Map<String, Integer>>> results = List.of(
                    lanes.submit(() -> kill("files", files, run, run.seed())),
                    lanes.submit(() -> kill("bucket", bucket, run, run.seed() + 1)));
            for (Future<Map<String, Integer>> result : results) {
                result.get().forEach((moment, count) -> moments.merge(moment, count, Integer::sum));
            }
        } finally {
            lanes.shutdownNow();
        }
        int kills = moments.values().stream().mapToInt(Integer::intValue).sum();
        StressRun.print(kills + " kills: " + moments);
        if (kills >= MANY) {
            for (String moment : List.of(IncrementalKillRounds.IN_BACKUP, IncrementalKillRounds.IN_SWEEP)) {
                assertThat(moments.getOrDefault(moment, 0)).as(moment).isGreaterThanOrEqualTo(kills / 5);
            }
        }
    }

    /** Runs the rounds at one location. Each of the two locations gets half of them. */
    private Map<String, Integer> kill(String name, BackupLocation location, StressRun run, long seed)
            throws IOException {
        Path own = Files.createDirectory(directory.resolve(name));
        try (location;
                KilledNode node = new KilledNode(own, location, IncrementalKillRounds.options(location))) {
            Map<String, Integer> moments =
                    new IncrementalKillRounds(node, location, seed).run(kills -> run.continuesAfter(2 * kills));
            StressRun.print(name + ": " + moments);
            return moments;
        }
    }
}
