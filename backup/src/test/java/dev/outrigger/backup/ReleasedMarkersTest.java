package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node learns of the restore in the sample of {@link MarkerSampleWriter}. */
@NeedsUnix("DirectoryTables")
class ReleasedMarkersTest {

    @TempDir
    Path sample;

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_8);
    }

    @ParameterizedTest
    @MethodSource("origins")
    void tablesWhoseMarkersLackTheListCompleteTheRestore(String origin) throws Exception {
        try (ReplaceableNode host = open(origin)) {
            assertThat(host.marker("users")).content().contains("\"format_version\":2");
            host.start();
            host.eventually(() -> assertThat(host.state.resolve(".lineage.json"))
                    .content()
                    .contains("\"notice_causes\":[],\"adoptions\":[],\"restores\":[]"));
            assertThat(host.note()).isEmpty();
            assertThat(host.foreign(TestNode.TEST_LOCATION)).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("origins")
    void withoutAnyListTheNoticeStaysUntilTheOtherTablesAreBack(String origin) throws Exception {
        try (ReplaceableNode host = open(origin)) {
            for (Path table : FileTree.list(host.data)) {
                if (table.getFileName().toString().startsWith("listing-")) {
                    TestFiles.remove(table);
                }
            }
            host.start();
            host.eventually(() -> assertThat(host.note()).contains("restore its backup tuesday ("));

            String others = IntStream.range(0, ToolRestore.LISTING_MARKERS)
                    .mapToObj(table -> "\"listing-" + table + "\"")
                    .collect(Collectors.joining(","));
            host.restore("tuesday", ",\"table_names\":[" + others + "]");
            assertThat(host.note()).isEmpty();
        }
    }

    private ReplaceableNode open(String origin) throws Exception {
        MarkerSampleWriter.SAMPLE.copy(origin, sample);
        ReplaceableNode host = new ReplaceableNode(sample);
        SampleMemory.of(host.node).load(sample);
        return host;
    }
}
