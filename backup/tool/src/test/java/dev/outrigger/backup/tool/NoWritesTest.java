package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.s3.S3Environment;
import dev.outrigger.testing.NeedsUnix;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NoWritesTest extends ToolTestBase {

    /** Root can write to a read-only directory. But even a file that is removed at once changes the time of its directory. */
    @Test
    @NeedsUnix("file modes")
    void noCommandChangesAReadOnlyDirectory() throws Exception {
        backups.small("b1");
        backups.small("bad");
        backups.backup("plain", backups.table("plain", "users", 1));
        TestBackups.flipByte(home.resolve("backups/shard-0-users-bad.tar.zst"));
        Files.writeString(home.resolve("backups/.leftover.tmp"), "");
        Files.setPosixFilePermissions(backups.directory, PosixFilePermissions.fromString("r-x------"));
        Files.setLastModifiedTime(backups.directory, FileTime.fromMillis(0));

        for (String line : List.of(
                "list backups",
                "show backups b1 --files",
                "verify backups b1",
                "extract backups b1 --to out",
                "restore backups plain --to data",
                "restore backups plain --to data --replace")) {
            run(line).succeeded();
        }
        run("verify backups bad").failed(ExitCode.DAMAGED, "is damaged");

        assertThat(Files.getLastModifiedTime(backups.directory).toMillis()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"backups", "backups/out", "backups/a/b", "x/../backups/out", "link/out"})
    @NeedsUnix("symbolic links")
    void theTargetIsNeverInTheLocation(String target) throws Exception {
        backups.backup("b1");
        Files.createSymbolicLink(home.resolve("link"), backups.directory);

        run("extract backups b1 --to " + target).failed(ExitCode.USAGE, "is in the location");
        run("extract link b1 --to " + target).failed(ExitCode.USAGE, "is in the location");
        assertThat(tree("backups")).containsExactly("b1-cluster-metadata.json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"backups", "backups/out", "backups/a/b", "link/out"})
    @NeedsUnix("symbolic links")
    void aRestoreIsNeverInTheLocation(String target) throws Exception {
        backups.backup("b1", backups.table("b1", "data", 1));
        Files.createSymbolicLink(home.resolve("link"), backups.directory);
        List<String> before = tree("backups");

        run("restore backups b1 --replace --to " + target).failed(ExitCode.USAGE, "to which the tool never writes");
        run("restore backups b1 --replace --one-table --to " + target)
                .failed(ExitCode.USAGE, "to which the tool never writes");
        assertThat(tree("backups")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStoreOfTheToolRefusesEachWrite(boolean inPieces) throws Exception {
        try (ReadOnlyStores stores = new ReadOnlyStores(
                new StoreAddress(Optional.empty(), Optional.empty()), S3Environment.ofProcess(), System::nanoTime)) {
            ObjectStore location = stores.open(Location.parse(backups.directory.toString()));
            ObjectStore store = inPieces ? location.pieces() : location;
            ObjectName name = new ObjectName("a");

            assertThatThrownBy(() -> store.create(name, 1)).hasMessageContaining("never writes");
            assertThatThrownBy(() -> store.putIfAbsent(name, new byte[1])).hasMessageContaining("never writes");
            assertThatThrownBy(() -> store.replace(name, new byte[1])).hasMessageContaining("never writes");
            assertThatThrownBy(() -> store.delete(name)).hasMessageContaining("never writes");
            assertThatThrownBy(() -> store.removeUnfinished("", false)).hasMessageContaining("never writes");
            assertThatThrownBy(() -> store.probe("owner")).hasMessageContaining("never writes");
        }
    }
}
