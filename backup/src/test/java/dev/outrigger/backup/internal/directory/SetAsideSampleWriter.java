package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.host.ReplacedTables;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Writes the sample for {@link ReleasedSetAsideTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class SetAsideSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("set-aside", SetAsideSampleWriter::write);
    static final Instant TIME = Instant.parse("2026-11-21T12:00:00Z");

    @Test
    void twoCopiesOfATableAndTheRemainsOfAThird() throws Exception {
        SAMPLE.writeNext();
    }

    static DirectoryTables open(Path directory) throws IOException {
        return new TestVolume(directory)
                .under(DirectoryTables.builder(directory.resolve("tables"), table -> {}, table -> {}))
                .open();
    }

    static ReplacedTables copiesAt(Instant time, DirectoryTables tables) {
        ReplacedTables replaced = TableLayout.of(tables).replacedTables().get(0);
        replaced.useClock(InstantSource.fixed(time));
        return replaced;
    }

    private static void write(Path directory) throws Exception {
        TestFiles.write(directory.resolve("tables/orders/rows"), "first");
        try (DirectoryTables tables = open(directory)) {
            ReplacedTables replaced = copiesAt(TIME, tables);
            for (String version : new String[] {"second", "third"}) {
                tables.commit(TestHost.stage(tables, version, ORDERS, true, Map.of("rows", version)));
                tables.drop(new RestoreId(version), ORDERS);
            }
            TestFiles.write(directory.resolve("tables/users/rows"), "acknowledged");
            TableName users = new TableName("users");
            tables.commit(TestHost.stage(tables, "r1", users, true, Map.of("rows", "new")));
            tables.drop(new RestoreId("r1"), users);
            replaced.discard(replaced.copies().get(0));
        }
    }
}
