package dev.outrigger.backup.internal.repository.series;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.TestPieces;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.format.names.PieceName;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Incremental backups are turned on or off while a backup is unfinished, or get another signing key. */
class ChangedPolicyTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNextAttemptFollowsTheNewPolicy(boolean wasIncremental, @TempDir Path directory) throws Exception {
        TestLocation location = new TestLocation(directory);
        PieceSettings incremental = TestPieces.withoutEmbedding(5, directory);
        location.pieces = wasIncremental ? incremental : PieceSettings.NONE;
        String last = "COMMIT shard-0-empty-b1" + (wasIncremental ? ".pieces" : ".tar.zst");
        location.crashAfter(last, "node-1", "b1", "users", "empty");
        location.pieces = wasIncremental ? PieceSettings.NONE : incremental;

        location.attempt(location.store, "node-1", "b1", "users", "empty").run();

        assertThat(location.cleanUp().orphans()).isZero();
        assertThat(location.verify("b1").isFine()).isTrue();
        assertThat(location.store.pieces().list("", "", 1_000).stream()
                        .anyMatch(object -> PieceName.parse(object.name()).isPresent()))
                .isNotEqualTo(wasIncremental);
    }

    @Test
    void theLogNamesTheSignatureIfANewKeyEndsASeries(@TempDir Path directory) throws Exception {
        TestLocation location = new TestLocation(directory, ManifestSigner.with(SigningKey.of(new byte[16])));
        location.pieces = TestPieces.withoutEmbedding(5, directory);
        location.backup("b1");
        TestLocation changed =
                location.withKey(ManifestSigner.with(SigningKey.of("the key of the next year".getBytes(UTF_8))));
        changed.pieces = location.pieces;
        RecordingControl control = new RecordingControl();

        changed.attempt(changed.store, "node-1", "b2", control).run();

        assertThat(control.messages()).anyMatch(line -> line.matches("begins series .* lacks the current signature.*"));
    }
}
