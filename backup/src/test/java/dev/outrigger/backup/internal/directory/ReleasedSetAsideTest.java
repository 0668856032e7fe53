package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.SetAsideSampleWriter.TIME;
import static dev.outrigger.backup.internal.directory.SetAsideSampleWriter.copiesAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.host.ReplacedTables;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link DirectoryTables} finds the replaced tables that a release has set aside, and removes them in time. */
@NeedsUnix("DirectoryTables")
class ReleasedSetAsideTest {

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_8);
    }

    @ParameterizedTest
    @MethodSource("origins")
    void theCopiesKeepTheirOrderAndTheirTime(String origin, @TempDir Path directory) throws Exception {
        SetAsideSampleWriter.SAMPLE.copy(origin, directory);
        Path aside = directory.resolve("tables/.outrigger/set-aside");

        try (DirectoryTables tables = SetAsideSampleWriter.open(directory)) {
            ReplacedTables replaced = copiesAt(TIME.plus(Duration.ofDays(6)), tables);
            replaced.free();

            Path newest = aside.resolve("orders.replaced/2.20261121T120000Z.third");
            assertThat(replaced.copies())
                    .extracting(ReplacedTables.Copy::directory)
                    .containsExactly(newest, aside.resolve("orders.replaced/1.20261121T120000Z.second"));
            assertThat(replaced.find(new RestoreId("third"), TestHost.ORDERS)).contains(newest);
            assertThat(TestFiles.contents(aside).values())
                    .contains("first", "second")
                    .doesNotContain("acknowledged");

            copiesAt(TIME.plus(Duration.ofDays(7)), tables).free();
            assertThat(aside).isEmptyDirectory();
        }
    }
}
