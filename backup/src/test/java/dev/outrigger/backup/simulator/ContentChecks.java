package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that each shard of a new backup has the files of its snapshot. Used by one thread at a time. */
final class ContentChecks {

    private static final int MAX_BYTES = 1 << 20;

    private final MemoryStore store;
    private final PieceChecks pieces;
    private final SkipChecks skips;
    private final Map<WriterName, SimulatedTables> sources = new HashMap<>();

    /** The content of each file by its path, for each shard that was ever committed. */
    private final Map<ObjectName, Map<String, String>> stored = new HashMap<>();

    private final Set<ObjectName> outdated = new HashSet<>();

    ContentChecks(MemoryStore store, PieceChecks pieces, SkipChecks skips) {
        this.store = store;
        this.pieces = pieces;
        this.skips = skips;
    }

    void addWriter(SimulatedWriter writer) {
        sources.put(writer.name(), writer.tables());
    }

    /** Reads all files of a new backup. A piece that the history has damaged counts as it was written. */
    void require(Manifest backup) throws IOException {
        Map<ObjectName, byte[]> files = new HashMap<>();
        for (BackupFile file : backup.files().toList()) {
            byte[] bytes = (file.isEmbedded() ? file.embedded() : store.read(file.name(), MAX_BYTES))
                    .filter(content -> Sha256.of(content).equals(file.sha256()))
                    .orElseThrow(() -> new Violation("a new backup is damaged", file.name()));
            List<KeyPair> recipients = Piece.isList(file.name()) ? List.of() : NodeKeys.recipientsOf(backup);
            files.put(file.name(), StandardTools.decrypt(file.name(), bytes, recipients));
        }
        SimulatedTables source = sources.get(backup.origin().orElseThrow().writer());
        for (ManifestTable table : backup.tables()) {
            if (!SimulatedTables.isComplete(table)) {
                throw new Violation("a shard is missing in a new backup", table);
            }
            for (ManifestShard shard : table.shards()) {
                ObjectName file = shard.file().name();
                byte[] tar = Piece.isList(file)
                        ? pieces.read(backup, file, files.get(file))
                        : StandardTools.decompress(file, files.get(file));
                stored.put(file, StandardTools.extract(file, tar));
                skips.require(backup, file, source.snapshotOf(shard), stored.get(file));
                if (!stored.get(file).equals(source.snapshotOf(shard).contents())) {
                    outdated.add(file);
                }
            }
        }
    }

    /** Returns whether a backup has skipped a file of a table that had changed. The fingerprint of the host shows that. */
    boolean isOutdated(ManifestTable table) {
        return table.files().map(BackupFile::name).anyMatch(outdated::contains);
    }

    /** Returns the content of each file of a shard by its path, as it was committed. */
    Map<String, String> of(ManifestShard shard) {
        return stored.get(shard.file().name());
    }
}
