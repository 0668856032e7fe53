package dev.outrigger.example.raft;

import dev.outrigger.testing.FlagFacts;
import dev.outrigger.testing.ReleasedFacts;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The command lines of each release of raft-kv still work. */
final class ReleasedFlagsTest {

    @Test
    void eachReleasedFlagIsAccepted() throws IOException {
        ReleasedFacts flags = FlagFacts.list("raft-kv");

        flags.assertKeptIn(FlagFacts.of(RaftKv.class, Options::parse, flags));
    }
}
