package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** A working directory with the location {@code backups}, and the data directory {@code node/data}, which does not exist yet. */
@NeedsUnix("DirectoryTables")
abstract class RestoreTestBase extends ToolTestBase {

    static final String DATA = "node/data";

    /** In each table, {@code a.txt} has the id of the backup. */
    final Manifest backUp(String id, String... names) throws Exception {
        List<ManifestTable> tables = new ArrayList<>();
        for (String name : names) {
            tables.add(backups.table(
                    id, name, List.of(List.of(TestBackups.file("a.txt", id), TestBackups.file("sub/b.txt", name)))));
        }
        return backups.backup(id, tables.toArray(ManifestTable[]::new));
    }

    final Run restore(String options) {
        return run("restore backups --to " + DATA + " " + options);
    }

    /** Ends the tool before the first step that passes a test. Like a kill, an error lets it clean up nothing. Tells whether it has. */
    final boolean killAt(Predicate<String> step, String options) {
        AtomicBoolean isKilled = new AtomicBoolean();
        Run run = Run.withSteps(
                home,
                next -> {
                    if (isKilled.get() || step.test(next)) {
                        isKilled.set(true);
                        throw new InternalError("killed before: " + next);
                    }
                },
                ("restore backups --to " + DATA + " " + options).split(" "));
        assertThat(run.code()).as(run.err()).isEqualTo(isKilled.get() ? 1 : 0);
        return isKilled.get();
    }

    final Path data(String path) {
        return home.resolve(DATA).resolve(path).normalize();
    }

    final void write(String path, String content) throws IOException {
        Files.createDirectories(data(path).getParent());
        Files.writeString(data(path), content);
    }

    final DirectoryTables openNode(boolean isOneTable) throws IOException {
        return (isOneTable
                        ? DirectoryTables.oneTable(data(""), table -> {}, table -> {})
                        : DirectoryTables.builder(data(""), table -> {}, table -> {}))
                .open();
    }

    /** Leaves what a node leaves if it is killed between the two renames of its own restore. */
    final void interruptNode(String own, String table) throws IOException {
        String staging = own + "/restores/r1." + table;
        write(staging + "/exchanging", "");
        write(staging + "/replaced/a.txt", "old");
        write(staging + "/shard-0/a.txt", "of the node's restore");
        write(staging + "/shard-0/.outrigger-restore", "r1");
    }
}
