package dev.outrigger.backup.internal.operation.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.disk.state.DocumentStore;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Stores the plans of restores in a local directory, for one process at a time: each as a file {@code {restore}.plan}, which is one
 * line of JSON with the version and the checksum, then the plan as it was given. {@link DocumentStore} describes the other files and
 * what remains after a crash.
 */
public final class FilePlanStore implements PlanStore, AutoCloseable {

    private static final DocumentStore.Format<StoredPlan> FORMAT = new DocumentStore.Format<>(
            "plan store",
            ".plan",
            StoredPlan::version,
            FilePlanStore::encode,
            (id, document) -> decode(new RestoreId(id), document));

    private static final int FORMAT_VERSION = 1;
    private static final int MAX_HEADER = 1024;

    private final DocumentStore<StoredPlan> plans;

    private FilePlanStore(DocumentStore<StoredPlan> plans) {
        this.plans = plans;
    }

    /**
     * Opens the store in a directory and reads its plans. Creates the directory if it does not exist.
     *
     * @throws IOException if another process uses the directory, or it cannot be read or written
     */
    public static FilePlanStore open(Path directory) throws IOException {
        return new FilePlanStore(DocumentStore.open(directory, FORMAT));
    }

    /** Returns what cannot be removed from the directory. */
    public Leftovers leftovers() {
        return plans.leftovers();
    }

    private static byte[] encode(StoredPlan plan) {
        byte[] line = JsonWriter.object(json -> json.field("format_version", FORMAT_VERSION)
                .field("restore_id", plan.restore().value())
                .field("version", plan.version())
                .field("sha256", Sha256.of(plan.content()).hex()));
        byte[] document = Arrays.copyOf(line, line.length + 1 + plan.content().length);
        document[line.length] = '\n';
        System.arraycopy(plan.content(), 0, document, line.length + 1, plan.content().length);
        return document;
    }

    /** Throws where a file is damaged, belongs to another restore, or has a newer format. The message does not quote the file. */
    private static StoredPlan decode(RestoreId restore, byte[] document) {
        int end = new String(document, 0, Math.min(document.length, MAX_HEADER), UTF_8).indexOf('\n');
        if (end < 0) {
            throw new IllegalArgumentException("the plan is cut off");
        }
        JsonObject json = JsonReader.object(Arrays.copyOf(document, end));
        if (json.longValue("format_version") != FORMAT_VERSION) {
            throw new IllegalArgumentException("the plan has a format_version other than " + FORMAT_VERSION);
        }
        if (!json.string("restore_id").equals(restore.value())) {
            throw new IllegalArgumentException("the restore_id of the plan is not the name of its file");
        }
        if (json.longValue("version") <= 0) {
            throw new IllegalArgumentException("the plan has a version below 1");
        }
        byte[] content = Arrays.copyOfRange(document, end + 1, document.length);
        if (!Sha256.of(content).hex().equals(json.string("sha256"))) {
            throw new IllegalArgumentException("the plan does not match its sha256");
        }
        return new StoredPlan(restore, json.longValue("version"), content);
    }

    /** Returns how many plans could not be read when the store was opened. */
    public long unreadable() {
        return plans.unreadable();
    }

    /** Returns the files that cannot be read, including those of these plans, as long as they exist. */
    List<Path> unreadableFiles(Collection<RestoreId> malformed) {
        Stream<Path> files = malformed.stream().map(restore -> plans.file(restore.value()));
        return Stream.concat(plans.unreadableFiles().stream(), files.filter(Files::exists))
                .toList();
    }

    @Override
    public List<StoredPlan> list() throws IOException {
        return plans.list().stream().map(FilePlanStore::copy).toList();
    }

    @Override
    public Optional<StoredPlan> read(RestoreId restore) throws IOException {
        return plans.find(restore.value()).map(FilePlanStore::copy);
    }

    @Override
    public OptionalLong write(RestoreId restore, long expectedVersion, byte[] content) throws IOException {
        StoredPlan plan = new StoredPlan(restore, expectedVersion + 1, content.clone());
        return plans.put(restore.value(), plan) ? OptionalLong.of(plan.version()) : OptionalLong.empty();
    }

    @Override
    public void remove(RestoreId restore) throws IOException {
        plans.remove(restore.value());
    }

    /** Copies a plan, since the caller may change the array with its content. */
    private static StoredPlan copy(StoredPlan plan) {
        return new StoredPlan(plan.restore(), plan.version(), plan.content().clone());
    }

    /** Releases the directory for other processes. */
    @Override
    public void close() {
        plans.close();
    }
}
