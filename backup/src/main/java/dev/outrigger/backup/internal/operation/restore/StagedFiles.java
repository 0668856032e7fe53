package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.spi.RestoreTarget.Staging;

/** What the host keeps of one table for a restore or a test restore. If the host cannot remove it, it is one of the {@link Leftovers}. */
record StagedFiles(RestoreContext context, Staging key) {

    /** Lets the host drop the table that a restore has replaced. Never fails. */
    public void drop() {
        remove(() -> context.target().drop(key.restore(), key.table()));
    }

    /** Lets the host remove the files of a table that is not put in place. Never fails. */
    public void abort() {
        remove(() -> context.target().abort(key.restore(), key.table()));
    }

    /** Lets the host remove the files, whichever table is in place. Never fails. */
    void removeOrphaned() {
        remove(this::dropOrAbort);
    }

    private void remove(Leftovers.Removal removal) {
        context.leftovers().remove(name(), key.table().value(), removal, this::dropOrAbort);
    }

    /** If the host cannot tell whether the table is in place, its files stay: the table that it has replaced may be among them. */
    private void dropOrAbort() throws Exception {
        if (context.target().isInPlace(key.restore(), key.table())) {
            context.target().drop(key.restore(), key.table());
        }
        context.target().abort(key.restore(), key.table());
    }

    /** Keeps an earlier {@link #abort} from being repeated while the table is staged again. */
    void reuse() {
        context.leftovers().forget(name());
    }

    private String name() {
        return "the files that restore " + key.restore() + " has left of table " + key.table();
    }
}
