package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.testing.TestModes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ExtractedModesTest extends ToolTestBase {

    private Manifest backup;

    @BeforeEach
    void backUp() throws Exception {
        assumeTrue(TestModes.umaskAllowsGroup(home));
        String schema = """
                {"empty_directories":["empty"],"file_modes":{"default":"0640","0600":["jmx"],"4750":["run"]},\
                "directory_modes":{"default":"0700","0750":[""]}}""";
        backups.description = new TableDescription("", schema, "null", "null");
        backup = backups.backup(
                "b1",
                backups.table(
                        "b1",
                        "mq",
                        List.of(List.of(
                                TestBackups.file("jmx", "a"),
                                TestBackups.file("keys/a", "b"),
                                TestBackups.file("run", "c")))));
    }

    private Path shared(String name) throws IOException {
        TestModes.write(home.resolve(name), "2755 /");
        return home.resolve(name);
    }

    @Test
    void theGroupOfASharedDirectoryGetsOnlyWhatItHad() throws Exception {
        Path out = shared("out");

        run("extract backups b1 --to out").succeeded();

        assertThat(TestModes.read(out.resolve("mq")))
                .containsExactly(
                        "2750 /",
                        "2750 0/",
                        "2700 0/empty/",
                        "600 0/jmx",
                        "2700 0/keys/",
                        "640 0/keys/a",
                        "750 0/run",
                        "600 metadata.json");
    }

    @Test
    void aScriptStaysExecutableInANewDirectory() throws Exception {
        run("extract backups b1 --to out --table mq --shard 0").succeeded();

        assertThat(TestModes.read(home.resolve("out/mq/0")))
                .containsExactly("700 /", "700 empty/", "600 jmx", "700 keys/", "600 keys/a", "700 run");
    }

    @Test
    void aSingleFileKeepsTheProtectionOfItsDirectory() throws Exception {
        Path key = shared("key");
        Path script = shared("script");

        run("extract backups b1 --to key --table mq --shard 0 --file keys/a").succeeded();
        run("extract backups b1 --to script --table mq --shard 0 --file run").succeeded();

        assertThat(TestModes.of(key.resolve("a"))).isEqualTo("600");
        assertThat(TestModes.of(script.resolve("run"))).isEqualTo("750");
    }

    @Test
    void aTableIsPrivateUntilItsModesAreKnown() throws Exception {
        Files.delete(home.resolve("backups")
                .resolve(backup.tables().get(0).metadata().orElseThrow().name().value()));
        Path all = shared("all");
        Path shard = shared("shard");

        run("extract backups b1 --to all").failed(ExitCode.DAMAGED, "1 of 2");
        run("extract backups b1 --to shard --table mq --shard 0").succeeded();

        assertThat(TestModes.of(all.resolve("mq~incomplete"))).isEqualTo("2700");
        assertThat(TestModes.of(shard.resolve("mq"))).isEqualTo("2700");
    }
}
