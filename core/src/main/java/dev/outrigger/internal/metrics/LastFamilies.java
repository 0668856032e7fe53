package dev.outrigger.internal.metrics;

import dev.outrigger.internal.metrics.CollectionRun.Outcome;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.function.LongSupplier;

/** The families that one source of the host has returned last. They are served while it cannot be called. Safe for use by any thread. */
final class LastFamilies {

    private static final double NANOS_PER_SECOND = 1e9;

    private final LongSupplier nanoTime;

    /** Soft, because a large scrape takes many megabytes, which the host may need more. */
    private volatile SoftReference<List<Kept>> last = new SoftReference<>(List.of());

    LastFamilies(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Each family has its own time, since a scrape may ask for some only. */
    private record Kept(FamilyResult family, long readAt) {}

    /**
     * Remembers the families of a collection. For one that was paused, returns the remembered ones instead.
     *
     * @param age is told the seconds since the oldest of those was read, or infinity if there are none
     */
    Outcome keepOrRepeat(Outcome outcome, DoubleConsumer age) {
        long now = nanoTime.getAsLong();
        List<Kept> before = Objects.requireNonNullElse(last.get(), List.of());
        if (outcome.paused()) {
            age.accept(before.stream()
                    .mapToDouble(old -> (now - old.readAt) / NANOS_PER_SECOND)
                    .max()
                    .orElse(Double.POSITIVE_INFINITY));
            // As filtered, since they do not show that a failing source has recovered.
            return new Outcome(before.stream().map(Kept::family).toList(), true, true);
        }
        List<Kept> kept = new ArrayList<>(outcome.families().size());
        for (FamilyResult result : outcome.families()) {
            if (result instanceof Family) {
                kept.add(new Kept(result, now));
            }
        }
        if (outcome.filtered()) {
            Set<String> names = new HashSet<>();
            kept.forEach(each -> names.add(each.family.name()));
            before.stream().filter(old -> !names.contains(old.family.name())).forEach(kept::add);
        }
        last = new SoftReference<>(kept);
        return outcome;
    }
}
