package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.BackupSummaries;
import dev.outrigger.backup.internal.repository.BackupSummary;
import dev.outrigger.backup.internal.repository.BackupSummary.Detail;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The backups in the index of one writer at one location.
 *
 * @param readable the newest first
 * @param unreadable the entries whose manifest cannot be read, the oldest first
 */
record IndexedBackups(List<BackupEntry> readable, List<WriterIndexEntry> unreadable) {

    static final IndexedBackups NONE = new IndexedBackups(List.of(), List.of());

    static final Comparator<BackupEntry> NEWEST_FIRST =
            Comparator.comparing(backup -> backup.contents().orElseThrow(), BackupContents.NEWEST_FIRST);

    /** @param afresh accepts the backups whose manifest is read even if the cache has it */
    static IndexedBackups read(BackupRepository repository, WriterName writer, Predicate<BackupId> afresh)
            throws IOException {
        List<WriterIndexEntry> index = repository.index().entries(writer);
        ManifestBatchReader manifests = repository.listedManifests();
        BackupSummaries summaries = repository.summaries();
        Map<BackupId, BackupContents> found = new ConcurrentHashMap<>();
        List<ManifestBatchReader.Entry> unknown = new ArrayList<>();
        for (ManifestBatchReader.Entry listed :
                manifests.list(index.stream().map(WriterIndexEntry::id).toList())) {
            summaries
                    .cached(listed, VerificationHistory.NONE, Detail.CONTENTS)
                    .filter(any -> !afresh.test(listed.id()))
                    .ifPresentOrElse(summary -> found.put(listed.id(), summary.contents()), () -> unknown.add(listed));
        }
        unknown.removeIf(manifests::isKnownTombstone);
        Set<BackupId> unreadable = ConcurrentHashMap.newKeySet();
        manifests.map(unknown, listed -> listed, listed -> {
            try {
                Optional<BackupSummary> read =
                        summaries.readOrMalformed(listed, VerificationHistory.NONE, Detail.CONTENTS);
                read.ifPresent(summaries::keep);
                read.ifPresent(summary -> found.put(listed.id(), summary.contents()));
            } catch (BadManifestException e) {
                unreadable.add(listed.id());
            } catch (StoreException e) {
                if (!e.isPermanent()) {
                    throw e;
                }
                unreadable.add(listed.id());
            }
            return listed;
        });
        String location = repository.location().toString();
        return new IndexedBackups(
                index.stream()
                        .flatMap(entry -> Stream.ofNullable(found.get(entry.id()))
                                .filter(backup -> backup.isIndexedAs(writer, entry)))
                        .map(backup -> BackupEntry.of(backup, location, Optional.empty()))
                        .sorted(NEWEST_FIRST)
                        .toList(),
                index.stream().filter(entry -> unreadable.contains(entry.id())).toList());
    }

    /** Returns empty for a tombstone. */
    static Optional<BackupEntry> asBackup(BackupRepository repository, Optional<Manifest> manifest) {
        return manifest.filter(found -> found.status().isBackup())
                .map(found -> BackupEntry.of(found, repository.location().toString(), Optional.empty()));
    }
}
