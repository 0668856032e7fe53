package dev.outrigger.example.kv;

import dev.outrigger.testing.FlagFacts;
import dev.outrigger.testing.ReleasedFacts;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The command lines of each release of kv-node still work. */
final class ReleasedFlagsTest {

    @Test
    void eachReleasedFlagIsAccepted() throws IOException {
        ReleasedFacts flags = FlagFacts.list("kv-node");

        flags.assertKeptIn(FlagFacts.of(KvNode.class, Options::parse, flags));
    }
}
