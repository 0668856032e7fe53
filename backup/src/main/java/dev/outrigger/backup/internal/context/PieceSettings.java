package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.store.Location;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;

/**
 * The settings of incremental backups.
 *
 * @param seriesLength tells how many backups of a rule share their pieces at a location; 0 if they are full backups
 * @param maxPieceBytes how many bytes of the tar one piece holds at most. All other lengths of pieces follow from it
 * @param spoolDirectory for long lists of pieces; need not exist
 * @param reuseLimit creates a separate limit for each job, so that no job waits for the shards of another one whose store hangs
 * @param embeddedBytes by how much embedded files may lengthen a manifest
 */
public record PieceSettings(
        ToIntBiFunction<Location, RuleName> seriesLength,
        int maxPieceBytes,
        Path spoolDirectory,
        Supplier<BasePieceMemoryLimit> reuseLimit,
        int embeddedBytes) {

    /** Eight pieces fit into 32 MiB, and each piece is one request. */
    public static final int MAX_PIECE_BYTES = 4 << 20;

    /** The settings of a node that makes only full backups. */
    public static final PieceSettings NONE = new PieceSettings((location, rule) -> 0, MAX_PIECE_BYTES, Path.of(""));

    /** Creates the settings of a node, with the usual limits. */
    public PieceSettings(ToIntBiFunction<Location, RuleName> seriesLength, int maxPieceBytes, Path spoolDirectory) {
        this(seriesLength, maxPieceBytes, spoolDirectory, BasePieceMemoryLimit::new, ManifestCodec.MAX_EMBEDDED_BYTES);
    }
}
