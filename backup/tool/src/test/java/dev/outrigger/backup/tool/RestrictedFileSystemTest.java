package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.directory.StoppedTables;
import dev.outrigger.testing.TmpfsMount;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;

/** The tool restores on the file systems on which a node makes backups. */
class RestrictedFileSystemTest extends RestoreTestBase {

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void restoreAndExtractNeedNoTemporaryDirectory() throws Exception {
        backUp("b1", "users");
        Files.createSymbolicLink(home.resolve("tmp"), Path.of("/proc")); // Not even root can create files there.

        inProcessOfItsOwn("restore backups b1 --to " + DATA).succeeded();
        inProcessOfItsOwn("extract backups b1 --to out").succeeded();

        assertThat(data("users/a.txt")).hasContent("b1");
        assertThat(TestBackups.tree(home)).contains("out/users/0/a.txt").noneMatch(file -> file.contains("zstd"));
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void aTemporaryDirectoryMayBeMountedNoexec() throws Throwable {
        backUp("b1", "users");

        mounted("tmp", "noexec", () -> {
            inProcessOfItsOwn("restore backups b1 --to " + DATA).succeeded();
            inProcessOfItsOwn("restore backups b1 --to tmp/data").failed(ExitCode.FAILED, "state directory");
        });
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aVolumeThatReportsNoSizeIsNotFull() throws Throwable {
        backUp("b1", "users");

        mounted("node", "size=0", () -> restore("b1").succeeded());
    }

    @Test
    void aDirectoryThatCannotBeLockedNeedsAnOption() throws Exception {
        backUp("b1", "users");
        Files.createDirectories(data(".outrigger").resolve(StoppedTables.LOCK));

        restore("b1").failed(ExitCode.TARGET, "add --allow-unlocked");
        restore("b1 --allow-unlocked").succeeded();

        assertThat(data("users/a.txt")).hasContent("b1");
    }

    @Test
    void thatOptionDoesNotOverrideTheLockOfANode() throws Exception {
        backUp("b1", "users");
        Files.createDirectories(data(""));
        DirectoryTables node = openNode(false);

        try (node) {
            restore("b1 --allow-unlocked").failed(ExitCode.USAGE, "is used by a node");
        }
    }

    private void mounted(String name, String options, Executable test) throws Throwable {
        TmpfsMount mount = TmpfsMount.mountOrSkip(Files.createDirectory(home.resolve(name)), options);
        try (mount) {
            test.execute();
        }
    }

    private Run inProcessOfItsOwn(String line) throws Exception {
        ProcessBuilder tool = Run.java(
                home,
                "-Djava.io.tmpdir=" + home.resolve("tmp"),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                BackupTool.class.getName());
        tool.command().addAll(List.of(line.split(" ")));
        return Run.of(tool);
    }
}
