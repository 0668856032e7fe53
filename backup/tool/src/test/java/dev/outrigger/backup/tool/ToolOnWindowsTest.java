package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.Systems;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.WINDOWS)
class ToolOnWindowsTest extends ToolTestBase {

    @Test
    void aRestoreIsRefusedBeforeItCreatesAnything() throws Exception {
        backups.backup("b1", backups.table("b1", "orders", 1));

        run("restore backups b1 --to node")
                .failed(ExitCode.USAGE, home.resolve("node").toString(), "on Windows", "extract");

        assertThat(home.resolve("node")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HOME/outside", "nul", "rows."})
    void aNameThatWindowsWouldMisreadIsNotExtracted(String pattern) throws Exception {
        String name = pattern.replace("HOME", Systems.withSlashes(home));
        backups.backup("b1", backups.table("b1", "orders", List.of(List.of(TestBackups.file(name, "rows")))));

        Run run = run("extract backups b1 --to out");

        assertThat(run.code()).isNotZero();
        assertThat(run.err()).contains("Windows does not allow its name");
        assertThat(home.resolve("outside")).doesNotExist();
    }

    @Test
    void aPathThatWindowsDoesNotAllowIsAWrongArgument() {
        run("list back|ups").failed(ExitCode.USAGE, "does not allow");
    }
}
