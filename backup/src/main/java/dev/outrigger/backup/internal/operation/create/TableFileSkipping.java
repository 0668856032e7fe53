package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.context.knownfiles.KnownLocation;
import dev.outrigger.backup.internal.context.knownfiles.KnownShardUpdate;
import dev.outrigger.backup.internal.context.knownfiles.UnrecordedFileChanges.Finding;
import dev.outrigger.backup.internal.disk.IdleFileCheck;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ChangedFiles;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** What the {@link ShardFileSkipping} of all shards of one table share in one attempt. Safe for use by many threads. */
final class TableFileSkipping {

    private static final Log LOG = Log.of("outrigger.backup");

    final IdleFileCheck idleCheck;

    private final BackupContext context;
    private final BackupRepository repository;
    private final JobControl control;
    private final TablesWithChangeRecords changedTables;
    private final Consumer<String> explanations;
    private final TableName table;
    private final BackupId backup;
    private final KnownFiles files;
    private final Optional<KnownLocation> known;

    private volatile boolean hasFoundDifference;

    /** @param explanations receives the lines that the job's log gets about why a shard is read in full */
    TableFileSkipping(
            ShardWorkers workers,
            Consumer<String> explanations,
            TableName table,
            BackupId backup,
            boolean isIncremental) {
        this.context = workers.context;
        this.repository = workers.repository;
        this.control = workers.control;
        this.idleCheck = workers.idleCheck;
        this.changedTables = workers.changedTables;
        this.explanations = explanations;
        this.table = table;
        this.backup = backup;
        this.files = context.knownFiles();
        this.known = isIncremental
                ? Optional.of(files.at(repository.location(), context.writer()))
                : files.find(repository.location(), context.writer());
    }

    /** Loads the cache, records the file changes that an earlier attempt or backup could not record, and forgets dropped data. Called before the shards. */
    void begin() throws IOException, InterruptedException {
        if (known.isPresent()) {
            known.get().load(new NewestBackupSearch(repository, context.writer()));
            recordDifferences();
            known.get().beginTable(table, backup);
            if (files.isFirst(repository.location(), backup, "tables")) {
                forgetDroppedTables();
            }
        }
    }

    private void forgetDroppedTables() throws InterruptedIOException {
        Set<TableName> missing = new HashSet<>(files.tables());
        missing.remove(table);
        try {
            if (!missing.isEmpty()) {
                context.source().tables().forEach(missing::remove);
            }
            files.forgetIfMissingAgain(missing);
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            LOG.debug("The tables cannot be listed; a later backup forgets the files of dropped ones", e);
        }
    }

    boolean knows(int shard) {
        return known.filter(location -> location.knows(table, shard)).isPresent();
    }

    /** Called only if the backup is incremental, or the shard is known. */
    KnownShardUpdate beginShard(int shard, Optional<Sha256> base) {
        return known.orElseThrow().beginShard(table, shard, backup, base);
    }

    /** Tells whether the table must be read in full. Where one file has changed, others may have too. */
    boolean hasChanged() throws IOException {
        return hasFoundDifference || changedTables.contains(table);
    }

    void foundDifference() {
        if (!hasFoundDifference) {
            hasFoundDifference = true;
            files.doubtElsewhere(known.orElseThrow(), table);
        }
    }

    /** Blocks until each file change that this process has found for the location has a change record there. */
    void recordDifferences() throws IOException, InterruptedException {
        if (known.isPresent()) {
            known.get().recordDifferences(this::writeRecord);
        }
    }

    private void writeRecord(Finding finding, List<String> paths) throws IOException {
        BackupId earlier = earlier(finding);
        ChangedFiles changed = new ChangedFiles(
                context.writer(),
                finding.table(),
                finding.shard(),
                paths,
                earlier,
                finding.foundBy(),
                context.nodeId(),
                context.clock().instant().truncatedTo(ChronoUnit.MILLIS));
        repository.changes().add(changed, context.random());
        changedTables.forget();
        control.log("The immutable file " + paths.get(0)
                + (paths.size() > 1 ? ", and " + (paths.size() - 1) + " more," : "")
                + " of table " + finding.table() + ", shard " + finding.shard() + ", has changed since backup "
                + earlier.clientId() + ". The backup stores what the disk has now. Check the disk.");
    }

    /** Returns the backup with the earlier content. Prefers one that can be restored, since the last one that stored the files may have failed. */
    private BackupId earlier(Finding finding) throws IOException {
        Optional<BackupId> committed = finding.committedIn().filter(id -> !id.equals(finding.storedIn()));
        boolean isBetter = committed.isPresent()
                && (finding.storedIn().equals(finding.foundBy()) || !hasTable(finding.storedIn(), finding.table()))
                && hasTable(committed.get(), finding.table());
        return isBetter ? committed.orElseThrow() : finding.storedIn();
    }

    private boolean hasTable(BackupId id, TableName name) throws IOException {
        Optional<Manifest> backup = repository.manifests().readableBackup(id);
        return backup.isPresent()
                && backup.get().tableNames(TableStatus.COMPLETED).contains(name);
    }

    /** Says why a shard is read in full, unless the backup has given this reason before. */
    void log(int shard, FullReadReason why) {
        if (files.isFirst(repository.location(), backup, why.name())) {
            String line = "The backup reads every file of table " + table + ", shard " + shard + ", since " + why.reason
                    + ". Further shards with this reason are not named.";
            control.log(line);
            explanations.accept(line);
        }
    }
}
