package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/** Staged files that belong to no plan, for instance after a crash. */
public final class OrphanedStaging {

    private OrphanedStaging() {}

    /**
     * Removes all staged files that belong to no restore. What stays is a leftover, and affects no other table.
     *
     * @param isRunning tells whether a restore exists; called after the files were listed
     */
    public static void remove(RestoreContext context, Predicate<RestoreId> isRunning) {
        Set<Staging> staged = new HashSet<>();
        // A retry only lists, since isRunning does not know the restores that have begun by then.
        context.leftovers()
                .remove(
                        "the files that earlier restores have left",
                        () -> staged.addAll(context.target().staged()),
                        context.target()::staged);
        for (Staging orphan : staged) {
            if (!isRunning.test(orphan.restore())) {
                new StagedFiles(context, orphan).removeOrphaned();
            }
        }
    }
}
