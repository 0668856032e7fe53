package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.format.names.DismissalName;
import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.internal.format.names.InterimRecordName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells which backups of a writer are <em>interim backups</em>, which were begun under a replacement notice and may be empty. The node and the
 * backup tool both ask here, so that they cannot disagree. Immutable.
 *
 * <p>The stamp of a backup says that, unless a {@linkplain DismissalName dismissal} has declared the backup real. Releases before 0.8.0 have
 * said it with holds and interim records. A <em>loss</em> is identified by the sequence number of the last backup before its notice.
 */
public final class DataLossHistory {

    static final DataLossHistory NONE = new DataLossHistory(List.of());

    private final List<RecordName> records;
    private final List<DismissalName> dismissals;

    /** The backups that holds and interim records name. */
    private final List<InterimRecordName> ranges;

    /** @param records the holds, interim records and dismissals of one writer */
    public DataLossHistory(List<RecordName> records) {
        this.records = List.copyOf(records);
        this.dismissals = all(DismissalName.class).toList();
        Set<Long> recorded =
                all(InterimRecordName.class).map(InterimRecordName::sequence).collect(Collectors.toSet());
        // A hold without a restore stays beside its interim record if a table was gone before the loss. Beside a
        // restored hold with the same number, it means that the data was lost again before the next backup.
        Stream<InterimRecordName> ofHolds = all(HoldName.class)
                .filter(hold -> hold.restored().isPresent() || !recorded.contains(hold.sequence()))
                .map(InterimRecordName::of);
        this.ranges = Stream.concat(ofHolds, all(InterimRecordName.class)).toList();
    }

    public static DataLossHistory read(BackupRepository repository, WriterName writer) throws IOException {
        // In this order, since a hold is removed only after the record that replaces it was written.
        List<RecordName> records = new ArrayList<>(repository.records().list(HoldName.class, HoldName.prefix(writer)));
        records.addAll(repository.records().list(RecordName.class, InterimRecordName.prefix(writer)));
        return new DataLossHistory(records);
    }

    /** Returns the {@link #openHolds}. Needs only one request if there is no hold, as usual. */
    public static NavigableSet<Long> readOpenHolds(BackupRepository repository, WriterName writer) throws IOException {
        return repository
                        .records()
                        .list(HoldName.class, HoldName.prefix(writer))
                        .isEmpty()
                ? new TreeSet<>()
                : read(repository, writer).openHolds();
    }

    <T extends RecordName> Stream<T> all(Class<T> kind) {
        return records.stream().filter(kind::isInstance).map(kind::cast);
    }

    /** Returns the losses that have a hold or an interim record. */
    public Stream<Long> recordedLosses() {
        return ranges.stream().map(InterimRecordName::sequence);
    }

    /** Returns the first loss of each dismissal. */
    public Stream<Long> dismissedLosses() {
        return dismissals.stream().map(DismissalName::after);
    }

    /** Returns the sequence numbers of the holds after which nothing was restored. */
    public NavigableSet<Long> openHolds() {
        return ranges.stream()
                .filter(range -> range.restored() == Long.MAX_VALUE)
                .map(InterimRecordName::sequence)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the hold that keeps the last copies among the backups up to its number. A release before 0.8.0 has left it beside its interim
     * record, because the restore did not bring back a table. Only a dismissal removes it.
     */
    Optional<Long> hold(long sequence) {
        return all(HoldName.class)
                .filter(hold -> hold.restored().isEmpty() && hold.sequence() >= sequence)
                .map(HoldName::sequence)
                .filter(hold -> all(InterimRecordName.class).anyMatch(interim -> interim.sequence() == hold))
                .min(Comparator.naturalOrder());
    }

    /** Returns the latest loss for which a backup is an interim one. */
    public Optional<Long> loss(long sequence, Optional<LineageStamp> stamp) {
        return Stream.concat(stamp.flatMap(LineageStamp::lastBeforeNotice).stream(), recordedLossesOf(sequence))
                .max(Comparator.naturalOrder())
                .filter(any -> !isDismissed(sequence));
    }

    /**
     * Tells whether a backup was begun under a replacement notice that nobody has dismissed, and what that notice said.
     *
     * @param oldest the sequence number of the writer's oldest backup
     */
    public Doubt doubt(long sequence, Optional<LineageStamp> stamp, long oldest) {
        if (isDismissed(sequence)) {
            return Doubt.NONE;
        }
        if (stamp.isPresent()) {
            boolean isReleased =
                    stamp.get().held() && recordedLossesOf(sequence).findAny().isEmpty();
            return isReleased ? Doubt.NONE : stamp.get().doubt();
        }
        // Earlier releases also placed a hold if the writer had only begun a backup. Such a hold protects nothing.
        return recordedLossesOf(sequence).anyMatch(loss -> loss >= oldest) ? Doubt.NEW_DATA : Doubt.NONE;
    }

    private Stream<Long> recordedLossesOf(long sequence) {
        return ranges.stream().filter(range -> range.includes(sequence)).map(InterimRecordName::sequence);
    }

    private boolean isDismissed(long sequence) {
        return dismissals.stream().anyMatch(dismissal -> dismissal.includes(sequence));
    }
}
