package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.DismissalName;
import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.internal.format.names.InterimRecordName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.repository.retention.DataLossHistory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the file names at a location tell about the backups of one writer. Does not change after it was read. */
final class WriterListing {

    /** Limits how many likely tombstones are read. They are never removed, so a location can have a hundred thousand. */
    private static final int MAX_LIKELY_TOMBSTONES = 200;

    private final String writer;

    /** The length of each manifest or tombstone. */
    private final Map<BackupId, Long> manifests = new HashMap<>();

    private final Set<BackupId> withData = new HashSet<>();
    private final Map<BackupId, Long> index = new HashMap<>();
    private final Set<BackupId> ofOtherWriters = new HashSet<>();
    private final Map<BackupId, List<VerificationRecordName>> results = new HashMap<>();
    private final List<RecordName> lossRecords = new ArrayList<>();
    private long largestManifestBytes = 1;

    private WriterListing(WriterName writer) {
        this.writer = writer.encoded();
    }

    static WriterListing read(BackupRepository repository, WriterName writer) throws IOException {
        WriterListing listing = new WriterListing(writer);
        repository.forEach((file, object) -> listing.add(file, object.bytes()));
        return listing;
    }

    /** Returns the sequence numbers in the index of the writer. */
    Map<BackupId, Long> index() {
        return index;
    }

    /** Returns the manifests that no index has. Those without data are most likely tombstones, so only the last of them are returned. */
    List<BackupId> unindexed() {
        Map<Boolean, List<BackupId>> byData = manifests.keySet().stream()
                .filter(id -> !index.containsKey(id) && !ofOtherWriters.contains(id))
                .sorted(Comparator.reverseOrder())
                .collect(Collectors.partitioningBy(withData::contains));
        return Stream.concat(
                        byData.getOrDefault(true, List.of()).stream(),
                        byData.getOrDefault(false, List.of()).stream().limit(MAX_LIKELY_TOMBSTONES))
                .toList();
    }

    long largestManifestBytes() {
        return largestManifestBytes;
    }

    boolean hasManifest(BackupId id) {
        return manifests.containsKey(id);
    }

    Optional<Long> manifestBytes(BackupId id) {
        return Optional.ofNullable(manifests.get(id));
    }

    boolean hasData(BackupId id) {
        return withData.contains(id);
    }

    VerificationHistory checks(BackupId id) {
        return new VerificationHistory(results.getOrDefault(id, List.of()));
    }

    DataLossHistory losses() {
        return new DataLossHistory(lossRecords);
    }

    private void add(RepositoryFileName file, long bytes) {
        if (file instanceof DataFileName data) {
            withData.addAll(data.possibleIds());
        } else if (file instanceof RepositoryFileName.ManifestName manifest) {
            manifests.put(manifest.id(), bytes);
            largestManifestBytes = Math.max(largestManifestBytes, bytes);
        } else if (file instanceof WriterIndexEntry entry && entry.writer().equals(writer)) {
            index.merge(entry.id(), entry.sequence(), Math::max);
        } else if (file instanceof WriterIndexEntry entry) {
            ofOtherWriters.add(entry.id());
        } else if (file instanceof VerificationRecordName result) {
            results.computeIfAbsent(result.id(), any -> new ArrayList<>()).add(result);
        } else if (file instanceof HoldName hold && hold.writer().equals(writer)) {
            lossRecords.add(hold);
        } else if (file instanceof InterimRecordName interim && interim.writer().equals(writer)) {
            lossRecords.add(interim);
        } else if (file instanceof DismissalName dismissal && dismissal.writer().equals(writer)) {
            lossRecords.add(dismissal);
        }
    }
}
