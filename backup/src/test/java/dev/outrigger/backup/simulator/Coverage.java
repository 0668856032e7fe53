package dev.outrigger.backup.simulator;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How often histories have reached what the checks of increments and calendars need. Used by one thread at a time. */
final class Coverage {

    /** What is counted. */
    enum Event {
        HISTORIES_WITH_ENCRYPTION,
        HISTORIES_WITH_INCREMENTS,
        HISTORIES_WITH_A_CALENDAR,
        DELETIONS_BY_A_CALENDAR,
        DELETIONS_AFTER_A_LOST_DISK,
        INCREMENTAL_BACKUPS,
        BACKUPS_THAT_SHARE,
        WITH_AN_ID_USED_AGAIN,
        LISTED_PIECES,
        SHARED_PIECES,
        EMBEDDED_LISTS,
        EMBEDDED_AGE_FILES,

        /** Some piece lists of a backup are embedded, and others are files. */
        BACKUPS_WITH_BOTH_LAYOUTS,

        CLUSTER_BACKUPS_WITH_BOTH_LAYOUTS,

        /** The list of a shard only repeats pieces of earlier backups. */
        SHARDS_WITHOUT_A_NEW_PIECE,

        REMOVED_PIECES,
        PIECES_MISSING_IN_LISTINGS,
        FILES_IN_DOUBT,
        /** A verification or a restore has found a damaged piece that another backup has too. */
        SHARED_DAMAGE_FOUND,
        SKIPPED_FILES,
        /** A skipped file had changed without a new identity. */
        SKIPPED_CHANGES,
        /** A file was read that more than half of the permitted backups had skipped. */
        FILES_READ_AFTER_A_MONTH,
        RECORDED_CHANGES,
        /** A backup has read a change that its node had to notice. */
        COMMITTED_CHANGES,
        SHARDS_READ_FOR_A_RECORD,
        /** A record has protected the last copy of a file when a rule was applied. */
        BACKUPS_KEPT_FOR_A_RECORD,
        /** Pieces that were removed from a group which a backup still uses. */
        SINGLE_PIECES_REMOVED,
        /** Unused pieces that stay to the end, since their group is in an unusable list. */
        PIECES_KEPT_FOR_A_LIST,
        /** A result rests on pieces that were read for another backup. */
        VERIFICATIONS_THAT_SHARE,
        RETRIES_IN_PLACE,
        /** Another branch of the same process has run while a request was on its way. */
        OVERTAKEN_REQUESTS,
        /** A branch has begun beside its caller, as a table of a backup does. */
        SUBTASKS,
        REQUESTS_AFTER_A_FAILED_BRANCH,
        LATE_WRITES_OF_KILLED_BRANCHES
    }

    private final Map<Event, Long> counts = new EnumMap<>(Event.class);

    void add(Event event, long times) {
        counts.merge(event, times, Long::sum);
    }

    void add(Coverage other) {
        other.counts.forEach(this::add);
    }

    long of(Event event) {
        return counts.getOrDefault(event, 0L);
    }

    @Override
    public String toString() {
        return Stream.of(Event.values())
                .map(event -> event.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + of(event))
                .collect(Collectors.joining(", "));
    }
}
