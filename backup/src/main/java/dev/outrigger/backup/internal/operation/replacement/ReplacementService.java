package dev.outrigger.backup.internal.operation.replacement;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Jobs and routes report here that the node's data is being backed up, was restored, or needs no restore. The service then
 * {@linkplain ForeignBackupScan scans} the locations. Safe for use by many threads.
 */
public final class ReplacementService {

    private static final Log LOG = Log.of("outrigger.backup");

    /** How long a dismissal waits for the plan store. That may have to elect a leader. */
    private static final Duration DISMISSAL_PATIENCE = Duration.ofSeconds(10);

    private final LineageTracker tracker;
    private final SharedLineage sharedLineage;
    private final ShardLossDetector detector;
    private final BackupContext context;
    private final RepositoryFactory repositories;
    private final RecordedRestoreResolver resolver;
    private final RestoreRecorder recorder;
    private final Map<Location, ForeignBackupScan> scans = new LinkedHashMap<>();

    private volatile Runnable listener = () -> {};

    /** The id in this process's stamps. Guarded by this. */
    private String process;

    /**
     * @param locations the roots, and those of the policies
     * @param onlyRead tells where the node writes no backups
     * @param protection the longest time for which a restore keeps backups at any location
     */
    public ReplacementService(
            LineageTracker tracker,
            SharedLineage sharedLineage,
            ShardLossDetector detector,
            BackupContext context,
            RepositoryFactory repositories,
            Set<Location> locations,
            Predicate<Location> onlyRead,
            Duration protection) {
        this.tracker = tracker;
        this.sharedLineage = sharedLineage;
        this.detector = detector;
        this.context = context;
        this.repositories = repositories;
        this.resolver = new RecordedRestoreResolver(tracker, context.writer(), locations, onlyRead);
        this.recorder = new RestoreRecorder(tracker, context.clock(), locations, protection);
        this.process = context.newToken();
        for (Location location : locations) {
            scans.put(
                    location,
                    new ForeignBackupScan(
                            location, onlyRead.test(location), context, tracker, sharedLineage, resolver, detector));
        }
    }

    /** Returns empty unless the node has new data. Does not block. */
    public Optional<ReplacementState> state() {
        return tracker.replacementState();
    }

    /** Returns empty unless this member of a cluster has yet to find out whether its shards have survived. Does not block. */
    public Optional<NewMember> newMember() {
        return tracker.state().newMember();
    }

    ShardLossDetector detector() {
        return detector;
    }

    LineageTracker tracker() {
        return tracker;
    }

    SharedLineage sharedLineage() {
        return sharedLineage;
    }

    Set<Location> locations() {
        return scans.keySet();
    }

    /** Returns the backups of the own writer that the notice names. Does not block. */
    List<SuggestedBackup> toRestore() {
        return tracker.state().notices().stream()
                .flatMap(noticeCause -> requireNonNull(scans.get(noticeCause.location())).toRestore().stream())
                .toList();
    }

    /** Returns the backups that have the tables with lost shards. Does not block. */
    List<SuggestedBackup> toRestoreLostShards() {
        return scans.values().stream()
                .flatMap(scan -> scan.lossBackups().toRestore().stream())
                .toList();
    }

    /** Tells whether the losses of shards have changed since the last scan of a location. Does not block. */
    boolean haveLossesChanged(Location location) {
        return requireNonNull(scans.get(location)).lossBackups().isDue();
    }

    /** Sets the listener that is called when the notice or the progress of a search may have changed. Any thread may call it. */
    public void watch(Runnable newListener) {
        listener = newListener;
    }

    void changed() {
        listener.run();
    }

    /**
     * Returns the stamp for an attempt at a backup. It is stored first, so that the backup does not count as foreign after a crash.
     *
     * @throws IOException if the location cannot be scanned, or the stamp cannot be stored; no backup must begin then
     */
    public LineageStamp beforeBackup(BackupRepository repository, boolean ofAllTables) throws IOException {
        List<BackupEntry> backups = scan(repository, false);
        long seen = scans.containsKey(repository.location())
                ? backups.stream().mapToLong(BackupEntry::sequence).max().orElse(0)
                : BackupOrigin.MAX_SEQUENCE;
        LineageStamp stamp = newStamp(repository.location(), backups, seen, ofAllTables);
        tracker.backupBegun();
        sharedLineage.share();
        return tracker.state().lineage().markIfShardsLost(stamp, repository.location());
    }

    private synchronized LineageStamp newStamp(
            Location location, List<BackupEntry> backups, long seen, boolean ofAllTables) {
        long next = tracker.state().lineage().next(process);
        if (backups.stream()
                .flatMap(backup -> backup.stamp().stream())
                .anyMatch(stamp -> stamp.process().equals(process) && stamp.number() >= next)) {
            // A snapshot of a virtual machine has brought back this process with its memory.
            process = context.newToken();
        }
        LineageStamp stamp = new LineageStamp(
                process,
                tracker.state().lineage().next(process),
                seen,
                ofAllTables,
                tracker.doubt(),
                false,
                tracker.state().lastBeforeNotice(location),
                tracker.state().lineage().restoreTimes().latest());
        tracker.stamped(stamp);
        return stamp;
    }

    /** Called before a rule is applied, which must know what was adopted, what may be adopted, and what other members have made. */
    public void beforeRule(BackupRepository repository) throws IOException {
        LineageState state = tracker.state();
        if (state.adoption(repository.location()).isPresent()
                || !state.recordedRestores().isEmpty()) {
            try {
                scan(repository, false);
            } catch (StoreFullException e) {
                LOG.debug(
                        "The backups of other data at {} stay until the cleanup has made room",
                        repository.location(),
                        e);
            }
        } else if (tracker.needsScan(repository.location())
                || recorder.needsScan(repository.location())
                || state.mayAdoptByRestore(repository.location())) {
            try {
                scan(repository, false);
            } catch (IOException e) {
                Interrupts.throwIfInterrupted(e);
                LOG.debug(
                        "It stays undecided whether a restore ends the replacement notice at {}",
                        repository.location(),
                        e);
            }
        }
        sharedLineage.share();
    }

    /** Called when this member writes shards for another. Copies that member's stamp soon, as the plan store may be in memory. Does not block. */
    public void backupOfOtherMember() {
        sharedLineage.shareSoon();
    }

    /**
     * Called before this member writes shards to a backup. If they may have been lost, raises the notice first, and tells the other members.
     *
     * @throws IOException if the location fails
     * @throws BackupConflictException if it is unknown whether the shards were lost, or the other members cannot learn that
     */
    public void beforeShards(BackupRepository repository, TableName table, List<Integer> shards)
            throws IOException, BackupConflictException {
        Location location = repository.location();
        if (scans.containsKey(location) && detector.mustCompare(location, table, shards)) {
            scan(repository, false);
            detector.decide(location, table, shards);
        }
        if (tracker.state().lineage().shardLosses().stream().anyMatch(loss -> loss.needsScan(location))) {
            scan(repository, false);
        }
        // The coordinator must know of the loss when it commits, since only the stamp tells that shards may be empty.
        if (!tracker.state().lineage().openLosses().isEmpty() && !sharedLineage.share()) {
            throw new BackupConflictException(
                    "This member cannot record in the plan store that shards were lost, so the backup would hide that they may be empty."
                            + " Repeat the request when the cluster is healthy.");
        }
        tracker.shardsWritten();
    }

    /** Only this process knows that, so the scan should not wait for the next backup. */
    boolean needsScanAfterRestore(Location location) {
        return recorder.needsScan(location);
    }

    /** Called when a rule has met a foreign backup. */
    public void foundForeign(BackupRepository repository) {
        try {
            if (tracker.state().noticeCause(repository.location()).isEmpty() && sharedLineage.askMembers()) {
                scan(repository, true);
            }
        } catch (IOException e) {
            LOG.debug("The next search for older backups reads {} again", repository.location(), e);
        }
    }

    /** Scans a location, and returns the writer's backups. Skips locations below a root where no rule applies, since they need no notice. */
    List<BackupEntry> scan(BackupRepository repository, boolean afresh) throws IOException {
        ForeignBackupScan scan = scans.get(repository.location());
        try {
            List<BackupEntry> backups = scan == null ? List.of() : scan.run(repository, afresh);
            recorder.scanned(repository.location(), backups);
            return backups;
        } finally {
            changed();
        }
    }

    /** Called at the start that learns of a restore by the backup tool. The time of the tool would use up the protection while the node is stopped. */
    public void restoredByTool() {
        recorder.record();
    }

    /** Called whenever a restore may have put a table in place. From the first live table on, retention keeps the earlier backups for a while. */
    public void restoring(RestorePlan plan) {
        if (plan.hasChangedLiveData() && recorder.recordOnce(plan.restore())) {
            sharedLineage.shareSoon();
        }
    }

    /** Called when a restore has brought back tables. If the location fails, a later scan evaluates the restore. */
    public void restored(String location, BackupId backup, List<TableName> tables) {
        Location source = Location.parse(location);
        sharedLineage.follow(); // Another member may have found the loss that this restore ends.
        Set<TableName> back = restoredByAllMembers(new ReplacementState.Restored(source, backup, Set.copyOf(tables)));
        tracker.restoredByNode(new RecordedRestore(
                backup, Optional.of(source), Optional.empty(), back, now(), RecordedRestore.Status.OTHER));
        try (BackupRepository repository = repositories.open(source)) {
            if (!scans.containsKey(source)) {
                resolver.judge(repository, List.of());
            }
            scan(repository, false);
        } catch (IOException | RejectedRequestException e) {
            LOG.warn(
                    "Backup {} is restored, but that is not yet recorded at its location. The node tries again by itself.",
                    backup,
                    e);
        }
    }

    /** Returns the tables of a backup that any member has restored. Other members may have coordinated the restore of some of them. */
    private Set<TableName> restoredByAllMembers(ReplacementState.Restored restored) {
        try {
            tracker.restoreAnnounced(restored);
            sharedLineage.askMembers();
            return state().flatMap(ReplacementState::restored)
                    .filter(all -> all.backup().equals(restored.backup()))
                    .orElse(restored)
                    .tables();
        } catch (IOException e) {
            LOG.debug("The other members do not learn of the restore of backup {}", restored.backup(), e);
            return restored.tables();
        }
    }

    /** Returns a time that is not before any backup of the notice, even if the clock of the lost node was ahead. */
    private Instant now() {
        return Stream.concat(
                        Stream.of(context.clock().instant()),
                        tracker.state().noticeCauses().values().stream().map(NoticeCause::time))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /**
     * Adopts the backups that the node's writer has now, declares its interim backups real, and ends the notice.
     *
     * <p>At a location that had no foreign backups, the backup tool still suspects the newest backup to be empty until
     * the node has made another one.
     *
     * @throws IOException if a location fails; the notice ends all the same, and that location is updated when it answers.
     *     Also if the plan store of a cluster hangs; nothing changes then
     */
    public void dismiss() throws IOException {
        // The operator may have read the notice of another member. Without that, this one would adopt the backups and
        // leave the notice.
        if (!sharedLineage.followWithin(DISMISSAL_PATIENCE)) {
            throw new ExplainedException(
                    "The notice is not dismissed, because the cluster's plan store does not answer. Try again when the cluster is healthy.");
        }
        tracker.dismissed(now());
        changed();
        List<IOException> failures = new ArrayList<>();
        for (Location location : locations()) {
            try {
                repositories.ask(location, repository -> {
                    scan(repository, false);
                    return true;
                });
            } catch (IOException e) {
                failures.add(e);
            } catch (RejectedRequestException e) {
                failures.add(new ExplainedException(String.valueOf(e.getMessage()), e));
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
        tracker.save();
    }
}
