package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Writes the samples for {@link ReleasedStateTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class StateSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("state", StateSampleWriter::write);

    /** Released samples were written with this schedule. */
    static final BackupPolicy DAILY = BackupPolicy.at(TEST_LOCATION).backupEvery(Duration.ofDays(1), Duration.ZERO);

    static final int LONG_SERIES = 101;

    /** Leaves room for one more backup in the long series. */
    static final BackupPolicy SERIES = BackupPolicy.at(TEST_LOCATION).incremental(LONG_SERIES + 1);

    /** Begins with a running node that has made the backup {@code monday}, and leaves it stopped. */
    interface Story {
        void tell(ReplaceableNode host) throws Exception;
    }

    @Test
    void whatANodeKnowsOfItsBackupsAndJobs() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path root) throws Exception {
        save(root.resolve("own"), ReplaceableNode::close);
        save(root.resolve("copied"), StateSampleWriter::copied);
        save(root.resolve("emptied"), StateSampleWriter::emptied);
        save(root.resolve("notice"), StateSampleWriter::notice);
        save(root.resolve("dismissed"), StateSampleWriter::dismissed);
        save(root.resolve("dismissing"), StateSampleWriter::dismissing);
        save(root.resolve("unsettled"), StateSampleWriter::unsettled);
        save(root.resolve("overdue"), StateSampleWriter::overdue);
        save(root.resolve("scheduled"), StateSampleWriter::scheduled);
        save(root.resolve("claimed"), StateSampleWriter::claimed);
        save(root.resolve("long-series"), StateSampleWriter::longSeries);
    }

    static void save(Path directory, Story story) throws Exception {
        ReplaceableNode host = new ReplaceableNode(directory);
        host.node.store().setClock(host.node.clock);
        host.start();
        host.backUp("monday");
        story.tell(host);
        host.node.store().setHook(StoreHooks.NONE);
        SampleMemory.of(host.node).save(directory);
        TestFiles.remove(directory.resolve("data")); // The tables of TestNode, which this host does not use.
    }

    private static void copied(ReplaceableNode host) throws Exception {
        host.close();
        backUpOnACopy(host, host.state);
    }

    /** Lets a node with a copy of a state directory make the backup {@code copy}, and delete nothing. */
    private static void backUpOnACopy(ReplaceableNode host, Path state) throws Exception {
        Path directory = host.state.resolveSibling("copy");
        try (ReplaceableNode copy = new ReplaceableNode(directory)) {
            TestFiles.copy(state, copy.state);
            copy.policy = BackupPolicy.at(TEST_LOCATION);
            copy.settings =
                    builder -> builder.clock(host.node.clock).opener(location -> host.node.store(location.toString()));
            host.node.clock.advance(Duration.ofHours(1));
            copy.start();
            copy.backUp("copy");
        }
        TestFiles.remove(directory);
    }

    /** The engine creates new files in the emptied directory, and the process ends before the node starts. */
    private static void emptied(ReplaceableNode host) throws Exception {
        host.close();
        TestFiles.remove(host.data.resolve("orders"));
        TestFiles.remove(host.data.resolve("users"));
        host.openTables();
        host.write("");
        host.close();
    }

    private static void notice(ReplaceableNode host) throws Exception {
        emptied(host);
        host.start();
        host.backUp("empty");
        assertThat(host.note()).contains("restore its backup monday (");
        host.close();
    }

    private static void dismissed(ReplaceableNode host) throws Exception {
        startOnANewDisk(host);
        assertThat(host.node.delete("/replacement")).startsWith("204");
        host.close();
    }

    private static void dismissing(ReplaceableNode host) throws Exception {
        startOnANewDisk(host);
        host.node.store().setHook(StoreHooks.failingAlways());
        assertThat(host.node.delete("/replacement")).startsWith("503 ");
        host.close();
    }

    private static void startOnANewDisk(ReplaceableNode host) throws Exception {
        host.loseTheDisk();
        host.start();
        host.eventually(() -> assertThat(host.note()).contains("restore its backup"));
    }

    /** The restore stays in the markers, because the node cannot write its lineage. */
    private static void unsettled(ReplaceableNode host) throws Exception {
        host.close();
        Path lost = host.state.resolveSibling("lost");
        TestFiles.copy(host.state, lost);
        host.loseTheDisk();
        host.restoreWithTool("monday");
        backUpOnACopy(host, lost);
        TestFiles.remove(lost);

        host.node.clock.advance(Duration.ofHours(1));
        Path obstacle = Files.createDirectories(host.state.resolve("..lineage.json.tmp/file"));
        host.openTables();
        host.node.install(new TestSidecar());
        host.close();
        TestFiles.remove(obstacle.getParent());
        assertThat(host.marker("orders")).content().contains("monday");
    }

    /** A node gets more time at its first start after the planned time, so the writer uses that up. */
    private static void overdue(ReplaceableNode host) throws Exception {
        scheduled(host);
        host.start();
        host.node.advance(Duration.ofHours(25));
        host.eventually(() -> assertThat(latest(host)).contains("is overdue"));
        host.close();
    }

    static String latest(ReplaceableNode host) throws Exception {
        return host.node.sidecar.checks.get("backup-latest").check().message().orElse("");
    }

    private static void scheduled(ReplaceableNode host) throws Exception {
        host.policy = DAILY;
        host.restart();
        failTheSecondTable(host);
        host.node.advance(Duration.ofDays(1));
        Operator.soon().until(() -> host.node.jobs("backup").get(0).longValue("waits") > 0);
        host.close();
    }

    private static void claimed(ReplaceableNode host) throws Exception {
        host.write("tuesday");
        failTheSecondTable(host);
        String backup = jobIdOf(host.node.post("/backup?wait=0", backupRequest("tuesday")));
        Operator.soon().until(() -> host.node.job(backup).longValue("waits") > 0);
        String restore = host.requestRestore("monday", "");
        Operator.soon().until(() -> host.node.job(restore).longValue("waits") > 0);
        host.close();
    }

    static void failTheSecondTable(ReplaceableNode host) {
        host.node.store().setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.WRITE && name.startsWith("shard-0-users")) {
                    throw new StoreException(StoreException.Kind.WAIT, "no answer");
                }
            }
        });
    }

    private static void longSeries(ReplaceableNode host) throws Exception {
        host.policy = SERIES;
        host.restart();
        for (int number = 1; number <= LONG_SERIES; number++) {
            new Operator(host.node, TEST_LOCATION).backUp("b" + number);
        }
        host.policy = SERIES.keepLast(1);
        host.restart();
        new Operator(host.node, TEST_LOCATION).acknowledge("stricter-rule");
        assertThat(host.kept()).containsExactly("b" + LONG_SERIES);
        host.close();
    }
}
