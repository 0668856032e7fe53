package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsUnix("symbolic links")
final class DescriptorTargetsTest {

    @TempDir
    private Path links;

    private void open(int from, int to, IntFunction<String> target) throws IOException {
        for (int number = from; number < to; number++) {
            Files.createSymbolicLink(links.resolve(Integer.toString(number)), Path.of(target.apply(number)));
        }
    }

    @Test
    void theFilesOfADirectoryAreOneGroup() throws IOException {
        open(0, 20, number -> "socket:[" + number + "]");
        open(20, 100, number -> "/data/spool/" + number + ".tmp");

        assertThat(new DescriptorTargets(links).describe(100))
                .hasValue("About 80% of the open ones are files in /data/spool, such as /data/spool/99.tmp.");
    }

    @Test
    void aSampleOfManyDescriptorsFindsTheSocketsAndSkipsFreeNumbers() throws IOException {
        open(0, 300, number -> "/opt/lib/" + number + ".jar");
        open(400, 1300, number -> "socket:[" + number + "]");

        assertThat(new DescriptorTargets(links).describe(1300)).hasValue("About 75% of the open ones are sockets.");
    }

    @Test
    void aSystemWithoutTheLinksTellsNothing() {
        assertThat(new DescriptorTargets(links.resolve("none")).describe(100)).isEmpty();
    }
}
