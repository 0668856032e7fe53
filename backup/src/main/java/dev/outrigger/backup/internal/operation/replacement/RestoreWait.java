package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.JobRestrictions;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.log.Log;
import dev.outrigger.text.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a single node with new data unready and its backups paused, if {@code backup-wait-for-restore} is set.
 *
 * <pre>
 *   searching ──► no backups of the own writer ──────────────────► ready
 *       └───────► some ──► restored, or the notice is dismissed ─► ready
 * </pre>
 *
 * <p>Each start begins by searching, so the wait needs no record. Its end is recorded: a node that shares its location never stops searching there,
 * and must not wait for the store at each start. Safe for use by many threads.
 */
public final class RestoreWait {

    private static final Log LOG = Log.of("outrigger.backup");

    public static final String NAME = "restore-wait.json";
    private static final int FORMAT_VERSION = 1;
    private static final int MAX_BYTES = 4096;

    /** Created open, since a gate that has never been open fails {@code /startup}. */
    private final ReadinessGate gate = ReadinessGate.opened("backup-wait-for-restore");

    private final Path file;
    private final ReplacementService replacement;
    private final ReplacementSearch search;
    private final JobRestrictions restrictions;

    /** Whether all locations were found to have no backups of the own writer. Guarded by this. */
    private boolean searched;

    /** Why the gate is closed. Guarded by this. */
    private Optional<String> reason = Optional.empty();

    private RestoreWait(
            Path file, ReplacementService replacement, ReplacementSearch search, JobRestrictions restrictions) {
        this.file = file;
        this.replacement = replacement;
        this.search = search;
        this.restrictions = restrictions;
        this.searched = replacement.state().filter(this::isRecorded).isPresent();
    }

    /** Begins the wait, unless it has ended. */
    public static RestoreWait open(
            Path directory, ReplacementService replacement, ReplacementSearch search, JobRestrictions restrictions) {
        RestoreWait wait = new RestoreWait(directory.resolve(NAME), replacement, search, restrictions);
        wait.update();
        return wait;
    }

    private boolean isRecorded(ReplacementState state) {
        try {
            JsonObject json = JsonReader.object(Files.readAllBytes(file), MAX_BYTES);
            return json.longValue("format_version") == FORMAT_VERSION
                    && json.string("since").equals(state.since().toString());
        } catch (IOException | JsonFormatException e) {
            return false; // That costs one more search.
        }
    }

    public ReadinessGate gate() {
        return gate;
    }

    /** Called when the replacement notice or a search has changed. Returns whether the wait has begun or ended. */
    public synchronized boolean update() {
        Optional<String> before = reason;
        reason = replacement.tracker().awaitingRestore().flatMap(state -> whyWait(state.since()));
        restrictions.waitForRestore(reason.isPresent());
        if (!reason.equals(before)) {
            reason.ifPresentOrElse(gate::close, gate::open);
        }
        return reason.isPresent() != before.isPresent();
    }

    private Optional<String> whyWait(Instant since) {
        // Read this before the notice, since a search publishes its notice before it reports its end.
        List<String> unsearched = search.unsearched();
        Optional<ReplacementNotice> notice = search.notice().filter(found -> found.doubt() == Doubt.NEW_DATA);
        if (notice.isPresent()) {
            record(false, since);
            return Optional.of(Sentences.join(notice.get().cause(), notice.get().remedy()));
        }
        if (searched || unsearched.isEmpty()) {
            record(true, since);
            return Optional.empty();
        }
        return Optional.of(Sentences.join(
                "This node has "
                        + (replacement.tracker().state().wasEmptied()
                                ? "started with an empty data directory"
                                : "a new state directory")
                        + ", and does not know yet whether it must restore a backup",
                String.join(" ", unsearched)));
    }

    private void record(boolean isSearched, Instant since) {
        if (searched == isSearched) {
            return;
        }
        searched = isSearched;
        try {
            if (isSearched) {
                DurableFile.write(
                        file,
                        JsonWriter.object(json ->
                                json.field("format_version", FORMAT_VERSION).field("since", since.toString())));
            } else {
                Files.deleteIfExists(file);
            }
            DurableFile.forceDirectory(file.toAbsolutePath().resolveSibling(""));
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be changed, so the next start may not know whether to wait for a restore. Check the state directory.",
                    file,
                    e);
        }
    }
}
