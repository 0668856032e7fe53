package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The tool finishes the restores in the samples of {@link ToolSampleWriter}, and until then no node opens their tables. */
@ParameterizedClass
@MethodSource("origins")
@NeedsUnix("DirectoryTables")
class ReleasedToolRestoreTest {

    @TempDir
    static Path copies;

    private final Path samples;
    private final List<String> steps = new CopyOnWriteArrayList<>();

    ReleasedToolRestoreTest(String origin) {
        samples = copies.resolve(origin);
    }

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_5);
    }

    @BeforeParameterizedClassInvocation
    static void copy(String origin) throws Exception {
        ToolSampleWriter.SAMPLE.copy(origin, Files.createDirectory(copies.resolve(origin)));
    }

    @Test
    void aTableThatIsNotVerifiedIsFetchedAgainFromTheRecordedBackup() throws IOException {
        finish(
                DirectoryTables.builder(samples.resolve("staging"), table -> {}, table -> {}),
                "--writer node-1 --if-empty --to staging");

        assertThat(steps).contains("stage users");
        assertThat(samples.resolve("staging/orders/rows")).hasContent("monday");
        assertThat(samples.resolve("staging/users/rows")).hasContent("monday");
    }

    /** The record allows the replacement, so the command need not. */
    @Test
    void verifiedTablesArePutInPlaceAndTheOldOnesStayAside() throws IOException {
        JsonObject result = finish(
                DirectoryTables.builder(samples.resolve("moving"), table -> {}, table -> {}),
                "--writer node-1 --if-empty --to moving");

        assertThat(steps).noneMatch(step -> step.startsWith("stage "));
        for (String table : List.of("orders", "users")) {
            assertThat(samples.resolve("moving").resolve(table).resolve("rows")).hasContent("monday");
            assertThat(Path.of(result.string("set_aside"), table, "rows")).hasContent("old");
        }
    }

    @Test
    void theFilesBesideASingleTableAreFound() throws IOException {
        Path table = samples.resolve("one-table/data");

        JsonObject result = finish(
                DirectoryTables.oneTable(table, name -> {}, name -> {}), "single --one-table --to one-table/data");

        assertThat(steps).noneMatch(step -> step.startsWith("stage "));
        assertThat(table.resolve("rows")).hasContent("single");
        assertThat(Path.of(result.string("set_aside"), "data/rows")).hasContent("old");
    }

    private JsonObject finish(DirectoryTablesBuilder node, String options) throws IOException {
        assertThatIOException().isThrownBy(node::open);

        JsonObject result = ToolSampleWriter.restore(samples, options, steps::add)
                .succeeded()
                .json();

        assertThat(result.optionalBoolean("resumed")).contains(true);
        node.open().close();
        return result;
    }
}
