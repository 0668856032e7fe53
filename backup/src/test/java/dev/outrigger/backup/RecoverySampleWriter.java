package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.TestFiles;
import dev.outrigger.testing.TestModes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Writes the samples for {@link ReleasedRecoveryTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class RecoverySampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("recovery", RecoverySampleWriter::write);

    /** Leaves the node stopped. */
    private interface Story {
        void tell(ReplaceableNode host) throws Exception;
    }

    @Test
    void whatANodeKnowsAfterTheLossOfItsDisk() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path root) throws Exception {
        save(root.resolve("marked"), RecoverySampleWriter::marked);
        save(root.resolve("learned"), RecoverySampleWriter::learned);
        save(root.resolve("waited"), RecoverySampleWriter::waited);
        save(root.resolve("modes"), RecoverySampleWriter::modes);
    }

    private static void save(Path directory, Story story) throws Exception {
        ReplaceableNode host = new ReplaceableNode(directory);
        host.node.store().setClock(host.node.clock);
        story.tell(host);
        host.node.store().setHook(StoreHooks.NONE);
        SampleMemory.of(host.node).save(directory);
        TestFiles.remove(directory.resolve("data")); // The tables of TestNode, which this host does not use.
    }

    private static void marked(ReplaceableNode host) throws Exception {
        host.settings = RetentionSampleWriter::encrypting;
        host.start();
        host.backUp("monday");
        host.loseTheDisk();
        host.restoreWithTool("monday");
    }

    /** The node ends before it has run a job, so all that it has learned is still to be acted on. */
    private static void learned(ReplaceableNode host) throws Exception {
        host.settings = RetentionSampleWriter::encrypting;
        host.start();
        host.backUp("monday");
        host.loseTheDisk();
        host.start();
        host.node.store().setHook(StoreHooks.failing(Operation.READ, ".tar.zst.age"));
        String job = host.requestRestore("monday", "");
        Operator.soon()
                .until(() -> host.node.job(job).optionalString("last_error").isPresent());
        host.close();
        host.restoreWithTool("monday");
        host.openTables();
        host.node.install(new TestSidecar());
        host.close();
        assertThat(host.state.resolve(".lineage.json")).content().doesNotContain("\"superseded\":[]");
        assertThat(host.state.resolve(".lineage.json")).content().contains("presumed");
    }

    /** Since the location has the backup of another writer, the node never stops searching there. */
    private static void waited(ReplaceableNode host) throws Exception {
        host.settings = builder -> builder.writer("node-2");
        host.start();
        host.backUp("other");
        host.loseTheDisk();
        host.settings = RecoverySampleWriter::waiting;
        host.start();
        host.eventually(
                () -> assertThat(host.state.resolve(".lineage.json")).content().contains("SEARCHED"));
        host.node.store().setHook(StoreHooks.failingAlways());
        host.restart();
        Operator.soon()
                .until(() ->
                        host.node.jobs("gc").get(0).optionalString("last_error").isPresent());
        host.close();
    }

    static BackupsBuilder waiting(BackupsBuilder builder) {
        return builder.settings(Settings.of(Map.of("backup-wait-for-restore", "true")));
    }

    private static void modes(ReplaceableNode host) throws Exception {
        Path orders = host.data.resolve("orders");
        TestModes.write(orders, "750 /", "700 empty/", "600 jmx", "700 keys/", "400 keys/a", "640 rows", "750 run");
        Path rows = host.data.resolve("users/rows");
        Files.setLastModifiedTime(rows, FileTime.fromMillis(1_000_000_000_000L));
        Files.createLink(rows.resolveSibling("link"), rows);
        host.start();
        host.backUp("monday");
        host.close();
        TestFiles.remove(host.data); // Only the backup knows the modes.
    }
}
