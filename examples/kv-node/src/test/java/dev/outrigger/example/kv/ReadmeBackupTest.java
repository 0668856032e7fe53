package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.PageCommands;
import dev.outrigger.testing.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's backup and restore as they are printed, on a node with the options of the quick start. */
@Tag("integration")
class ReadmeBackupTest {

    @Test
    void theGreetingComesBack(@TempDir Path directory) throws IOException {
        Programs.path("curl");
        Programs.path("redis-cli");
        PageCommands readme = PageCommands.of("README.md", directory);
        try (NodeProcess node = NodeProcess.startWith(directory, List.of(), List.of())) {
            readme.set("API", "http://127.0.0.1:" + node.opsPort() + "/api/v1");
            readme.define("redis-cli() { command redis-cli -p " + node.respPort() + " \"${@:3}\"; }");

            readme.follow("A backup and its restore");

            assertThat(readme.run("redis-cli -p 6000 get greeting")).isEqualTo("hello\n");
        }
    }
}
