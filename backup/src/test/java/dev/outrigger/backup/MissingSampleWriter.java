package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.ReleasedSample;
import org.junit.jupiter.api.Test;

/** Writes the sample for {@link ReleasedMissingTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class MissingSampleWriter {

    static final ReleasedSample SAMPLE =
            new ReleasedSample("missing", root -> StateSampleWriter.save(root, MissingSampleWriter::loseAll));

    @Test
    void whatANodeKnowsToBeMissing() throws Exception {
        SAMPLE.writeNext();
    }

    private static void loseAll(ReplaceableNode host) throws Exception {
        host.close();
        MissingBackupTest.empty(host.node.store().newClient());
        host.policy = StateSampleWriter.DAILY;
        host.settings = builder -> builder.signingKey("the signing key of tests".getBytes(US_ASCII));
        host.start();

        host.policy = BackupPolicy.at(TEST_LOCATION);
        host.settings = builder -> builder;
        host.restart();
        host.backUp("tuesday");
        host.close();
    }
}
