package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.NodeJobs.Job;
import dev.outrigger.testing.StressRun;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.IntPredicate;

/**
 * Kills one node during incremental backups and during the sweeps that follow deletions, and restores all its backups after each kill. A sweep
 * is too short for a random moment, so the node is killed when it has written or removed a random number of pieces. Used by one thread.
 */
final class IncrementalKillRounds {

    static final String IN_BACKUP = "backup: some pieces written";
    static final String IN_SWEEP = "sweep: some pieces removed";

    private static final int SERIES_LENGTH = 3;
    private static final int BACKUPS_KEPT = 4;

    /** Each generation changes all shards, so its backup writes at least one piece for each. */
    private static final int SHARDS = 16;

    /** Values that never change. Their files are large enough for pieces of their own, which later backups share. */
    private static final int CONSTANT_KEYS = 4;

    private static final int CONSTANT_BYTES = 1 << 20;

    private final KilledNode node;
    private final BackupLocation location;
    private final StoredPieces pieces;
    private final Random random;
    private final Map<String, Generation> backups = new LinkedHashMap<>();
    private final Map<String, Integer> moments = new TreeMap<>();
    private final List<String> story = new ArrayList<>();
    private final NodeContent content;

    private Generation present = new Generation(1, true);
    private int kills;
    private int sharingBackups;

    /** Waits until the node serves, and writes the first values. */
    IncrementalKillRounds(KilledNode node, BackupLocation location, long seed) {
        this.node = node;
        this.location = location;
        this.pieces = new StoredPieces(location);
        this.random = new Random(seed);
        node.process().awaitService();
        this.content = NodeContent.begin(node.process(), present);
        for (int key = 0; key < CONSTANT_KEYS; key++) {
            ask(text("SET"), text("constant:" + key), constant(key));
        }
    }

    /** Returns the options of a node that makes and deletes backups only on request. */
    static List<String> options(BackupLocation location) {
        return List.of(
                "--backup-root=" + location.url(),
                "--backup-minutes=30d",
                "--backup-keep=100",
                "--backup-incremental=" + SERIES_LENGTH);
    }

    /**
     * Kills the node again and again.
     *
     * @param continuesAfter whether another round follows so many kills
     * @return how often the node was killed at which point of its work
     */
    Map<String, Integer> run(IntPredicate continuesAfter) {
        try {
            backUp("first");
            backUp("second");
            while (continuesAfter.test(kills)) {
                round();
            }
            assertThat(sharingBackups).as("backups with pieces of another").isPositive();
            assertOnlyNamedRunsAreLeft();
            StressRun.print(location.url() + ": " + sharingBackups + " of " + (present.number() - 1)
                    + " backups shared pieces");
            return moments;
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    location.url() + ": " + story + ": " + e.getMessage() + "\n"
                            + node.process().log(),
                    e);
        }
    }

    private void round() {
        if (kills % 2 == 0) {
            while (backups.size() < BACKUPS_KEPT - 1 && random.nextBoolean()) {
                backUp("b" + present.number());
            }
            killDuringBackup("b" + present.number());
        } else {
            killDuringSweep();
        }
        assertThat(location.listed()).extracting(BackupLocation.Listed::id).hasSameElementsAs(backups.keySet());
        backups.keySet().forEach(this::assertRestorable);
        node.removeLibraries();
    }

    private String startBackup(String id) {
        present = new Generation(present.number() + 1, random.nextInt(3) == 0);
        content.write(node.process(), present);
        story.add("backup " + id);
        return KillRounds.accepted(node.process().post("/api/v1/backup?wait=0", order(id, "\"rule\":\"default\"")));
    }

    private void backUp(String id) {
        awaitBackup(id, startBackup(id));
    }

    private void awaitBackup(String id, String job) {
        awaitCompleted(job);
        backups.put(id, present);
        if (!pieces.writtenBy(id).containsAll(pieces.namedBy(id::equals))) {
            sharingBackups++;
        }
    }

    private void killDuringBackup(String id) {
        String job = startBackup(id);
        int written = 1 + random.nextInt(SHARDS);
        killWhen(() -> pieces.writtenBy(id).size() >= written);
        count(location.listed().stream().anyMatch(backup -> backup.id().equals(id)) ? "backup: committed" : IN_BACKUP);
        startAgain();
        awaitBackup(id, job);
    }

    /** Deletes a random backup. If later ones use all of its pieces, there is nothing to sweep, and another one follows. */
    private void killDuringSweep() {
        while (true) {
            String id = List.copyOf(backups.keySet()).get(random.nextInt(backups.size()));
            List<String> unused = new ArrayList<>(pieces.notNeededBy(other -> !other.equals(id)));
            unused.removeAll(pieces.notNeededBy(any -> true));
            String path = "/api/v1/backups/" + id + "?last=true&location=" + location.url();
            story.add("deletion of " + id + ", which frees " + unused.size() + " pieces");
            backups.remove(id);
            if (unused.isEmpty()) {
                awaitCompleted(KillRounds.accepted(node.process().delete(path)));
                continue;
            }
            // A sweep follows the order of the listing. To list a bucket again takes longer than the sweep.
            String watched = unused.get(random.nextInt(Math.max(1, unused.size() / 2)));
            var unanswered = node.process().deleteLater(path);
            killWhen(() -> !location.has(watched));
            unanswered.cancel(true);
            count(unused.stream().anyMatch(location::has) ? IN_SWEEP : "sweep: all pieces removed");
            startAgain();
            return;
        }
    }

    private void killWhen(Callable<Boolean> moment) {
        await("the moment of the kill")
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofNanos(1))
                .until(moment);
        node.killAfter(Duration.ZERO);
        kills++;
    }

    private void count(String moment) {
        moments.merge(moment, 1, Integer::sum);
        story.add("killed at " + moment);
    }

    private void startAgain() {
        node.startAgain();
        node.process().awaitReadiness();
        NodeJobs.awaitAll(node.process());
    }

    /** Restores a backup under other names and checks its content. */
    private void assertRestorable(String id) {
        String rename = "\"rename\":{\"lower\":\"copy-lower\",\"upper\":\"copy-upper\"}";
        awaitCompleted(KillRounds.accepted(node.process().post("/api/v1/restore", order(id, rename))));
        for (int key = 0; key < CONSTANT_KEYS; key++) {
            byte[] name = text("constant:" + key);
            assertThat(NodeContent.TABLES.stream()
                            .flatMap(table -> ask(text("KV.GET"), text("copy-" + table), name).stream()))
                    .as("constant %d of %s", key, id)
                    .containsExactly(constant(key));
        }
        Generation expected = backups.get(id);
        for (String table : NodeContent.TABLES) {
            assertThat(content.read(node.process(), table, "copy-" + table, List.of(expected)))
                    .as("%s of %s", table, id)
                    .containsExactly(expected);
            NodeContent.drop(node.process(), "copy-" + table);
        }
    }

    private void assertOnlyNamedRunsAreLeft() {
        HttpResponse<String> collection =
                node.process().post("/api/v1/gc", "{\"location\":\"" + location.url() + "\"}");
        awaitCompleted(KillRounds.accepted(collection));
        assertThat(pieces.notNeededBy(any -> true))
                .as("pieces that no list names")
                .isEmpty();
        assertThat(location.leftovers())
                .as("other files of no backup")
                .filteredOn(name -> !BackupLocation.isPiece(name) && !name.matches("pieces(/\\w+-member~.+)?"))
                .isEmpty();
        assertThat(location.openUploads()).as("open uploads").isZero();
        assertThat(node.leftovers()).as("in the node's data").isEmpty();
        backups.keySet().forEach(this::assertRestorable);
    }

    private void awaitCompleted(String job) {
        Job ended = NodeJobs.awaitEnd(node.process(), job);
        assertThat(ended.state()).as("%s", ended).isEqualTo("completed");
    }

    private Optional<byte[]> ask(byte[]... command) {
        try (RespPipe resp = new RespPipe(node.process().respPort())) {
            return resp.ask(List.<byte[][]>of(command)).get(0);
        }
    }

    private static byte[] constant(int key) {
        byte[] value = new byte[CONSTANT_BYTES];
        new Random(key).nextBytes(value);
        return value;
    }

    private static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }

    private String order(String id, String more) {
        return "{\"backup_id\":\"" + id + "\",\"location\":\"" + location.url() + "\"," + more + "}";
    }
}
