package dev.outrigger.backup.internal.replacement;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.manifest.BadManifestException;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.retention.Holds;
import dev.outrigger.backup.internal.retention.WriterBackup;
import dev.outrigger.backup.internal.retention.WriterBackups;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads the records at a location for one search. */
record StoredRecords(BackupRepository repository, BackupContext context, ReplacementState state)
        implements OlderBackups.Records {

    @Override
    public NavigableSet<Long> holds(WriterName writer) throws IOException {
        Holds holds = Holds.read(repository, writer);
        if (!holds.mayHaveExpired()) {
            return holds.sequences();
        }
        try {
            List<WriterBackup> backups = new WriterBackups(context, repository, writer).read();
            return backups.stream()
                    .flatMap(backup -> backup.hold().stream())
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (BadManifestException e) {
            return holds.sequences();
        }
    }

    @Override
    public boolean namesThisNode(BackupId backup) throws IOException {
        try {
            return repository.manifests().backup(backup).stream()
                    .flatMap(manifest -> manifest.completedTables().stream())
                    .flatMap(table -> table.shards().stream())
                    .anyMatch(shard -> shard.node().equals(context.nodeId()));
        } catch (BadManifestException e) {
            throw new IOException("the manifest of backup " + backup + " has changed during the search", e);
        }
    }

    /** A location without the hold may be a copy, which also has the backups that the node has made since. */
    @Override
    public boolean hadOwnBackups(Set<BackupId> unreadable) throws IOException {
        if (state.held().contains(repository.location())) {
            return !holds(context.writer()).isEmpty();
        }
        return repository.index().entries(context.writer()).stream()
                .anyMatch(entry -> !state.backedUp() || unreadable.contains(entry.id()));
    }
}
