package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.MissingKeyException;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The steps by which one member restores its replicas of a table; a single node is the only member. Every step can follow a call that was
 * interrupted at any point, and reads the plan itself, because the caller's copy may be old. Its outcome is stored when the caller
 * {@linkplain BufferedPlans#flush flushes} the plans, if not before. A thrown exception means: try again later. An
 * error that a retry cannot fix fails the table for all members, unless it is live. Safe for use by many threads, but only one at a time for
 * each table.
 *
 * <p>Shards that the plan lists as staged may go live at any moment, by a decision of any member. So they are not changed while the plan
 * lists them.
 */
public final class MemberRestore {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final String APPEARED = "The table was created while the restore ran, and stays as it is."
            + " To get the backup's data as well, restore it under another name with rename.";

    private final RestoreContext context;
    private final NodeAddress self;
    private final String errorPrefix;
    private final BufferedPlans plans;
    private final BackupRepository.Opener repositories;
    private final OpenBackupCache backups;

    /** The metadata of staged tables, so that they can be put in place even if the backup location is unavailable then. */
    private final Map<Staging, TableMetadata> metadataCache = new ConcurrentHashMap<>();

    /**
     * @param errorPrefix names the member in the error of a table
     * @param localShards tells which shards of a table this member is likely to stage
     */
    public MemberRestore(
            RestoreContext context,
            NodeAddress self,
            String errorPrefix,
            BufferedPlans plans,
            BackupRepository.Opener repositories,
            Function<PlannedTable, Set<Integer>> localShards) {
        this.context = context;
        this.self = self;
        this.errorPrefix = errorPrefix;
        this.plans = plans;
        this.repositories = repositories;
        this.backups = new OpenBackupCache(context.throttle(), self, localShards);
    }

    /** A step for a table that is not live. */
    @FunctionalInterface
    interface Step {

        void run() throws Exception;
    }

    /** @param what says which step has failed, for an exception whose own message clients may not read */
    void runOrFail(Staging key, String what, Step step) throws IOException {
        try {
            step.run();
        } catch (UnreadableBackupFileException e) {
            if (!e.isPermanent()) {
                throw e;
            }
            fail(key, e.describe(), e); // The store returns the files of other tables.
        } catch (JobStoppedException | StoreException | MissingKeyException | TableExistenceUnknownException e) {
            throw e;
        } catch (TableExistsException e) {
            keepExisting(key, e);
        } catch (RejectedRequestException | BadManifestException | CorruptArchiveException e) {
            fail(key, String.valueOf(e.getMessage()), e);
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            fail(key, TableException.explain(what, e), e);
        }
    }

    /** Settles a table that has appeared since the request, as the mode of the restore says. */
    private void keepExisting(Staging key, TableExistsException e) throws IOException {
        boolean skips = plans.read(key)
                .filter(plan -> plan.mode() == RestoreMode.SKIP_IF_EXISTS)
                .isPresent();
        plans.record(
                key,
                table -> skips
                        ? table.abandoned(TableState.SKIPPED, APPEARED)
                        : table.failed(errorPrefix + e.getMessage()),
                // Otherwise the table is the restored one, which another member has put in place.
                stored -> stored.error()
                        .filter(any -> stored.isAbandoned())
                        .ifPresent(error -> LOG.warn(
                                "Restore {}: table {} is not restored. {}", key.restore(), key.table(), error)));
    }

    private void fail(Staging key, String reason, Exception e) throws IOException {
        if (e instanceof IOException || !reason.equals(e.getMessage())) {
            LOG.warn("Restore {}: table {} failed. {}", key.restore(), key.table(), reason, e);
        } else { // A refusal needs no stack trace.
            LOG.warn("Restore {}: table {} failed. {}", key.restore(), key.table(), reason);
        }
        String error = errorPrefix + reason;
        plans.record(key, planned -> planned.failed(error));
    }

    /**
     * Downloads and verifies shards, and records them in the plan. Does nothing if the table is settled.
     *
     * @param local the ids of the shards that this member has a replica of
     */
    public void stage(Staging key, Set<Integer> local, JobControl control) throws IOException {
        Optional<RestorePlan> plan = plans.read(key);
        Optional<PlannedTable> table = plan.flatMap(current -> current.table(key.table()));
        if (table.isPresent() && !table.get().state().isSettled()) {
            context.priority().restoreBegins();
            try {
                runOrFail(
                        key,
                        "Cannot download table " + key.table() + " to this node",
                        () -> stage(plan.orElseThrow(), table.get(), local, control));
            } finally {
                context.priority().restoreEnds();
            }
        }
    }

    private void stage(RestorePlan plan, PlannedTable table, Set<Integer> local, JobControl control) throws Exception {
        Staging key = new Staging(plan.restore(), table.target());
        requireNoExistingTable(plan, table);
        boolean isRecorded;
        try (BackupRepository opened = RepositoryFactory.open(repositories, plan.location(), control)) {
            ManifestTable source = source(plan, table, opened);
            BackupRepository repository = backups.of(plan, opened).prefetch().at(opened, control);
            TableMetadata metadata = new RestoreSource(context, repository, plan).metadata(source);
            List<ManifestShard> missing = missing(plan, table, local, source);
            if (!removeLostShards(plan, table, missing)) {
                return;
            }
            isRecorded = missing.isEmpty() && table.progress(self).staged().equals(local);
            Set<Integer> staged = new HashSet<>(local);
            missing.forEach(shard -> staged.remove(shard.id()));
            StagedShardRecorder recorder = new StagedShardRecorder(
                    staged, local.size(), now -> plans.record(key, next -> next.withStaged(self, now)));
            try {
                fetch(plan, table, missing, source, repository, control, recorder);
            } catch (StoreException | JobStoppedException e) {
                recorder.recordAll();
                plans.flush();
                throw e;
            }
            if (!staged.containsAll(local) && !isAccepted(plan, table, local, metadata)) {
                return;
            }
            metadataCache.put(key, metadata);
        } catch (StoreException e) {
            backups.forget(plan.restore()::equals); // The next try may be hours later.
            throw e;
        }
        control.awaitSlot();
        requireNoExistingTable(plan, table); // It may have appeared during the download.
        control.throwIfStopped();
        if (!isRecorded) {
            plans.record(key, planned -> planned.withStaged(self, local));
        }
    }

    /** Lets the host check the files that were downloaded, and fails the table if it refuses them. */
    private boolean isAccepted(RestorePlan plan, PlannedTable table, Set<Integer> local, TableMetadata metadata)
            throws Exception {
        StagedTable staged = staged(plan, table, local, metadata, plan.replaces());
        try {
            context.target().validate(staged);
            return true;
        } catch (TableExistsException e) {
            throw e;
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            String what = "The application refuses the files of table " + table.target() + ", which stays as it is";
            fail(new Staging(plan.restore(), table.target()), explain(what, e), e);
            return false;
        }
    }

    /** Names the class of the host's exception. Its message may hold secrets, so only the log has that. */
    private static String explain(String what, Exception ofHost) {
        return TableException.explain(what + " (" + ofHost.getClass().getSimpleName() + ")", ofHost);
    }

    /** Removes lost shards from the plan. Tells whether the table is still being staged. */
    private boolean removeLostShards(RestorePlan plan, PlannedTable table, List<ManifestShard> missing)
            throws IOException {
        Set<Integer> lost = missing.stream().map(ManifestShard::id).collect(Collectors.toSet());
        if (Collections.disjoint(lost, table.progress(self).staged())) {
            return true;
        }
        return plans.update(
                        plan.restore(),
                        current -> current.with(table.target(), planned -> planned.withoutShards(self, lost)))
                .flatMap(current -> current.table(table.target()))
                .filter(current -> !current.state().isSettled())
                .isPresent();
    }

    /** Tells whether no existing table is in the way. If one is, or the host cannot tell, {@link #stage} settles or reports that. */
    public boolean mayGoLive(RestorePlan plan, PlannedTable table) throws IOException {
        try {
            requireNoExistingTable(plan, table);
            return true;
        } catch (TableExistsException | TableExistenceUnknownException e) {
            return false;
        }
    }

    private void requireNoExistingTable(RestorePlan plan, PlannedTable table) throws IOException, TableExistsException {
        boolean isFree;
        try {
            isFree = plan.replaces() || !context.target().exists(table.target()) || isInPlace(plan, table);
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            throw new TableExistenceUnknownException(table.target(), e);
        }
        if (!isFree) {
            throw new TableExistsException(table.target());
        }
    }

    ManifestTable source(RestorePlan plan, PlannedTable table, BackupRepository repository)
            throws IOException, BadManifestException {
        return Optional.ofNullable(backups.of(plan, repository).tables().get(table.source()))
                .orElseThrow(() -> RestoreSource.gone(plan));
    }

    /** Returns the shards of this member that are not staged, or not recorded in the plan. */
    private List<ManifestShard> missing(RestorePlan plan, PlannedTable table, Set<Integer> local, ManifestTable source)
            throws Exception {
        TableDownload staging = new TableDownload(context, plan.restore(), table.target());
        List<ManifestShard> missing = new ArrayList<>();
        Set<Integer> recorded = table.progress(self).staged();
        for (ManifestShard shard : source.shards()) {
            boolean isStaged = recorded.contains(shard.id()) && staging.isStaged(shard);
            if (local.contains(shard.id()) && !isStaged) {
                missing.add(shard);
            }
        }
        return missing;
    }

    private void fetch(
            RestorePlan plan,
            PlannedTable table,
            List<ManifestShard> missing,
            ManifestTable source,
            BackupRepository repository,
            JobControl control,
            TableDownload.ShardListener listener)
            throws Exception {
        TableDownload staging = new TableDownload(context, plan.restore(), table.target());
        long needed = missing.stream().mapToLong(ManifestShard::rawBytes).reduce(0, Math::addExact);
        control.awaitSlot();
        try {
            requireSpace(needed, false);
        } catch (RejectedRequestException e) {
            staging.clear(missing); // What an interrupted attempt has left needs space too.
            awaitSpace(needed, control);
        }
        staging.fetch(
                new RestoreSource(context, repository, plan),
                control,
                source.name(),
                missing,
                bytes -> requireSpace(bytes, true),
                listener);
    }

    private void awaitSpace(long needed, JobControl control) throws IOException, RejectedRequestException {
        try {
            requireSpace(needed, true);
        } catch (RejectedRequestException e) {
            context.priority().awaitOtherRestores(control, String.valueOf(e.getMessage()));
            requireSpace(needed, true);
        }
    }

    private void requireSpace(long needed, boolean makesRoom) throws IOException, RejectedRequestException {
        try {
            context.requireSpace(needed, makesRoom);
        } catch (RejectedRequestException e) {
            throw e;
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            LOG.warn("The application cannot tell how much space there is. The restore goes on without that check.", e);
        }
    }

    /** Stores that the tables of a single node are staged, as far as all their shards are. From then on, they may be in place. */
    Optional<RestorePlan> markStaged(RestoreId restore, Set<TableName> tables) throws IOException {
        return plans.update(
                restore,
                plan -> plan.withTables(table -> tables.contains(table.target()) && table.isStagedBy(self)
                        ? table.withState(TableState.STAGED)
                        : table));
    }

    /**
     * Puts a table in place on a single node, and then records it as live. Unlike in a cluster, the host may still refuse it.
     *
     * @param table is {@linkplain #markStaged stored as staged}
     */
    void commitAlone(RestorePlan plan, PlannedTable table, JobControl control) throws IOException {
        Staging key = new Staging(plan.restore(), table.target());
        if (!wasCommitted(plan, table)) {
            String what = "The application could not close table " + key.table()
                    + ", or put its restored files in place and open them";
            runOrFail(key, what, () -> {
                RestorePlan current = plan;
                // If an earlier process has staged the files, lost shards are removed from the plan first.
                if (!metadataCache.containsKey(key)) {
                    stage(plan, table, table.shards(), control);
                    current = plans.read(key).orElseThrow();
                }
                PlannedTable checked = current.table(key.table()).orElseThrow();
                if (checked.state() == TableState.STAGED) { // The host may have refused the new download.
                    commitOrRepeat(current, checked);
                }
            });
            // Only a failure is buffered now. The host may have spoiled the staged files, so no later process may use
            // them.
            plans.flush(key.table());
        }
        recordLive(key);
    }

    /** Records a staged table as live if the last process has put it in place, and ended before it could record that. */
    void recordCommitted(RestorePlan plan, PlannedTable table) throws IOException {
        if (table.state() == TableState.STAGED && wasCommitted(plan, table)) {
            LOG.info("Restore {}: table {} is restored", plan.restore(), table.target());
            recordLive(new Staging(plan.restore(), table.target()));
        }
    }

    private void recordLive(Staging key) throws IOException {
        metadataCache.remove(key);
        plans.record(key, staged -> staged.withState(TableState.LIVE).withSwapped(self));
    }

    /** Tells whether a commit has had its effect. If the host cannot tell, the next attempt asks again. */
    private boolean wasCommitted(RestorePlan plan, PlannedTable table) throws IOException {
        try {
            return isInPlace(plan, table);
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            throw new TableExistenceUnknownException(table.target(), e);
        }
    }

    /** Calls the host a second time if the first call fails. Each call may have succeeded all the same. */
    private void commitOrRepeat(RestorePlan plan, PlannedTable table) throws Exception {
        StagedTable staged = staged(plan, table, plan.replaces());
        try {
            commit(staged);
        } catch (TableExistsException | JobStoppedException e) {
            throw e;
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            LOG.warn(
                    "Restore {}: table {} was not put in place. The node tries once more.",
                    plan.restore(),
                    table.target(),
                    e);
            try {
                commit(staged);
            } catch (JobStoppedException stopped) {
                throw stopped;
            } catch (Exception again) {
                Interrupts.throwIfInterrupted(again);
                if (!wasCommitted(plan, table)) {
                    throw again;
                }
            }
        }
    }

    /**
     * Puts a live table in place on the host, drops the table that it replaces, and records that in the plan. So the plan exists while the
     * host has files of the restore. Downloads staged shards again if they were lost. Does nothing if the table was put in place before,
     * because a later restore may have replaced it. Must not run while this member stages or swaps the table for another restore.
     */
    public void swap(Staging key, JobControl control) throws Exception {
        if (plans.read(key).filter(plan -> awaitsSwap(plan, key)).isEmpty()) {
            return;
        }
        if (!findInPlace(key).orElse(false) && !commitLive(key, control)) {
            return;
        }
        // The host of a cluster may have put the table in place when another member called it.
        context.knownFiles().forget(key.table());
        new StagedFiles(context, key).drop();
        metadataCache.remove(key);
        plans.record(key, live -> live.withSwapped(self));
    }

    private boolean awaitsSwap(RestorePlan plan, Staging key) {
        return plan.table(key.table())
                .filter(table -> table.hasPendingSwap(self))
                .isPresent();
    }

    /** Returns the plan if this member may call {@code commit} now. */
    private Optional<RestorePlan> awaitingCommit(Staging key) throws IOException {
        return plans.readUnlessSuspended(key, self)
                .filter(plan -> awaitsSwap(plan, key))
                .filter(plan ->
                        !plan.table(key.table()).orElseThrow().progress(self).gaveUp());
    }

    /** Calls the host unless the plans forbid that. Tells whether the table is in place. */
    private boolean commitLive(Staging key, JobControl control) throws Exception {
        Optional<RestorePlan> plan = awaitingCommit(key);
        if (plan.isPresent() && !metadataCache.containsKey(key)) {
            fetchLostShards(plan.get(), plan.get().table(key.table()).orElseThrow(), control);
            plan = awaitingCommit(key); // The download may have taken hours.
        }
        if (plan.isEmpty()) {
            return false;
        }
        // Always allows replacement: the members decided that when the table went live.
        StagedTable staged = staged(plan.get(), plan.get().table(key.table()).orElseThrow(), true);
        try {
            commit(staged);
        } catch (JobStoppedException e) {
            throw e;
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            throw new TableException(explain("The application could not put table " + key.table() + " in place", e), e);
        }
        control.log("table " + key.table() + " is in place here");
        return true;
    }

    /**
     * Gives up on live tables of a canceled restore if the host has their old tables. Takes that back if the host has switched, or cannot
     * tell. Must not run at the same time as a {@link #swap} of one of them.
     *
     * @return the tables that the plan lets this member leave alone
     */
    public Set<TableName> giveUp(RestoreId restore, List<PlannedTable> tables) throws IOException {
        Set<TableName> old = new HashSet<>();
        Set<TableName> changed = new HashSet<>();
        for (PlannedTable table : tables) {
            boolean hasOldTable =
                    !findInPlace(new Staging(restore, table.target())).orElse(true);
            if (hasOldTable) {
                old.add(table.target());
            }
            if (hasOldTable != table.progress(self).gaveUp()) {
                changed.add(table.target());
            }
        }
        if (!changed.isEmpty()) {
            // Never buffered: after a failed write, the answers of the host may have changed.
            plans.update(
                    restore, plan -> plan.with(changed, live -> live.withGaveUp(self, old.contains(live.target()))));
        }
        return old;
    }

    /** Asks the host whether a table is in place; empty if it cannot tell, as in the middle of a switch of several shards. */
    private Optional<Boolean> findInPlace(Staging key) throws IOException {
        try {
            return Optional.of(context.target().isInPlace(key.restore(), key.table()));
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            LOG.debug(
                    "Restore {}: the application cannot tell whether table {} is in place",
                    key.restore(),
                    key.table(),
                    e);
            return Optional.empty();
        }
    }

    private void commit(StagedTable staged) throws Exception {
        // Forget them first: the call may take effect and still fail, and new files may reuse old names and inodes.
        context.knownFiles().forget(staged.table());
        context.leftovers()
                .withoutRetries(
                        staged.table().value(),
                        () -> HostPauseRecorder.callHost(context.target(), () -> {
                            context.target().commit(staged);
                            return true;
                        }));
    }

    private boolean isInPlace(RestorePlan plan, PlannedTable table) throws Exception {
        return context.target().isInPlace(plan.restore(), table.target());
    }

    private StagedTable staged(RestorePlan plan, PlannedTable table, boolean replaces) throws Exception {
        return staged(plan, table, table.progress(self).staged(), metadata(plan, table), replaces);
    }

    private StagedTable staged(
            RestorePlan plan, PlannedTable table, Set<Integer> local, TableMetadata metadata, boolean replaces)
            throws Exception {
        List<ShardDescription> shards = metadata.shards().stream()
                .filter(shard -> local.contains(shard.id()))
                .toList();
        TableDownload staging = new TableDownload(context, plan.restore(), table.target());
        return new StagedTable(
                plan.restore(), table.target(), replaces, metadata.description(), staging.staged(shards));
    }

    private TableMetadata metadata(RestorePlan plan, PlannedTable table) throws Exception {
        TableMetadata cached = metadataCache.get(new Staging(plan.restore(), table.target()));
        if (cached != null) {
            return cached;
        }
        try (BackupRepository repository = repositories.open(plan.location())) {
            return new RestoreSource(context, repository, plan).metadata(source(plan, table, repository));
        }
    }

    /** Downloads the shards that the host has lost since the last process staged them. */
    private void fetchLostShards(RestorePlan plan, PlannedTable table, JobControl control) throws Exception {
        try (BackupRepository repository = RepositoryFactory.open(repositories, plan.location(), control)) {
            ManifestTable source = source(plan, table, repository);
            Set<Integer> local = table.progress(self).staged();
            fetch(plan, table, missing(plan, table, local, source), source, repository, control, shard -> {});
        }
    }

    /** Frees the memory of all restores but those that still have tables to stage or to put in place. */
    public void forgetSettled(List<RestorePlan> all) {
        Set<RestoreId> staging = all.stream()
                .filter(plan -> plan.tables().stream().anyMatch(table -> !table.isDone(self::equals)))
                .map(RestorePlan::restore)
                .collect(Collectors.toSet());
        backups.forget(restore -> !staging.contains(restore));
    }

    /** Removes the files of a table that is withdrawn or superseded. This member may have put it in place all the same. Never fails. */
    public void discard(Staging key) {
        metadataCache.remove(key);
        new StagedFiles(context, key).removeOrphaned();
    }

    /** Removes the staged files of a table that is abandoned. Never fails. */
    public void abort(Staging key) {
        metadataCache.remove(key);
        new StagedFiles(context, key).abort();
    }
}
