package dev.outrigger.backup.internal.host;

import dev.outrigger.backup.internal.disk.Leftovers;

/** A source that removes its own snapshots. */
public interface LeftoverOwner {

    /** Removes what the last process has left. Called once, before any job runs. Returns the record of what stays, now and later. */
    Leftovers sweepAtStart();
}
