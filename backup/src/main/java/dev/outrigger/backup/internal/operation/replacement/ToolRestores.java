package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Learns once of each restore that the backup tool has made while the node was stopped.
 *
 * <pre>
 *   marker with a record ──► state stored, with the id of the restore ──► record removed from the marker ──► id forgotten
 * </pre>
 *
 * <p>So a crash at any step neither loses a restore, nor lets it supersede a job that was requested later. Safe for use by many threads.
 */
public final class ToolRestores {

    private static final Log LOG = Log.of("outrigger.backup");

    private final LineageTracker tracker;

    /** The markers that keep their records until the state is stored. Guarded by this. */
    private Optional<ToolRestoreMarkers> uncut = Optional.empty();

    public ToolRestores(LineageTracker tracker) {
        this.tracker = tracker;
    }

    /**
     * Records the restores that the markers show. Called once, before the node takes requests and runs jobs.
     *
     * @param unfinished the ids of the node's own restores and backup jobs that would continue
     * @param restored called before a new restore is stored
     */
    public synchronized void learn(ToolRestoreMarkers markers, Set<String> unfinished, Instant now, Runnable restored) {
        if (markers.restores().isEmpty()) {
            return;
        }
        if (!state().known().containsAll(markers.restores())) {
            List<RecordedRestore> restores = new ArrayList<>();
            Optional<String> encrypted = state().encrypted();
            for (ToolRestore restore : markers.records()) {
                Optional<RecordedRestore> learned =
                        state().known().contains(restore.restore().value())
                                ? Optional.empty()
                                : recorded(restore, markers.tablesOf(restore));
                learned.ifPresent(restores::add);
                if (learned.isPresent() && restore.isEncrypted()) {
                    encrypted = Optional.of(learned.get().backup().clientId() + " at " + restore.location());
                }
            }
            if (!restores.isEmpty()) {
                restored.run();
            }
            tracker.restoredByTool(
                    new ToolRestoreState(Optional.of(now), markers.restores(), unfinished, encrypted), restores);
        }
        uncut = Optional.of(markers);
        try {
            save();
        } catch (IOException e) {
            LOG.warn(
                    "{} The node tries again by itself.",
                    IoCause.of(e).explain("Cannot record the restore by the backup tool in the state directory"),
                    e);
        }
    }

    private static Optional<RecordedRestore> recorded(ToolRestore restore, Set<TableName> here) {
        BackupId backup;
        try {
            backup = new BackupId(restore.backup());
        } catch (IllegalArgumentException e) {
            LOG.warn("The record of restore {} by the backup tool names no backup", restore.restore(), e);
            return Optional.empty();
        }
        boolean isListed = !restore.tables().isEmpty(); // Otherwise the tables with the list are missing.
        LOG.info(
                "The backup tool has restored backup {} from {}. This node has {} of its {}",
                backup.clientId(),
                restore.location(),
                here.size(),
                isListed ? restore.tables().size() + " tables" : "tables, and lacks others");
        return Optional.of(RecordedRestore.byTool(
                backup, restore.backupTime(), here, restore.time(), isListed && here.containsAll(restore.tables())));
    }

    /** Stores all that the node has learned, unless that is done. No restore may be requested before, or the next start would supersede it. */
    public synchronized void save() throws IOException {
        tracker.save();
        uncut.ifPresent(markers -> {
            markers.cut();
            tracker.changeTool(saved -> saved.withKnown(markers.restores()));
        });
        uncut = Optional.empty();
    }

    private ToolRestoreState state() {
        return tracker.state().tool();
    }

    /** Tells whether a restore of the node is older than one by the tool, whose tables it must not replace. */
    public boolean supersede(RestoreId restore) {
        return state().superseded().contains(restore.value());
    }

    /** Returns when the node has learned of the last restore. */
    public Optional<Instant> learnedAt() {
        return state().learnedAt();
    }

    /** Names an encrypted backup that the tool has restored, unless the node has made a backup since. */
    public Optional<String> encryptedBackup() {
        return state().encrypted();
    }

    /** Called when a backup has completed. */
    public void backedUp() {
        tracker.changeTool(ToolRestoreState::withBackup);
    }
}
