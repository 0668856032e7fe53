package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.NeedsUnix;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tool gives a shard its empty directories back. */
@NeedsUnix("DirectoryTables")
class EmptyDirectoryTest extends RestoreTestBase {

    @BeforeEach
    void backUpAnEmptyDirectory() throws Exception {
        backups.emptyDirectories = List.of("db/marshaller");
        backUp("b1", "orders");
    }

    @Test
    void aRestoreCreatesIt() {
        restore("b1").succeeded();
        assertThat(data("orders/db/marshaller")).isEmptyDirectory();
    }

    @Test
    void anExtractionCreatesItUnlessOneFileIsChosen() throws Exception {
        assertThat(run("extract backups b1 --to all").succeeded().out()).contains("2 files");
        assertThat(home.resolve("all/orders/0/db/marshaller")).isEmptyDirectory();

        run("extract backups b1 --to one --table orders --shard 0 --file a.txt").succeeded();
        assertThat(tree("one")).containsExactly("a.txt");
    }

    @Test
    void theListOfFilesShowsItWithASlash() {
        assertThat(run("show backups b1 --files").succeeded().out()).contains("0  db/marshaller/\n");
    }
}
