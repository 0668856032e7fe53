package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * When restores have replaced or brought back live tables. Part of the {@link Lineage}. Immutable.
 *
 * <p>A backup stays for a while after the first restore that followed it. Of the restores that protect nothing any more, the newest is therefore
 * remembered. Without it, the backups before it would take a later restore for their first.
 *
 * @param forgottenBefore keeps a member that was down from bringing earlier times back
 */
record RestoreTimes(NavigableSet<Instant> times, Instant forgottenBefore) {

    static final RestoreTimes NONE = new RestoreTimes(Collections.emptyNavigableSet(), Instant.EPOCH);

    RestoreTimes {
        times = Collections.unmodifiableNavigableSet(new TreeSet<>(times.tailSet(forgottenBefore, true)));
    }

    Optional<Instant> latest() {
        return times.isEmpty() ? Optional.empty() : Optional.of(times.last());
    }

    boolean anyFollows(Instant time) {
        return times.ceiling(time) != null;
    }

    RestoreTimes with(Instant time) {
        NavigableSet<Instant> more = new TreeSet<>(times);
        more.add(time.truncatedTo(ChronoUnit.MILLIS)); // As it is stored, so that the copies of the members are equal.
        return new RestoreTimes(more, forgottenBefore);
    }

    /** Dates a restore no earlier than a backup that it has followed. The clock that dated the backup may have been ahead. */
    RestoreTimes following(Instant backup) {
        return anyFollows(backup) ? this : with(backup);
    }

    /** Forgets all but the newest of the restores before a time. */
    RestoreTimes expiredBefore(Instant time) {
        Instant newest = times.lower(time);
        return newest == null ? this : new RestoreTimes(times, newest);
    }

    RestoreTimes merge(RestoreTimes other) {
        NavigableSet<Instant> all = new TreeSet<>(times);
        all.addAll(other.times);
        return new RestoreTimes(all, Collections.max(List.of(forgottenBefore, other.forgottenBefore)));
    }

    void write(JsonWriter json) {
        if (!times.isEmpty()) {
            json.object(
                    "restore_times",
                    fields -> fields.strings(
                                    "times",
                                    times.stream().map(Instant::toString).toList())
                            .field("forgotten_before", forgottenBefore));
        }
    }

    /** Reads the times from the fields of a lineage. The release 0.7.0 has stored only the last restore that adopted backups. */
    static RestoreTimes read(JsonObject lineage) {
        return lineage.optionalObject("restore_times")
                .map(json -> new RestoreTimes(
                        new TreeSet<>(JsonSets.parse(json, "times", Instant::parse)),
                        Instant.parse(json.string("forgotten_before"))))
                .or(() -> lineage.optionalObject("restore_adoption")
                        .map(adoption -> NONE.with(Instant.parse(adoption.string("time")))))
                .orElse(NONE);
    }
}
