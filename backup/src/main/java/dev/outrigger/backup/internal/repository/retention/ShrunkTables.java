package dev.outrigger.backup.internal.repository.retention;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.context.BackupOwnership.Standing;
import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupSummary;
import dev.outrigger.backup.internal.repository.TableSizes;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Shrunk;
import dev.outrigger.backup.spi.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tables that a backup has at under a tenth of an earlier copy, and that have not regained half of that size. Immutable.
 *
 * <p>Nothing records such a <em>fall</em>, so the stored backups must go on showing it while the table slowly fills again. The last of the
 * small copies therefore stays too. As long as the table is small, that is its newest copy, which stays anyway.
 *
 * @param exempt the tables that drain by design
 * @param acceptedSizes as the {@linkplain KeepRecord#acceptedSizes keep record} has them
 */
public record ShrunkTables(Set<TableName> exempt, Map<TableName, Long> acceptedSizes) {

    /** The files of an idle engine vary by more than the factor below this size. */
    static final long MIN_BYTES = 1024 * 1024;

    /** Compactions alone change the size of a table by a factor of three or four. {@link TableSizes#NEGLIGIBLE_BYTES} depends on both. */
    static final int FACTOR = 10;

    /** A table in one backup. */
    private record Copy(WriterBackup backup, long bytes) {

        boolean isFractionOf(Copy earlier) {
            return isFraction(bytes, earlier.bytes);
        }

        /** Tells whether the copy can take the place of earlier ones. An interim backup may be empty, and a dismissed one may be of another node. */
        boolean isOwn() {
            return backup.loss().isEmpty() && backup.standing() != Standing.DISMISSED;
        }

        /** Prefers this copy if the sizes are equal, so that a table of constant size needs only one backup. */
        Copy orLarger(@Nullable Copy earlier) {
            return earlier != null && earlier.bytes > bytes ? earlier : this;
        }
    }

    /**
     * A table that has shrunk.
     *
     * @param largest the backup with the largest earlier copy
     * @param earlier the backups from before the fall that stay
     * @param small the last backup in the run of those that have the table at under a tenth
     */
    public record Fall(TableName table, BackupId largest, long largestBytes, List<BackupId> earlier, BackupId small) {

        Map<BackupId, Shrunk> kept() {
            Map<BackupId, Shrunk> kept = new HashMap<>(Map.of(small, new Shrunk(this, false)));
            earlier.forEach(id -> kept.put(id, new Shrunk(this, true)));
            return kept;
        }

        /** Returns a sentence without its period. */
        public String describe() {
            return "Table " + table + " has shrunk to under a tenth of the " + ReadableUnits.size(largestBytes)
                    + " that it has in backup " + largest.clientId();
        }

        private Fall withSmall(BackupId later) {
            return new Fall(table, largest, largestBytes, earlier, later);
        }
    }

    /** Tells whether a backup has a table at a fraction of any other copy. If not, it is the small one of no fall. */
    public static boolean hasFraction(BackupId id, List<BackupSummary> backups) {
        Map<TableName, Long> largest = new HashMap<>();
        Map<TableName, Long> own = new HashMap<>();
        for (BackupSummary backup : backups) {
            Map<TableName, Long> sizes = backup.contents().id().equals(id) ? own : largest;
            List<TableName> tables = backup.contents().tables();
            for (int i = 0; i < tables.size(); i++) {
                sizes.merge(tables.get(i), backup.sizes().bytes(i), Math::max);
            }
        }
        return own.entrySet().stream()
                .anyMatch(table -> isFraction(table.getValue(), largest.getOrDefault(table.getKey(), 0L)));
    }

    private static boolean isFraction(long bytes, long earlierBytes) {
        return earlierBytes >= MIN_BYTES && bytes <= (earlierBytes - 1) / FACTOR;
    }

    /** Returns the falls by table, the earliest first. Foreign backups do not count. */
    public List<Fall> falls(List<WriterBackup> backups) {
        Map<TableName, History> histories = new HashMap<>();
        for (WriterBackup backup : backups.stream()
                .filter(each -> !each.isForeign())
                .sorted(WriterBackup.NEWEST_FIRST.reversed())
                .toList()) {
            for (int i = 0; i < backup.tables().size(); i++) {
                TableName table = backup.tables().get(i);
                long bytes = backup.sizes().bytes(i);
                if ((bytes >= MIN_BYTES || histories.containsKey(table)) && counts(table, backup)) {
                    histories.computeIfAbsent(table, History::new).add(new Copy(backup, bytes));
                }
            }
        }
        return new TreeMap<>(histories)
                .values().stream().flatMap(History::falls).toList();
    }

    private boolean counts(TableName table, WriterBackup backup) {
        return !exempt.contains(table) && backup.sequence() >= acceptedSizes.getOrDefault(table, 0L);
    }

    /**
     * The copies of one table, the oldest first. Each open fall begins a new stretch, whose copies are compared only with each other. So a
     * table that hovers around a tenth has one fall, and one that is emptied again has another.
     */
    private static final class History {

        private final TableName table;
        private final List<Stretch> beforeFalls = new ArrayList<>();
        private final List<Fall> falls = new ArrayList<>();
        private Stretch latest = new Stretch();

        History(TableName table) {
            this.table = table;
        }

        void add(Copy copy) {
            endRegainedFalls(copy);
            for (int i = 0; i < falls.size(); i++) {
                Stretch before = beforeFalls.get(i);
                before.isFollowedBySmall &= before.isFall(copy);
                if (before.isFollowedBySmall) {
                    falls.set(i, falls.get(i).withSmall(copy.backup.id()));
                }
            }
            if (latest.isFall(copy)) {
                falls.add(latest.fall(table, copy));
                beforeFalls.add(latest);
                latest.isFollowedBySmall = true;
                latest = new Stretch();
            }
            latest.add(copy, table);
        }

        private void endRegainedFalls(Copy copy) {
            for (int i = falls.size() - 1; i >= 0; i--) {
                long largest = falls.get(i).largestBytes();
                if (copy.isOwn() && copy.backup.isGood(table) && copy.bytes >= largest - largest / 2) {
                    falls.remove(i);
                    latest.includeLargestOf(beforeFalls.remove(i));
                }
            }
        }

        Stream<Fall> falls() {
            return falls.stream();
        }
    }

    /** Consecutive copies of a table without an open fall between them. */
    private static final class Stretch {

        private @Nullable Copy largest;
        private @Nullable Copy largestGood;

        /** The last good copy, and the later ones that may be good or may be the node's own. */
        private final List<Copy> last = new ArrayList<>();

        /** Whether all copies since this stretch have been under a tenth of its largest. */
        private boolean isFollowedBySmall;

        void add(Copy copy, TableName table) {
            largest = copy.orLarger(largest);
            if (copy.backup.isGood(table)) {
                largestGood = copy.orLarger(largestGood);
                last.removeIf(earlier -> copy.isOwn() || !earlier.isOwn());
                last.add(copy);
            } else if (copy.backup.damagedTables().isEmpty()) {
                last.add(copy);
            }
        }

        void includeLargestOf(Stretch earlier) {
            largest = largest == null ? earlier.largest : largest.orLarger(earlier.largest);
            largestGood = largestGood == null ? earlier.largestGood : largestGood.orLarger(earlier.largestGood);
        }

        boolean isFall(Copy copy) {
            return largest != null && copy.isFractionOf(largest);
        }

        Fall fall(TableName table, Copy small) {
            Copy from = requireNonNull(largest, "largest");
            List<BackupId> earlier = Stream.of(Stream.of(from), Stream.ofNullable(largestGood), last.stream())
                    .flatMap(copies -> copies)
                    .map(copy -> copy.backup.id())
                    .distinct()
                    .toList();
            return new Fall(table, from.backup.id(), from.bytes, earlier, small.backup.id());
        }
    }
}
