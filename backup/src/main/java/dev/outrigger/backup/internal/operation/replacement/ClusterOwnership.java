package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.BackupOwnership.Standing;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.store.Location;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.Optional;

/** The backups of the cluster's writer as its members know them together. Safe for use by many threads. */
record ClusterOwnership(LineageTracker tracker, SharedLineage sharedLineage) implements BackupOwnership {

    @Override
    public Standing of(Optional<LineageStamp> stamp, Instant time, boolean besideForeign) {
        return tracker.of(stamp, time, besideForeign);
    }

    @Override
    public NavigableSet<Instant> restoreTimes() {
        return tracker.restoreTimes();
    }

    @Override
    public void refresh() {
        sharedLineage.followBriefly();
    }

    @Override
    public LineageStamp atCommit(LineageStamp stamp, Location location) {
        sharedLineage.follow();
        return tracker.state().lineage().markIfShardsLost(stamp, location);
    }
}
