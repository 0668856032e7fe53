package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.context.Ticker;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.ManifestName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.KnownPrefixes;
import dev.outrigger.backup.internal.store.S3Location;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the manifests and records of all backups at a location, without the files of their tables where it can.
 *
 * <p>An id can begin like any of those files, so only a listing of all names is sure to find each manifest. It leaves the {@link KnownPrefixes}.
 * For a while, further lists ask only for the ids that nodes make, those in the indexes of the known writers, and the known others. They miss a
 * new backup only if a client has chosen its id, and no known writer has indexed it. Used by one thread, once.
 */
final class CatalogListing {

    /** How long the known prefixes count. */
    static final Duration MAX_AGE = Duration.ofMinutes(10);

    /** With fewer files of tables, one listing of all names costs less than the further requests. */
    static final int MIN_DATA_FILES = 100;

    /** Listings by prefix hold their names in memory. */
    static final int MAX_OTHER_FILES = 30_000;

    private static final List<String> GENERATED = List.of(BackupId.SCHEDULED_PREFIX, BackupId.MANUAL_PREFIX);

    private final BackupRepository repository;
    private final WriterName writer;
    private final Ticker ticker;
    private final Set<String> indexes = new HashSet<>();
    private final Set<BackupId> indexed = new HashSet<>();
    private final Set<BackupId> chosen = new HashSet<>();
    private long dataFiles;
    private long otherFiles;

    /** @param writer of this node, which is known even before its first backup */
    CatalogListing(BackupRepository repository, WriterName writer, Ticker ticker) {
        this.repository = repository;
        this.writer = writer;
        this.ticker = ticker;
    }

    /** Visits the files of each backup ascending by name. */
    void forEach(BackupRepository.Visitor visitor) throws IOException {
        long now = ticker.nanoTime();
        Optional<KnownPrefixes> recent =
                repository.summaries().knownPrefixes().filter(known -> now - known.listedAt() < MAX_AGE.toNanos());
        if (recent.isPresent()) {
            listKnown(recent.get(), visitor);
            return;
        }
        repository.forEach((file, object) -> {
            note(file);
            visitor.visit(file, object);
        });
        // A directory reads all its names for any prefix.
        if (repository.location() instanceof S3Location
                && dataFiles > MIN_DATA_FILES + otherFiles
                && otherFiles <= MAX_OTHER_FILES) {
            indexes.add(WriterIndexEntry.prefix(writer));
            chosen.removeAll(indexed);
            repository.summaries().keep(new KnownPrefixes(now, indexes, chosen));
        }
    }

    private void note(RepositoryFileName file) {
        if (file instanceof DataFileName) {
            dataFiles++;
        } else if (++otherFiles <= MAX_OTHER_FILES) {
            if (file instanceof WriterIndexEntry entry) {
                indexes.add(entry.writerPrefix());
                indexed.add(entry.id());
            } else if (file instanceof ManifestName manifest && isChosen(manifest.id())) {
                chosen.add(manifest.id());
            }
        }
    }

    private static boolean isChosen(BackupId id) {
        return GENERATED.stream().noneMatch(id.value()::startsWith);
    }

    private void listKnown(KnownPrefixes known, BackupRepository.Visitor visitor) throws IOException {
        chosen.addAll(known.unindexed());
        list(known.indexes().stream(), (file, object) -> {
            if (file instanceof WriterIndexEntry entry && isChosen(entry.id())) {
                chosen.add(entry.id());
            }
        });
        list(Stream.concat(GENERATED.stream(), chosen.stream().map(BackupNames::recordPrefix)), visitor);
    }

    /** Lists prefixes together only if they begin alike. Otherwise the listing of their common beginning would have all names. */
    private void list(Stream<String> prefixes, BackupRepository.Visitor visitor) throws IOException {
        Map<Character, List<String>> groups =
                prefixes.collect(Collectors.groupingBy(prefix -> prefix.charAt(0), TreeMap::new, Collectors.toList()));
        for (List<String> group : groups.values()) {
            repository.forEach(group, visitor);
        }
    }
}
