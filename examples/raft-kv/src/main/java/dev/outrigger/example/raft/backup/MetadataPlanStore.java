package dev.outrigger.example.raft.backup;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.example.raft.engine.Metadata;
import dev.outrigger.example.raft.engine.Register;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Stores plans in the metadata group, so that all members see the same plans and nobody overwrites a newer version. Safe for use by many
 * threads.
 */
public final class MetadataPlanStore implements PlanStore {

    private static final String PREFIX = "plan/";

    /** The limit for a plan, since it is one entry in the log of the group. */
    private static final int MAX_BYTES = 1 << 20;

    private final Metadata metadata;

    public MetadataPlanStore(Metadata metadata) {
        this.metadata = requireNonNull(metadata, "metadata");
    }

    @Override
    public List<StoredPlan> list() throws IOException {
        return call(() -> metadata.list(PREFIX)).stream()
                .map(MetadataPlanStore::plan)
                .toList();
    }

    @Override
    public Optional<StoredPlan> read(RestoreId restore) throws IOException {
        return call(() -> metadata.read(key(restore))).map(MetadataPlanStore::plan);
    }

    @Override
    public OptionalLong write(RestoreId restore, long expectedVersion, byte[] content) throws IOException {
        if (content.length > MAX_BYTES) {
            throw new IOException("The plan of restore " + restore + " has " + content.length + " bytes, but only "
                    + MAX_BYTES + " can be stored. Restore fewer tables at once.");
        }
        return call(() -> metadata.compareAndSet(key(restore), expectedVersion, content))
                .map(register -> OptionalLong.of(register.version()))
                .orElse(OptionalLong.empty());
    }

    @Override
    public void remove(RestoreId restore) throws IOException {
        call(() -> metadata.remove(key(restore)));
    }

    private static String key(RestoreId restore) {
        return PREFIX + restore;
    }

    private static StoredPlan plan(Register register) {
        RestoreId restore = new RestoreId(register.key().substring(PREFIX.length()));
        return new StoredPlan(restore, register.version(), register.value());
    }

    private static <T> T call(MetadataCall<T> question) throws IOException {
        try {
            return question.call();
        } catch (StoreException e) {
            throw new IOException("the metadata group: " + e.getMessage(), e);
        }
    }

    @FunctionalInterface
    private interface MetadataCall<T> {

        T call();
    }
}
