package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.repository.ArchivedPieceCheck;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DataFiles;
import dev.outrigger.backup.internal.repository.Prefetch;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.repository.series.Series;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * Plans restores. Checks the backup and all conflicts with existing tables before anything is changed. Used by one
 * thread.
 *
 * <p>The client waits for these checks, which is noticeable at a bucket that throttles. For an incremental backup, they
 * read one file for each shard. At a location with more than about 30 backups, they also ask for most files one by one,
 * even for a full backup.
 */
public final class RestorePlanner {

    /** The heap that is required for each concurrent listing. A listing of very many pieces takes 12 MiB. */
    private static final int HEAP_BYTES_PER_LISTING = 64 << 20;

    private final RestoreContext context;
    private final BackupRepository repository;

    private final LocalShards localShards;
    private final TableLayout layout;
    private Optional<String> uncheckedPieces = Optional.empty();
    private long stagedBytes;

    public RestorePlanner(RestoreContext context, BackupRepository repository, LocalShards local) {
        this.context = context;
        this.repository = repository;
        this.localShards = local;
        this.layout = TableLayout.of(context.target());
    }

    /** Tells which shards are stored on this node. */
    @FunctionalInterface
    public interface LocalShards {

        /** Tells whether a shard is, or will be, on this node. */
        boolean isHere(TableName target, int shard) throws Exception;
    }

    /**
     * Plans a restore.
     *
     * @param depth of the checks; a real restore uses {@link DryRunDepth#METADATA}
     * @throws RejectedRequestException if the backup or a table does not exist, a table is in conflict, the backup is damaged or of another
     *     product, this node lacks its key, or there is no space
     * @throws IOException if the store fails, or has archived files of the requested tables
     * @throws Exception if the host fails
     */
    public RestorePlan plan(RestoreId id, RestoreRequest request, DryRunDepth depth) throws Exception {
        Manifest manifest = manifest(request);
        repository.files().requireKey(manifest.recipients());
        List<ManifestTable> requested = requested(request, manifest);
        requireRenamed(request, requested);
        List<PlannedTable> tables = targets(request, requested);
        requireNamed(request, tables);
        List<ManifestTable> staged = tables.stream()
                .filter(table -> table.state() == TableState.STAGING)
                .map(table -> manifest.table(table.source()).orElseThrow())
                .toList();
        try {
            requireFiles(request, staged.stream().flatMap(ManifestTable::files).toList());
            if (manifest.series().isPresent()) {
                requirePieces(
                        request,
                        manifest.series().get(),
                        staged.stream()
                                .flatMap(table -> table.shards().stream())
                                .toList());
            }
        } catch (FailedReadException e) {
            throw unreadable(request, staged, e);
        }
        if (depth != DryRunDepth.FILES) {
            requireMetadata(request, staged);
        }
        LongSummaryStatistics neededBytes = new LongSummaryStatistics();
        for (PlannedTable table : tables) {
            if (table.state() == TableState.STAGING) {
                ManifestTable source = manifest.table(table.source()).orElseThrow();

                neededBytes.accept(localShards(source, table.target()).stream()
                        .mapToLong(ManifestShard::rawBytes)
                        .sum()); // The manifest has checked the sum.
            }
        }
        stagedBytes = neededBytes.getSum();
        context.requireObtainableSpace(stagedBytes, neededBytes.getMax());
        return new RestorePlan(
                id,
                manifest.id(),
                request.location().toString(),
                manifest.token(),
                request.mode(),
                RestorePlan.SINGLE_NODE,
                RestorePlan.Phase.ACTIVE,
                tables,
                Map.of(),
                0,
                Set.of());
    }

    /** Returns what an operator should know about the restore that {@link #plan} has returned last. */
    public List<String> warnings(RestorePlan plan) throws IOException {
        List<TableName> staged = plan.tables().stream()
                .filter(table -> table.state() == TableState.STAGING)
                .map(PlannedTable::target)
                .toList();
        List<String> warnings = new ArrayList<>();
        warnings.addAll(context.setAside().forecast(stagedBytes, staged));
        uncheckedPieces.ifPresent(warnings::add);
        if (repository.verifications().of(plan.backup()).isDamaged()) {
            warnings.add("Backup " + plan.backup().clientId()
                    + " is listed as damaged, so some of its tables may not be restored."
                    + " If one fails, restore it from another backup.");
        }
        return warnings;
    }

    /** Tells what a restore that was planned with {@link #plan} would do here. */
    public RestorePreview preview(RestoreRequest request, RestorePlan plan) throws Exception {
        Manifest manifest = manifest(request);
        Set<TableName> replaced = new HashSet<>();
        Map<TableName, Path> setAside = new HashMap<>();
        long downloadBytes = 0;
        long restoredBytes = 0;
        for (PlannedTable table : plan.tables()) {
            if (table.state() == TableState.STAGING) {
                for (ManifestShard shard :
                        localShards(manifest.table(table.source()).orElseThrow(), table.target())) {
                    downloadBytes += shard.sizeBytes();
                    restoredBytes += shard.rawBytes();
                }
                if (context.target().exists(table.target())) {
                    replaced.add(table.target());
                }
                context.setAside().placeFor(table.target()).ifPresent(place -> setAside.put(table.target(), place));
            }
        }
        long usable = context.target().usableBytes();
        return new RestorePreview(
                plan.outcome(),
                replaced,
                setAside,
                downloadBytes,
                restoredBytes,
                usable == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(usable));
    }

    private Manifest manifest(RestoreRequest request) throws IOException, RejectedRequestException {
        Manifest manifest = repository.manifests().requireBackup(request.backup());
        RejectedRequestException.requireProduct(manifest, context.product());
        return manifest;
    }

    private static List<ManifestTable> requested(RestoreRequest request, Manifest manifest)
            throws RejectedRequestException {
        List<ManifestTable> completed = manifest.completedTables();
        if (request.tables().isEmpty()) {
            return completed;
        }
        List<ManifestTable> tables = new ArrayList<>();
        for (TableName name : request.tables().stream().distinct().toList()) {
            tables.add(manifest.table(name)
                    .filter(table -> table.status() == TableStatus.COMPLETED)
                    .orElseThrow(() -> RejectedRequestException.noTable(
                            Reason.MALFORMED,
                            name,
                            manifest.table(name).isPresent() ? "whose backup has not failed" : "that is in the backup",
                            completed.stream().map(ManifestTable::name))));
        }
        return tables;
    }

    /**
     * Checks that each renamed table is restored. With a misspelt name, the restore would replace the table that the user wants to keep.
     */
    private static void requireRenamed(RestoreRequest request, List<ManifestTable> sources)
            throws RejectedRequestException {
        for (TableName name : request.renamed().keySet()) {
            if (sources.stream().noneMatch(source -> source.name().equals(name))) {
                throw new RejectedRequestException(
                        Reason.MALFORMED,
                        "rename: '" + name + "' (expected: a table of the backup that this request restores)");
            }
        }
    }

    /** Refuses a request that reads like the restore of some tables under other names, but would also roll back the rest. */
    private void requireNamed(RestoreRequest request, List<PlannedTable> tables) throws Exception {
        if (request.mode() != RestoreMode.OVERWRITE
                || request.renamed().isEmpty()
                || !request.tables().isEmpty()) {
            return;
        }
        List<TableName> unnamed = new ArrayList<>();
        for (PlannedTable table : tables) {
            if (table.state() == TableState.STAGING
                    && !request.renamed().containsKey(table.source())
                    && context.target().exists(table.target())) {
                unnamed.add(table.target());
            }
        }
        if (!unnamed.isEmpty()) {
            throw new RejectedRequestException(
                    Reason.MALFORMED,
                    "Nothing was restored, since the request would also replace tables that it does not name: "
                            + ReadableUnits.names(unnamed)
                            + ". The field rename does not select tables. List the tables to restore in table_names.");
        }
    }

    private List<PlannedTable> targets(RestoreRequest request, List<ManifestTable> sources) throws Exception {
        Set<TableName> busy = tablesBeingRestored();
        Set<TableName> taken = new HashSet<>();
        Optional<TableName> withBackup = layout.tableAround(request.location());
        List<PlannedTable> tables = new ArrayList<>();
        for (ManifestTable source : sources) {
            TableName target = request.renamed().getOrDefault(source.name(), source.name());
            if (!taken.add(target)) {
                throw new RejectedRequestException(
                        Reason.MALFORMED,
                        "rename: two tables to '" + target + "' (expected: a name of its own for each)");
            }
            requireNotBusy(target, busy);

            Optional<String> noTable = withBackup.filter(target::equals).map(table -> "it holds this backup");
            if (noTable.isEmpty() && target.equals(source.name())) {
                noTable = layout.whyNoTable(target);
            }
            TableState state = noTable.isPresent() ? TableState.SKIPPED : state(request, sources, target);
            if (state == TableState.STAGING) {
                requireRestorable(target);
            }
            PlannedTable whole = PlannedTable.of(source.name(), target, state, source.shardIds(), source.rawBytes());
            boolean isCopy = !target.equals(source.name()) && !context.target().exists(target);
            PlannedTable planned = isCopy ? whole.asCopy() : whole;
            tables.add(noTable.map(why ->
                            planned.skipped("The directory of this name is no table on this node, and stays as it is: "
                                    + why + ". If you need its data, " + otherPlace()))
                    .orElse(planned));
        }
        return tables;
    }

    /** Tells where the data of a backup can go while a table stays as it is. */
    private String otherPlace() {
        return layout.hasOneTable()
                ? "copy it elsewhere with the command extract of outrigger-backup-tool.jar. This node cannot have a second table."
                : "restore the table under another name, if the application allows further tables."
                        + " The field rename of the request maps old names to new ones.";
    }

    /** Checks again that no other restore has a table of a plan. Does not ask the store. */
    public void requireNoOtherRestore(RestorePlan plan) throws IOException, RejectedRequestException {
        Set<TableName> busy = tablesBeingRestored();
        for (PlannedTable table : plan.tables()) {
            requireNotBusy(table.target(), busy);
        }
    }

    private static void requireNotBusy(TableName target, Set<TableName> busy) throws RejectedRequestException {
        if (busy.contains(target)) {
            throw new RejectedRequestException(
                    Reason.CONFLICT,
                    "Another restore of table '" + target
                            + "' is still running. Wait for that restore, or cancel its job.");
        }
    }

    private void requireRestorable(TableName target) throws IOException, RejectedRequestException {
        Optional<String> obstacle = layout.whyNotRestorable(target);
        if (obstacle.isPresent()) {
            throw new RejectedRequestException(Reason.CONFLICT, obstacle.get());
        }
    }

    private TableState state(RestoreRequest request, List<ManifestTable> sources, TableName target) throws Exception {
        boolean skipped = switch (request.mode()) {
            case OVERWRITE -> false;
            case SKIP_IF_EXISTS -> context.target().exists(target);
            case FAIL_IF_EXISTS -> {
                if (context.target().exists(target)) {
                    throw new RejectedRequestException(
                            Reason.CONFLICT,
                            Sentences.join(
                                    nothingRestored(request, sources),
                                    String.valueOf(new TableExistsException(target).getMessage()),
                                    "To get the backup's data as well, " + otherPlace()));
                }
                yield false;
            }
        };
        return skipped ? TableState.SKIPPED : TableState.STAGING;
    }

    /** Names all tables that are in the way, so that one more request is enough. */
    private String nothingRestored(RestoreRequest request, List<ManifestTable> sources) throws Exception {
        List<TableName> existing = new ArrayList<>();
        for (ManifestTable source : sources) {
            TableName target = request.renamed().getOrDefault(source.name(), source.name());
            if (context.target().exists(target) && layout.whyNoTable(target).isEmpty()) {
                existing.add(target);
            }
        }
        return "Nothing was restored"
                + (existing.size() > 1
                        ? ", since " + existing.size() + " of the tables exist: " + ReadableUnits.names(existing)
                        : "");
    }

    /** Returns the tables of all running restores. An unreadable plan is never run, so it causes no conflict. */
    private Set<TableName> tablesBeingRestored() throws IOException {
        return new RestorePlans(context.plans())
                .list().plans().stream()
                        .flatMap(plan -> plan.tables().stream())
                        .filter(table -> !table.state().isSettled())
                        .map(PlannedTable::target)
                        .collect(Collectors.toSet());
    }

    private void requireFiles(RestoreRequest request, List<BackupFile> files)
            throws IOException, RejectedRequestException {

        List<Optional<StoredObject>> stored = repository.statReadable(files);
        for (int i = 0; i < files.size(); i++) {
            Optional<Damage> damage = files.get(i).findDamage(stored.get(i));
            if (damage.isPresent()) {
                throw damaged(request, files.get(i), damage.get());
            }
        }
    }

    private void requirePieces(RestoreRequest request, SeriesId series, List<ManifestShard> shards)
            throws IOException, RejectedRequestException {
        ArchivedPieceCheck archived = repository.archivedPieces();
        List<Series.DamagedShard> damage = new CopyOnWriteArrayList<>();
        repository
                .requests()
                .atMost(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_LISTING)
                .all(
                        () -> new Series(repository, series).findMissing(shards).ifPresent(damage::add),
                        () -> archived.list(series));
        if (!damage.isEmpty()) {
            throw damaged(request, damage.get(0).shard().file(), damage.get(0).damage());
        }
        uncheckedPieces = archived.requireNone(series, shards);
    }

    private void requireMetadata(RestoreRequest request, List<ManifestTable> tables)
            throws IOException, RejectedRequestException {
        List<Prefetch.Item> items = tables.stream()
                .flatMap(table -> table.metadata().stream())
                .map(Prefetch.Item::document)
                .toList();
        DataFiles files = new Prefetch(items, Throttle.NONE)
                .at(repository, JobControl.NONE)
                .files();
        for (ManifestTable table : tables) {
            requireMetadata(request, table, files);
        }
    }

    private void requireMetadata(RestoreRequest request, ManifestTable table, DataFiles files)
            throws IOException, RejectedRequestException {
        try {
            files.metadata(table);
        } catch (BadManifestException e) {
            BackupFile file = table.metadata().orElseThrow();
            throw damaged(request, file, e.damage(), DamageText.of(request.backup(), file, e));
        } catch (FailedReadException e) {
            throw unreadable(request, List.of(table), e);
        }
    }

    /** Reports damage and returns the rejection if the store fails for only one file of these tables. Rethrows any other failure. */
    private RejectedRequestException unreadable(
            RestoreRequest request, List<ManifestTable> tables, FailedReadException failure) throws IOException {
        Optional<BackupFile> file = tables.stream()
                .flatMap(ManifestTable::files)
                .filter(each -> each.name().equals(failure.file()))
                .findFirst();
        if (file.isEmpty() || !repository.isDoubt(failure, request.backup())) {
            throw failure;
        }
        return damaged(request, file.get(), failure.damage());
    }

    private RejectedRequestException damaged(RestoreRequest request, BackupFile file, Damage damage) {
        return damaged(request, file, damage, DamageText.of(request.backup(), file, damage));
    }

    /** Reports the damage to the listener, and returns the rejection with the message for the client. */
    private RejectedRequestException damaged(RestoreRequest request, BackupFile file, Damage damage, String message) {
        context.damageListener().damaged(request.location(), request.backup(), file, damage);
        return new RejectedRequestException(Reason.UNUSABLE, message);
    }

    private List<ManifestShard> localShards(ManifestTable source, TableName target) throws Exception {
        List<ManifestShard> local = new ArrayList<>();
        for (ManifestShard shard : source.shards()) {
            if (localShards.isHere(target, shard.id())) {
                local.add(shard);
            }
        }
        return local;
    }
}
