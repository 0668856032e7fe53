package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.log.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Staged files that belong to no plan, for instance after a crash. */
public final class OrphanedStaging {

    private static final Log LOG = Log.of("outrigger.backup");

    private OrphanedStaging() {}

    /**
     * Removes all staged files that belong to no restore. A failure is logged, and affects no other table. If the host cannot tell whether a
     * table is in place, its files stay: the table that it has replaced may be among them.
     *
     * @param isRunning tells whether a restore exists; called after the files were listed
     */
    public static void remove(RestoreTarget target, Predicate<RestoreId> isRunning) {
        List<Staging> orphans = new ArrayList<>();
        runAndLogFailure(() -> orphans.addAll(target.staged()));
        for (Staging orphan : orphans) {
            if (!isRunning.test(orphan.restore())) {
                runAndLogFailure(() -> {
                    if (target.isInPlace(orphan.restore(), orphan.table())) {
                        target.drop(orphan.restore(), orphan.table());
                    }
                    target.abort(orphan.restore(), orphan.table());
                });
            }
        }
    }

    private static void runAndLogFailure(HostCall call) {
        try {
            call.call();
        } catch (Exception e) {
            LOG.warn("Some files of earlier restores could not be removed. The node tries again at its next start.", e);
        }
    }

    @FunctionalInterface
    private interface HostCall {

        void call() throws Exception;
    }
}
