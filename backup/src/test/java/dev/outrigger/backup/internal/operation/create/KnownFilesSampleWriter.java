package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.SampleMemory;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.node.JobStateStores;
import dev.outrigger.backup.internal.node.StateMigration;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.testing.ReleasedSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Writes the sample for {@link ReleasedKnownFilesTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class KnownFilesSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("known-files", KnownFilesSampleWriter::write);

    @Test
    void theCacheOfKnownFiles() throws Exception {
        SAMPLE.writeNext();
    }

    /** The newest backup is a full one, so the cache counts only if its archives are read too. */
    private static void write(Path directory) throws Exception {
        SkippingNode node = node(directory);
        node.backUp();
        node.isFull = true;
        node.backUp();
        SampleMemory.of(node.store).save(directory);
    }

    /** Returns a node with the files that released samples know. They are in memory, because unpacking would give real files new inodes. */
    static SkippingNode node(Path directory) throws IOException {
        ImmutableTables tables = new ImmutableTables();
        Random content = new Random(1);
        content.nextBytes(tables.add("a", 3_000).content);
        content.nextBytes(tables.add("b", 3_000).content);
        SkippingNode node = new SkippingNode(tables, directory);
        Files.delete(node.cache);
        new StateMigration(directory.resolve("ops"), new ConfiguredPolicies(List.of())).moveKnownFiles(new Leftovers());
        node.cache = JobStateStores.knownFiles(directory.resolve("ops"));
        node.restart();
        return node;
    }
}
