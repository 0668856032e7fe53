package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.internal.format.names.InterimRecordName;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the holds and interim records of a writer tell about its backups. The node and the backup tool both ask here whether a backup is an
 * interim one, so that they cannot disagree. Immutable.
 */
public final class DataLossHistory {

    private final List<InterimRecordName> losses;

    public DataLossHistory(List<HoldName> holds, List<InterimRecordName> records) {
        Set<Long> recorded = records.stream().map(InterimRecordName::sequence).collect(Collectors.toSet());
        // A hold without a restore stays beside its interim record if a table was gone before the loss. Beside a
        // restored hold with the same number, it means that the data was lost again before the next backup.
        Stream<InterimRecordName> ofHolds = holds.stream()
                .filter(hold -> hold.restored().isPresent() || !recorded.contains(hold.sequence()))
                .map(InterimRecordName::of);
        this.losses = Stream.concat(ofHolds, records.stream()).toList();
    }

    /** Returns the interim backups of each loss. */
    List<InterimRecordName> interims() {
        return losses;
    }

    /** Returns the sequence numbers of the holds after which nothing was restored. */
    public NavigableSet<Long> open() {
        return losses.stream()
                .filter(loss -> loss.restored() == Long.MAX_VALUE)
                .map(InterimRecordName::sequence)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Tells whether a backup was begun under a replacement notice that nobody has dismissed, and what that notice said.
     *
     * @param oldest the sequence number of the writer's oldest backup
     */
    public Doubt doubt(long sequence, Optional<LineageStamp> stamp, long oldest) {
        Stream<InterimRecordName> before = losses.stream().filter(loss -> loss.includes(sequence));
        if (stamp.isPresent()) {
            return stamp.get().held() && before.findAny().isEmpty()
                    ? Doubt.NONE
                    : stamp.get().doubt();
        }
        // Earlier releases also placed a hold if the writer had only begun a backup. Such a hold protects nothing.
        return before.anyMatch(loss -> loss.sequence() >= oldest) ? Doubt.NEW_DATA : Doubt.NONE;
    }
}
