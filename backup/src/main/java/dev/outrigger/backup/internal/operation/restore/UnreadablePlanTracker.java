package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A plan store that remembers which plans of its last listing cannot be read. The host's store may hang, and this way a health check calls it only
 * while the check is failing anyway. Safe for use by many threads.
 */
public final class UnreadablePlanTracker implements PlanStore, AutoCloseable {

    private final PlanStore store;
    private final ParsedPlanCache parsed = new ParsedPlanCache();

    /** Whether each plan can be read. Never changed, only replaced. */
    private volatile Map<Version, Boolean> readable = Map.of();

    public UnreadablePlanTracker(PlanStore store) {
        this.store = store;
    }

    private record Version(RestoreId restore, long number) {}

    ParsedPlanCache parsed() {
        return parsed;
    }

    @Override
    public List<StoredPlan> list() throws IOException {
        List<StoredPlan> plans = call(store::list);
        Map<Version, Boolean> next = new HashMap<>();
        for (StoredPlan plan : plans) {
            Version version = new Version(plan.restore(), plan.version());
            Boolean known = readable.get(version);
            next.put(version, known != null ? known : isReadable(plan));
        }
        readable = next;
        return plans;
    }

    private boolean isReadable(StoredPlan plan) {
        try {
            if (RestorePlan.isPlan(plan.restore())) {
                parsed.parse(plan.content());
            }
            return true;
        } catch (RuntimeException e) {
            return false; // RestorePlans logs why.
        }
    }

    /** Returns where the plans are that cannot be read, for people. */
    public List<String> unreadable() {
        List<RestoreId> malformed = readable.entrySet().stream()
                .filter(plan -> !plan.getValue())
                .map(plan -> plan.getKey().restore())
                .sorted(Comparator.comparing(RestoreId::value))
                .toList();
        return store instanceof FilePlanStore files
                ? files.unreadableFiles(malformed).stream().map(Path::toString).toList()
                : malformed.stream()
                        .filter(this::exists)
                        .map(restore -> restore.value() + " in the plan store of the host")
                        .toList();
    }

    private boolean exists(RestoreId restore) {
        try {
            return store.read(restore).isPresent();
        } catch (IOException e) {
            return true;
        }
    }

    @Override
    public Optional<StoredPlan> read(RestoreId restore) throws IOException {
        return call(() -> store.read(restore));
    }

    @Override
    public OptionalLong write(RestoreId restore, long expectedVersion, byte[] content) throws IOException {
        return call(() -> store.write(restore, expectedVersion, content));
    }

    @Override
    public void remove(RestoreId restore) throws IOException {
        call(() -> {
            store.remove(restore);
            return restore;
        });
    }

    /** Calls the store. Explains a failure of the host's plan store, which would otherwise be reported as a failure of the backup store. */
    private <T> T call(IoCall<T> call) throws IOException {
        try {
            return call.run();
        } catch (IOException | RuntimeException e) { // The clients of most engines throw unchecked exceptions.
            boolean isInterrupt =
                    e instanceof ClosedByInterruptException || e.getClass() == InterruptedIOException.class;
            if (isInterrupt || e instanceof StoreException || store instanceof FilePlanStore) {
                throw e;
            }
            throw ExplainedException.expected(
                    "The cluster's shared state (PlanStore) does not answer. Check that a majority of the members is"
                            + " running and can reach each other. The log has the error.",
                    e instanceof IOException failure ? failure : new IOException(e));
        }
    }

    /** Closes the store, unless it is that of the host. */
    @Override
    public void close() {
        if (store instanceof FilePlanStore files) {
            files.close();
        }
    }
}
