package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.StressRun;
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

/** Kills nodes at random moments of backups, restores, rehearsals and deletions, and of the starts that follow. */
@Tag("stress")
@Tag("slow")
final class KilledNodeTest {

    private static final int DEFAULT_KILLS = 2;

    /** After this number of kills, each phase must have been hit. */
    private static final int MANY = 100;

    @TempDir
    private Path directory;

    @Test
    void whateverMomentANodeIsKilledAtNothingIsHalfDone() throws Exception {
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
        System.out.println(kills + " kills: " + moments);
        assertThat(run.continuesAfter(kills)).isFalse();
        if (kills >= MANY) {
            assertThat(moments)
                    .containsKeys(
                            "backup: nothing there",
                            "backup: claimed",
                            "backup: committed",
                            "deletion: nothing done",
                            "deletion: no backup any more",
                            "restore: no plan",
                            "restore: tables staged",
                            "rehearsal: tables staged",
                            "start: before it served",
                            "start: at work");
        }
    }

    /** Runs the rounds at one location. Each of the two locations gets half of them. */
    private Map<String, Integer> kill(String name, BackupLocation location, StressRun run, long seed) throws Exception {
        Path own = Files.createDirectory(directory.resolve(name));
        try (location;
                KilledNode node = new KilledNode(own, location)) {
            return new KillRounds(name, node, location, seed).run(kills -> run.continuesAfter(2 * kills));
        }
    }
}
