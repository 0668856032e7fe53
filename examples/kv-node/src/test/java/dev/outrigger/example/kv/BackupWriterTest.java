package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class BackupWriterTest {

    private static final Settings NONE = Settings.of(Map.of());

    @TempDir
    Path data;

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theNameOfAPlaceIsTheSameInEveryRelease() {
        assertThat(BackupWriter.derive("db1", Path.of("/var/lib/kv"))).isEqualTo("kv-node-db1-3fbe766faf39");
    }

    @Test
    void theNameDependsOnHostAndAbsolutePath() {
        assertThat(BackupWriter.derive("db1", Path.of("a/../kv")))
                .isEqualTo(BackupWriter.derive("db1", Path.of("kv").toAbsolutePath()))
                .isNotEqualTo(BackupWriter.derive("db2", Path.of("kv")))
                .isNotEqualTo(BackupWriter.derive("db1", Path.of("kv2")));
    }

    @Test
    void anyHostNameGivesAValidNameOfItsOwn() {
        String host = "bücher ".repeat(30);
        assertThat(BackupWriter.derive(host + 1, data))
                .matches("[A-Za-z0-9._-]{1,96}")
                .isNotEqualTo(BackupWriter.derive(host + 2, data));
    }

    @Test
    void aNameThatWouldBeLostIsPointedOutUntilItIsSet() throws Exception {
        NodeId.loadOrCreate(data, "kv-node-random");
        Settings named = Settings.of(Map.of(BackupWriter.SETTING, "kv-node-random"), List.of(BackupWriter.SETTING));

        assertThat(BackupWriter.warning(NONE, data).orElseThrow())
                .endsWith("Set OUTRIGGER_BACKUP_WRITER to kv-node-random.");
        assertThat(BackupWriter.warning(named, data)).isEmpty();
    }

    @Test
    void aDerivedNameNeedsNoWarning() throws Exception {
        NodeId.loadOrCreate(data, BackupWriter.derive(data));

        assertThat(BackupWriter.warning(NONE, data)).isEmpty();
    }
}
