package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a process that replaces a table again and again. Until then no other one can open the tables. */
@NeedsUnix("DirectoryTables")
@Tag("integration")
class KilledHostTest {

    @TempDir
    Path directory;

    @Test
    void aKilledProcessLeavesOneWholeTable() throws Exception {
        TestHost host = new TestHost(directory.resolve("data"));
        host.write("orders/1.log", "first");
        for (int kill = 0; kill < 5; kill++) {
            killAfter(Duration.ofMillis(5 * kill), host, "k" + kill);
            try (DirectoryTables tables = host.start(step -> {})) {
                assertThat(host.contents(ORDERS)).isIn(KilledHost.table("version 0"), KilledHost.table("version 1"));
                for (Staging left : tables.staged()) {
                    tables.abort(left.restore(), left.table());
                }
            }
            assertThat(host.leftovers()).isEmpty();
            assertThat(host.contents(ORDERS)).hasSize(KilledHost.FILES);
        }
    }

    /** Starts a process, and kills it some time after its first restore. */
    private void killAfter(Duration delay, TestHost host, String restores) throws Exception {
        Path output = directory.resolve("output");
        Process process = ChildJvm.of(KilledHost.class, host.root, restores)
                .processBuilder()
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            await("a restore")
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> hasRestored(host, restores) || !process.isAlive());
            assertThatIOException()
                    .as("the tables of a running process")
                    .isThrownBy(() -> host.builder().open())
                    .withMessageStartingWith(
                            "Another process uses the data directory " + host.root + ": a node, or the backup tool");
            assertThat(process.waitFor(delay.toMillis(), TimeUnit.MILLISECONDS))
                    .as(Files.readString(output))
                    .isFalse();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static boolean hasRestored(TestHost host, String restores) throws IOException {
        Path rounds = host.root.resolve("rounds");
        return Files.exists(rounds) && Files.readString(rounds).startsWith(restores);
    }
}
