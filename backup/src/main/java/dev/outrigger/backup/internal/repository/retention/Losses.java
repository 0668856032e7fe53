package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.manifest.Stamp;
import dev.outrigger.backup.internal.format.manifest.Stamp.Doubt;
import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.internal.format.names.InterimName;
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
public final class Losses {

    private final List<InterimName> losses;

    public Losses(List<HoldName> holds, List<InterimName> records) {
        Set<Long> recorded = records.stream().map(InterimName::sequence).collect(Collectors.toSet());
        // The first name of a hold stays beside a record for a table that was gone before the loss.
        // Beside its own second name, it means another loss before the next backup.
        Stream<InterimName> ofHolds = holds.stream()
                .filter(hold -> hold.restored().isPresent() || !recorded.contains(hold.sequence()))
                .map(InterimName::of);
        this.losses = Stream.concat(ofHolds, records.stream()).toList();
    }

    /** Returns the sequence numbers of the holds after which nothing was restored. */
    public NavigableSet<Long> open() {
        return losses.stream()
                .filter(loss -> loss.restored() == Long.MAX_VALUE)
                .map(InterimName::sequence)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Tells whether a backup was begun under a replacement notice that nobody has dismissed, and what that notice said.
     *
     * @param oldest the sequence number of the writer's oldest backup
     */
    public Doubt doubt(long sequence, Optional<Stamp> stamp, long oldest) {
        Stream<InterimName> before = losses.stream().filter(loss -> loss.includes(sequence));
        if (stamp.isPresent()) {
            return stamp.get().held() && before.findAny().isEmpty()
                    ? Doubt.NONE
                    : stamp.get().doubt();
        }
        // Earlier releases also placed a hold if the writer had only begun a backup. It has nothing to go back to.
        return before.anyMatch(loss -> loss.sequence() >= oldest) ? Doubt.NEW_DATA : Doubt.NONE;
    }
}
