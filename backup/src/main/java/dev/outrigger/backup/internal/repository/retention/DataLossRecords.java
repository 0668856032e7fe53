package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.DismissalName;
import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.internal.format.names.InterimRecordName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** Changes the files of a writer's {@link DataLossHistory}. Each change can be repeated after a crash. Safe for use by many threads. */
public record DataLossRecords(BackupRepository repository, WriterName writer) {

    private static final byte[] EMPTY = {};

    /** Makes all backups after a sequence number interim ones, whatever their stamps say, until a restore or a dismissal. */
    public void hold(long sequence) throws IOException {
        repository.records().write(new HoldName(writer.encoded(), sequence, Optional.empty()), EMPTY);
    }

    /** Ends the open holds with some sequence numbers, so that later backups are real. */
    public void closeHolds(LongPredicate which) throws IOException {
        for (long sequence : DataLossHistory.readOpenHolds(repository, writer)) {
            if (which.test(sequence)) {
                repository
                        .records()
                        .write(new HoldName(writer.encoded(), sequence, Optional.of(lastSequence())), EMPTY);
                repository.records().remove(List.of(new HoldName(writer.encoded(), sequence, Optional.empty())));
            }
        }
    }

    /**
     * Declares interim backups real, and removes the records that tell nothing more.
     *
     * @param after the sequence number of the last backup before the notice
     * @param firstInDoubt that of the first backup for which the dismissal does not vouch, if there is one
     * @param existing those of all backups of the writer
     */
    public void dismiss(long after, Optional<Long> firstInDoubt, Collection<Long> existing) throws IOException {
        long last = Math.max(after, firstInDoubt.isPresent() ? firstInDoubt.get() - 1 : lastSequence());
        DismissalName dismissal = new DismissalName(writer.encoded(), after, last);
        repository.records().write(dismissal, EMPTY);
        closeHolds(any -> true);

        DataLossHistory history = DataLossHistory.read(repository, writer);
        Stream<RecordName> holds = history.all(HoldName.class)
                .filter(hold -> hold.restored()
                        .map(restored -> hold.sequence() >= after && restored <= last)
                        .orElse(true))
                .map(RecordName.class::cast);
        Stream<InterimRecordName> interims = history.all(InterimRecordName.class)
                .filter(interim -> interim.sequence() >= after && interim.restored() <= last);
        Stream<DismissalName> earlier = history.all(DismissalName.class)
                .filter(other -> !other.equals(dismissal) && other.last() <= last)
                .filter(other -> existing.stream().filter(other::includes).allMatch(dismissal::includes));
        repository
                .records()
                .remove(Stream.concat(holds, Stream.concat(interims, earlier)).toList());
    }

    private long lastSequence() throws IOException {
        return repository.index().next(writer) - 1;
    }
}
