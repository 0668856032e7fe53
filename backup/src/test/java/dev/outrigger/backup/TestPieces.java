package dev.outrigger.backup;

import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.context.PieceSettings;
import java.nio.file.Path;

/** Settings of incremental backups with tiny pieces. */
public final class TestPieces {

    private static final int PIECE_BYTES = 2_048;

    private TestPieces() {}

    /** Returns settings with which each piece list and each table's metadata is a file, so that a test can damage it or wait for it. */
    public static PieceSettings withoutEmbedding(int seriesLength, Path directory) {
        return embedding(0, seriesLength, directory);
    }

    public static PieceSettings embedding(int bytes, int seriesLength, Path directory) {
        return new PieceSettings(
                (at, rule) -> seriesLength, PIECE_BYTES, directory.resolve("spool"), BasePieceMemoryLimit::new, bytes);
    }
}
