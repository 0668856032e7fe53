package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.settings.Settings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SameDiskTest {

    @TempDir
    Path directory;

    @Test
    void theDefaultRootAndOneBesideTheDataAreOnItsDisk() throws Exception {
        assertThat(warning(Map.of()).orElseThrow()).contains("backups", "would be lost with it", "--backup-root");
        assertThat(warning(Map.of(), "--backup-root=" + directory.getParent())).isPresent();
        assertThat(warning(
                        Map.of("backup-location", directory.resolve("not/yet").toString())))
                .isPresent();
    }

    @Test
    void aBucketIsNot() throws Exception {
        assertThat(warning(Map.of(), "--backup-root=s3://backups/kv")).isEmpty();
        assertThat(warning(Map.of("backup-location", "s3://backups/kv"))).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anotherFileSystemIsNot() throws Exception {
        assertThat(warning(Map.of(), "--backup-root=/proc")).isEmpty();
    }

    private Optional<String> warning(Map<String, String> settings, String... arguments) throws UsageException {
        Options options = Options.parse(Settings.of(settings), arguments);
        return options.backups().sameDiskWarning(directory, options.settings());
    }
}
