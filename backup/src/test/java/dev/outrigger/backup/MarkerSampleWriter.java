package dev.outrigger.backup;

import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.TestFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Writes the sample for {@link ReleasedMarkersTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class MarkerSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("markers", MarkerSampleWriter::write);

    @Test
    void markersWithAndWithoutTheListOfTables() throws Exception {
        SAMPLE.writeNext();
    }

    /** The added tables sort first, so the markers of {@code orders} and {@code users} lack the list. */
    private static void write(Path root) throws Exception {
        StateSampleWriter.save(root, host -> {
            for (int table = 0; table < ToolRestore.LISTING_MARKERS; table++) {
                TestFiles.write(host.data.resolve("listing-" + table).resolve("rows"), "real");
            }
            host.backUp("tuesday");
            host.loseTheDisk();
            host.restoreWithTool("tuesday");
        });
    }
}
