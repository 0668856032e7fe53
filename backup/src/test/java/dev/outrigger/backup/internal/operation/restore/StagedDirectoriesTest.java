package dev.outrigger.backup.internal.operation.restore;

import static dev.outrigger.backup.internal.operation.restore.RestoreFixture.ORDERS;
import static dev.outrigger.backup.internal.operation.restore.RestoreFixture.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.TestTables;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.store.ObjectName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a restart, a shard counts as staged only with all its files and empty directories. */
class StagedDirectoriesTest {

    @Test
    void aShardThatHasLostAnEmptyDirectoryOrAFileIsNotStaged(@TempDir Path directory) throws Exception {
        TestTables tables = new TestTables(directory);
        TableDownload download =
                new TableDownload(RestoreFixture.context(tables, new MemoryPlanStore(), 1), RESTORE, ORDERS);
        BackupFile archive = new BackupFile(new ObjectName("archive"), 0, Sha256.of(new byte[0]), Recipients.NONE);
        ManifestShard shard =
                new ManifestShard(0, Optional.empty(), archive, 0, 1, "n1", Optional.empty()).withEmptyDirectories(1);
        Path staged = tables.stage(RESTORE, ORDERS, 0);
        Path file = Files.createFile(Files.createDirectory(staged.resolve("db")).resolve("part"));
        assertThat(download.isStaged(shard)).isFalse();

        Files.createDirectory(staged.resolve("db/marshaller"));
        assertThat(download.isStaged(shard)).isTrue();

        Files.delete(file);
        assertThat(download.isStaged(shard)).isFalse();
    }
}
