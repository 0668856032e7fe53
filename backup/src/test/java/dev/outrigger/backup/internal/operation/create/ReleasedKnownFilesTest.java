package dev.outrigger.backup.internal.operation.create;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.SampleMemory;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A node uses the cache in the sample of {@link KnownFilesSampleWriter}. A release that gives the cache a new version may read all files once
 * instead. These tests must then expect that of the older samples.
 */
@ParameterizedClass
@MethodSource("origins")
class ReleasedKnownFilesTest {

    private final String origin;
    private SkippingNode node;

    ReleasedKnownFilesTest(String origin) {
        this.origin = origin;
    }

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_7);
    }

    @BeforeEach
    void load(@TempDir Path directory) throws Exception {
        KnownFilesSampleWriter.SAMPLE.copy(origin, directory);
        node = KnownFilesSampleWriter.node(directory);
        node.backups = 2;
        SampleMemory.of(node.store).load(directory);
    }

    @Test
    void theNextBackupReadsOnlyANewFile() throws Exception {
        node.tables.add("0-new", 3_000);

        assertThat(node.backUp()).containsExactly("0-new");
    }

    @Test
    void aFullBackupReportsAFileThatHasChangedSince() throws Exception {
        node.tables.files("t", 0).get("a").rot();
        node.isFull = true;

        node.backUp();

        assertThat(node.records())
                .singleElement()
                .satisfies(record -> assertThat(record.paths()).containsExactly("a"));
    }
}
