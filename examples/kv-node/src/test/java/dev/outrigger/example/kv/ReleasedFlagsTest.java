package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.FlagFacts;
import dev.outrigger.testing.ReleasedFacts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command lines of each release of kv-node still work. */
final class ReleasedFlagsTest {

    @Test
    void eachReleasedFlagIsAccepted() throws IOException {
        ReleasedFacts flags = FlagFacts.list("kv-node");

        flags.assertKeptIn(FlagFacts.of(KvNode.class, Options::parse, flags));
    }

    @Test
    @Tag("integration")
    void thePasswordOfTheKeystoreMayComeFromTheEnvironment(@TempDir Path directory) {
        try (NodeProcess node = NodeProcess.startWith(directory, "KV_KEYSTORE_PASSWORD=password")) {
            assertThat(node.get("/api/v1/secrets").statusCode())
                    .as("a node with KV_KEYSTORE_PASSWORD has a keystore")
                    .isEqualTo(200);
        }
    }
}
