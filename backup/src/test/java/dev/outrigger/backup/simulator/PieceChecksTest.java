package dev.outrigger.backup.simulator;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which second write of a piece the simulator accepts. */
class PieceChecksTest {

    private static final ObjectName MEMBER = new ObjectName("series000000-member~b1");
    private static final ObjectName PIECE = new ObjectName("series000000~b1~run000000000-0.zst");
    private static final byte[] CONTENT = {1};

    private final MemoryStore store = new MemoryStore();
    private final PieceChecks checks =
            new PieceChecks(store, new Damage(), new EncryptionChecks(store, SimulatedKeys.Use.NOBODY), new Coverage());
    private final MemoryStore writer = newProcess();

    private MemoryStore newProcess() {
        MemoryStore client = store.newClient();
        NodeKeys keys = new NodeKeys(List.of(), List.of(), ManifestSigner.NONE);
        client.setHook(checks.watching(new MemoryStore.Hook() {}, keys));
        return client.pieces();
    }

    @BeforeEach
    void writePiece() throws IOException {
        writer.putIfAbsent(MEMBER, new byte[0]);
        writer.putIfAbsent(PIECE, CONTENT);
    }

    @Test
    void itsWriterMayBringARemovedPieceBack() throws IOException {
        newProcess().delete(PIECE);
        writer.putIfAbsent(PIECE, CONTENT);

        assertThatCode(checks::requireRightOperations).doesNotThrowAnyException();
    }

    @Test
    void anotherProcessMayNotUseTheNameEvenForTheSameContent() throws IOException {
        newProcess().delete(PIECE);
        newProcess().putIfAbsent(PIECE, CONTENT);

        assertThatThrownBy(checks::requireRightOperations).hasMessageContaining("written twice");
    }

    @Test
    void itsWriterMayNotReplaceAPiece() throws IOException {
        writer.replace(PIECE, CONTENT);

        assertThatThrownBy(checks::requireRightOperations).hasMessageContaining("written twice");
    }
}
