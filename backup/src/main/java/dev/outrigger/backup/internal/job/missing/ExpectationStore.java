package dev.outrigger.backup.internal.job.missing;

import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.PlanStore.StoredPlan;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Stores the {@link Expectations} in the state directory, because the location that they watch may vanish. The members of a cluster also merge
 * theirs in the plan store. Safe for use by many threads. A reader never waits for the disk.
 */
final class ExpectationStore {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Hidden, so that it is not taken for data of the host if the state directory is beside the tables. */
    private static final String FILE = ".expected.json";

    private static final RestoreId SHARED = new RestoreId(RestorePlan.NO_PLAN_PREFIX + "expected");

    private final Path file;
    private final Optional<PlanStore> plans;
    private final Object fileLock = new Object();

    private volatile Expectations current = Expectations.NONE; // changed under the lock of this
    private Expectations stored = Expectations.NONE; // guarded by fileLock

    /** @param plans empty for a single node */
    ExpectationStore(Path directory, Optional<PlanStore> plans) {
        this.file = directory.resolve(FILE);
        this.plans = plans;
    }

    /** @param withoutFile returns what the node knows if it has no usable file */
    void load(Supplier<Expectations> withoutFile) {
        synchronized (fileLock) {
            try {
                stored = Expectations.decode(Files.readAllBytes(file));
                current = stored;
            } catch (NoSuchFileException e) {
                current = withoutFile.get();
            } catch (IOException e) {
                LOG.warn("Cannot read {}. The node now expects only what the records of its jobs show", file, e);
                current = withoutFile.get();
            }
        }
    }

    Expectations get() {
        return current;
    }

    /** Changes the expectations in memory. */
    synchronized void update(UnaryOperator<Expectations> change) {
        current = change.apply(current);
    }

    /** Writes the file, if something has changed. */
    void save() throws IOException {
        synchronized (fileLock) {
            Expectations next = current;
            if (!next.equals(stored)) {
                DurableFile.commit(file, next.encode());
                stored = next;
            }
        }
    }

    /**
     * Takes over what the other members know, and tells them what this one knows. If one of them writes at the same time, the next call merges
     * again.
     *
     * @param afterMerge corrects what the others have recorded about this member
     */
    void exchange(UnaryOperator<Expectations> afterMerge) throws IOException {
        if (plans.isEmpty()) {
            return;
        }
        Optional<StoredPlan> entry = plans.get().read(SHARED);
        Expectations shared = entry.map(ExpectationStore::decode).orElse(Expectations.NONE);
        update(own -> afterMerge.apply(own.merge(shared)));
        Expectations merged = current;
        if (!merged.equals(shared)) {
            plans.get().write(SHARED, entry.map(StoredPlan::version).orElse(PlanStore.ABSENT), merged.encode());
        }
    }

    private static Expectations decode(StoredPlan entry) {
        try {
            return Expectations.decode(entry.content());
        } catch (IOException e) {
            return Expectations.NONE; // The members write again what they know.
        }
    }
}
