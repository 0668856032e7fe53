package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.ReleasedSample;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Writes the samples for {@link ReleasedEmbeddedTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class EmbeddedSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("embedded", root -> {
        write(root.resolve("clear"), false);
        write(root.resolve("encrypted"), true);
    });

    static final String UNCHANGED = "the same in each backup";

    @Test
    void manifestsOfVersion3() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path directory, boolean encrypts) throws Exception {
        ConfiguredNode host = new ConfiguredNode(directory);
        try (host) {
            start(host, encrypts);
            for (String id : new String[] {"monday", "tuesday"}) {
                host.node.tables.put("users", Map.of("0/note", id, "1/note", UNCHANGED));
                host.operator.backUp(id);
            }
            assertThat(host.node.store().list("shard-", "", 1)).isEmpty();
        }
        SampleMemory.of(host.node).save(directory);
    }

    static void start(ConfiguredNode host, boolean encrypts) throws Exception {
        host.start(builder -> (encrypts ? RetentionSampleWriter.encrypting(builder) : builder)
                .policy(BackupPolicy.at(TestNode.TEST_LOCATION).incremental(5)));
    }
}
