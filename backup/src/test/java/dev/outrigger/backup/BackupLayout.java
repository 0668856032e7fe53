package dev.outrigger.backup;

import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import java.nio.file.Path;

/** How a backup of a few small shards is stored. All but the first are incremental. */
public enum BackupLayout {
    FULL(0),
    LIST_FILES(0),

    /** The budget runs out after two piece lists. */
    PARTLY_EMBEDDED(600),

    EMBEDDED(ManifestCodec.MAX_EMBEDDED_BYTES);

    public final int embeddedBytes;

    BackupLayout(int embeddedBytes) {
        this.embeddedBytes = embeddedBytes;
    }

    /** Returns the layout of the history with a seed. */
    public static BackupLayout ofSeed(long seed) {
        return values()[Math.floorMod(seed, values().length)];
    }

    /** Returns the layout that a backup has. */
    public static BackupLayout of(Manifest backup) {
        if (backup.series().isEmpty()) {
            return FULL;
        }
        if (backup.files().noneMatch(BackupFile::isEmbedded)) {
            return LIST_FILES;
        }
        return backup.files().allMatch(BackupFile::isEmbedded) ? EMBEDDED : PARTLY_EMBEDDED;
    }

    /** Returns the settings of a node that stores the backups of a rule in this layout. */
    public PieceSettings pieces() {
        return this == FULL
                ? PieceSettings.NONE
                : new PieceSettings(
                        (location, rule) -> 5,
                        PieceSettings.MAX_PIECE_BYTES,
                        Path.of("unused"),
                        BasePieceMemoryLimit::new,
                        embeddedBytes);
    }
}
