package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.internal.operation.replacement.ToolRestoreState.Unsettled;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.log.Log;
import dev.outrigger.text.IoCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Learns once of each restore that the backup tool has made while the node was stopped, and stores that in the state directory.
 *
 * <pre>
 *   marker with a record ──► state stored, with the id of the restore ──► record removed from the marker ──► id forgotten
 * </pre>
 *
 * <p>So a crash at any step neither loses a restore, nor lets it supersede a job that was requested later. Safe for use by many threads.
 */
public final class ToolRestores {

    private static final Log LOG = Log.of("outrigger.backup");

    public static final String NAME = "tool-restores.json";
    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private final Path file;

    /** Changed only under the lock of this object. */
    private volatile ToolRestoreState state;

    /** The markers that keep their records until the state is stored. Guarded by this. */
    private Optional<ToolRestoreMarkers> unsaved = Optional.empty();

    private ToolRestores(Path file, ToolRestoreState state) {
        this.file = file;
        this.state = state;
    }

    /** Reads what earlier processes have learned. */
    public static ToolRestores open(Path directory) {
        Path file = directory.resolve(NAME);
        try {
            return new ToolRestores(
                    file, ToolRestoreState.read(JsonReader.object(Files.readAllBytes(file), MAX_BYTES)));
        } catch (NoSuchFileException e) {
            return new ToolRestores(file, ToolRestoreState.NONE);
        } catch (IOException | JsonFormatException e) {
            LOG.warn(
                    "{} cannot be read, so this node has forgotten what the backup tool has restored."
                            + " Let the user of this process read it, or delete it if it is damaged.",
                    file,
                    e);
            return new ToolRestores(file, ToolRestoreState.NONE);
        }
    }

    /**
     * Records the restores that the markers show. Called once, before the node takes requests and runs jobs.
     *
     * @param unfinished the ids of the node's own restores and backup jobs that would continue
     */
    public synchronized void learn(ToolRestoreMarkers markers, Set<String> unfinished, Instant now) {
        if (markers.restores().isEmpty()) {
            return;
        }
        if (!state.known().containsAll(markers.restores())) {
            List<Unsettled> unsettled = new ArrayList<>(state.unsettled());
            Optional<String> encrypted = state.encrypted();
            for (ToolRestore restore : markers.records()) {
                Optional<Unsettled> learned =
                        state.known().contains(restore.restore().value())
                                ? Optional.empty()
                                : unsettled(restore, markers.tablesOf(restore));
                if (learned.isPresent()) {
                    unsettled.removeIf(
                            earlier -> earlier.restore().equals(learned.get().restore()));
                    unsettled.add(learned.get());
                    String name = learned.get().backup().clientId() + " at " + restore.location();
                    encrypted = restore.isEncrypted() ? Optional.of(name) : encrypted;
                }
            }
            state = new ToolRestoreState(
                    Optional.of(now), markers.restores(), unfinished, encrypted, List.copyOf(unsettled));
        }
        unsaved = Optional.of(markers);
        try {
            save();
        } catch (IOException e) {
            LOG.warn("{} The node tries again by itself.", IoCause.of(e).explain("Cannot write " + file), e);
        }
    }

    /** Keeps unfinished restores and backup jobs from continuing, as a restore by the tool does. Called when the tables were lost. */
    public synchronized void supersedeAll(Set<String> unfinished) {
        state = new ToolRestoreState(
                state.learnedAt(), state.known(), unfinished, state.encrypted(), state.unsettled());
        try {
            write(state);
        } catch (IOException e) {
            LOG.debug("{} cannot be written; the next start notices the loss again", file, e);
        }
    }

    private static Optional<Unsettled> unsettled(ToolRestore restore, Set<TableName> here) {
        BackupId backup;
        try {
            backup = new BackupId(restore.backup());
        } catch (IllegalArgumentException e) {
            LOG.warn("The record of restore {} by the backup tool names no backup", restore.restore(), e);
            return Optional.empty();
        }
        boolean isWhole = here.containsAll(restore.tables());
        LOG.info(
                "The backup tool has restored backup {} from {}. This node has {} of its {} tables",
                backup.clientId(),
                restore.location(),
                here.size(),
                restore.tables().size());
        return Optional.of(new Unsettled(
                restore.restore().value(), backup, restore.backupTime(), here, isWhole, Optional.of(restore.time())));
    }

    /** Stores what was learned, unless that is done. No restore may be requested before, or the next start would supersede it. */
    public synchronized void save() throws IOException {
        if (unsaved.isPresent()) {
            ToolRestoreMarkers markers = unsaved.get();
            write(state);
            markers.cut();
            unsaved = Optional.empty();
            update(saved -> saved.withKnown(markers.restores()));
        }
    }

    private synchronized void update(UnaryOperator<ToolRestoreState> change) throws IOException {
        save();
        ToolRestoreState changed = change.apply(state);
        if (!changed.equals(state)) {
            write(changed);
            state = changed;
        }
    }

    private void write(ToolRestoreState content) throws IOException {
        DurableFile.commit(file, JsonWriter.object(content::write));
    }

    /** Returns the restores that may end the replacement notice, the oldest first. */
    List<RecordedRestore> recordedRestores() {
        return state.unsettled().stream()
                .map(restore -> new RecordedRestore(
                        restore.backup(),
                        Optional.empty(),
                        Optional.of(restore.backupTime()),
                        restore.tables(),
                        Collections.max(List.of(
                                restore.backupTime(),
                                restore.time().or(state::learnedAt).orElse(Instant.EPOCH))),
                        restore.isWhole() ? RecordedRestore.Status.PRESUMED : RecordedRestore.Status.OTHER))
                .toList();
    }

    void forgetRestores() throws IOException {
        update(saved -> saved.withUnsettled(List.of()));
    }

    /** Tells whether a restore of the node is older than one by the tool, whose tables it must not replace. */
    public boolean supersede(RestoreId restore) {
        return state.superseded().contains(restore.value());
    }

    /** Returns when the node has learned of the last restore. */
    public Optional<Instant> learnedAt() {
        return state.learnedAt();
    }

    /** Names an encrypted backup that the tool has restored, unless the node has made a backup since. */
    public Optional<String> encryptedBackup() {
        return state.encrypted();
    }

    /** Called when a backup has completed. */
    public void backedUp() {
        try {
            update(ToolRestoreState::withBackup);
        } catch (IOException e) {
            LOG.debug("{} cannot be written; the next backup tries again", file, e);
        }
    }
}
