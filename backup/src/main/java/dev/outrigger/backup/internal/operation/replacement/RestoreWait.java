package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.JobRestrictions;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.operation.replacement.NewData.Fact;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.text.Sentences;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a single node with new data unready and its backups paused.
 *
 * <pre>
 *   searching ──► no backups of the own writer, or by default no answer in time ─► ready
 *       └───────► some ──► restored, or the notice is dismissed ─────────────────► ready
 * </pre>
 *
 * <p>Safe for use by many threads.
 */
public final class RestoreWait {

    /** By default, the longest that a location without an answer delays readiness. */
    static final Duration MAX_DELAY = Duration.ofSeconds(30);

    /** The time is looked at only by a check, so the wait must be over one run earlier. */
    private static final Duration PATIENCE = MAX_DELAY.minusSeconds(6);

    /** How long the start waits for the search, so that a new node is usually ready when it has started. */
    private static final Duration START_DELAY = Duration.ofSeconds(2);

    /** Which new data waits: the values of {@code backup-wait-for-restore}, and its default. */
    public enum Mode {
        ALWAYS,
        NEVER,
        /** Only data that has started empty, and has never been ready. */
        DEFAULT;

        public static Mode of(boolean setting) {
            return setting ? ALWAYS : NEVER;
        }
    }

    /** Created open, since a gate that has never been open fails {@code /startup}. */
    private final ReadinessGate gate = ReadinessGate.opened("backup-wait-for-restore");

    private final Mode mode;
    private final LineageTracker tracker;
    private final ReplacementSearch search;
    private final JobRestrictions restrictions;

    /** Why the gate is closed. Guarded by this. */
    private Optional<String> reason = Optional.empty();

    /** The wait begins with the first {@link #update}. */
    public RestoreWait(
            Mode mode, ReplacementService replacement, ReplacementSearch search, JobRestrictions restrictions) {
        this.mode = mode;
        this.tracker = replacement.tracker();
        this.search = search;
        this.restrictions = restrictions;
    }

    /** Returns empty if the gate is open and cannot close in this process. */
    public Optional<ReadinessGate> gate() {
        return mode == Mode.ALWAYS || !gate.isOpen() ? Optional.of(gate) : Optional.empty();
    }

    /** Called when the jobs are about to start. Blocks briefly. */
    public void awaitSearch() {
        if (mode == Mode.DEFAULT && !gate.isOpen()) {
            search.awaitFirstResults(START_DELAY);
        }
    }

    /** Called when the replacement notice or a search has changed, or time has passed. Returns whether the wait has begun or ended. */
    public synchronized boolean update() {
        Optional<String> before = reason;
        reason = tracker.state().awaitingRestore().filter(this::mayWait).flatMap(this::whyWait);
        if (reason.isEmpty()) {
            tracker.note(Fact.READY, true);
        }
        restrictions.waitForRestore(reason.isPresent());
        if (!reason.equals(before)) {
            reason.ifPresentOrElse(gate::close, gate::open);
        }
        return reason.isPresent() != before.isPresent();
    }

    private boolean mayWait(NewData data) {
        return switch (mode) {
            case ALWAYS -> true;
            case NEVER -> false;
            case DEFAULT -> data.has(Fact.STARTED_EMPTY) && !data.has(Fact.READY);
        };
    }

    private Optional<String> whyWait(NewData data) {
        // Read this before the notice, since a search publishes its notice before it reports its end.
        List<String> unsearched = search.unsearched();
        Optional<ReplacementNotice> notice = search.notice().filter(found -> found.doubt() == Doubt.NEW_DATA);
        boolean isSearched = notice.isEmpty() && (data.has(Fact.SEARCHED) || unsearched.isEmpty());
        tracker.note(Fact.SEARCHED, isSearched && mode == Mode.ALWAYS);
        String wayOut = "To serve the tables as they are, restart with backup-wait-for-restore=false";
        if (notice.isPresent()) {
            return Optional.of(Sentences.join(notice.get().cause(), notice.get().remedy(), wayOut));
        }
        if (isSearched || (mode == Mode.DEFAULT && search.hasRunFor(PATIENCE))) {
            return Optional.empty();
        }
        return Optional.of(Sentences.join(
                "This node has "
                        + (data.has(Fact.EMPTIED) ? "started with an empty data directory" : "a new state directory")
                        + ", and does not know yet whether it must restore a backup",
                String.join(" ", unsearched),
                mode == Mode.DEFAULT
                        ? "The node waits at most " + MAX_DELAY.toSeconds() + " seconds for an answer"
                        : wayOut));
    }
}
