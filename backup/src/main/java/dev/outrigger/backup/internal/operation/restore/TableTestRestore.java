package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tests the restore of one table: downloads its shards like a restore, lets the host open them beside the live tables, compares their
 * fingerprints with those of the snapshot, and removes them. Has no plan, so the next start removes what a dead process has left. Used by one
 * thread, once.
 */
public final class TableTestRestore {

    private static final Log LOG = Log.of("outrigger.backup");

    private final RestoreContext context;
    private final RestoreId id;
    private final BackupTable source;
    private final BackupRepository repository;
    private final JobControl control;

    /**
     * @param id names the staging directories; nobody else uses it
     */
    public TableTestRestore(
            RestoreContext context, RestoreId id, BackupTable source, BackupRepository repository, JobControl control) {
        this.context = context.forTestRestore();
        this.id = id;
        this.source = source;
        this.repository = repository;
        this.control = control;
    }

    /**
     * Tests the restore of some shards of the table. Leaves nothing behind.
     *
     * @return false if the host cannot open a table beside the live ones, so that the shards were only read
     * @throws RejectedRequestException if the test restore has failed: the shards are damaged, differ from the snapshot or cannot be opened, or
     *     there is no space or no key
     * @throws JobStoppedException if the job is stopped, or a restore needs the node
     * @throws IOException if the store fails
     */
    public boolean run(ManifestTable table, List<ManifestShard> shards) throws IOException, RejectedRequestException {
        StagedFiles staged = new StagedFiles(context, new Staging(id, table.name()));
        staged.reuse();
        context.priority().testRestoreBegins();
        Retries.Condition priority = context.priority().giveWay(control);
        try (priority) {
            return shards.isEmpty() || restoreAndOpen(table, shards);
        } catch (UnreadableBackupFileException e) {
            throw failed(e.describe());
        } catch (StoreException e) {
            if (!e.isPermanent()) {
                context.priority().throwIfRestoring();
            }
            throw e;
        } catch (RejectedRequestException e) {
            if (e.reason() == Reason.NO_SPACE) {
                context.priority().throwIfSpaceIsShared();
            }
            throw e;
        } catch (JobStoppedException e) {
            throw e;
        } catch (BadManifestException | CorruptArchiveException e) {
            throw failed(String.valueOf(e.getMessage()));
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            LOG.warn("Test restore {}: table {} could not be restored beside the live tables", id, table.name(), e);
            throw failed(TableException.explain("It could not be written or opened beside the live tables", e));
        } finally {
            staged.abort();
            context.priority().testRestoreEnds();
        }
    }

    private boolean restoreAndOpen(ManifestTable table, List<ManifestShard> shards) throws Exception {
        context.priority().throwIfRestoring();
        repository.files().requireKey(table.recipients());
        RestoreSource backup = new RestoreSource(context, repository, source.backup(), Optional.empty());
        TableMetadata metadata = backup.metadata(table);
        Set<Integer> ids = shards.stream().map(ManifestShard::id).collect(Collectors.toSet());
        List<ShardDescription> descriptions = metadata.shards().stream()
                .filter(shard -> ids.contains(shard.id()))
                .toList();
        control.awaitSlot();
        long reserve = TestRestoreSpaceCheck.require(context, id, table.name(), shards);
        TableDownload staging = new TableDownload(context, id, table.name());
        staging.fetch(
                backup,
                control,
                source.name(),
                shards,
                bytes -> TestRestoreSpaceCheck.require(context, table.name(), bytes, reserve),
                shard -> {});
        control.awaitSlot();
        Optional<Map<Integer, String>> found = context.target()
                .rehearse(
                        new StagedTable(id, table.name(), false, metadata.description(), staging.staged(descriptions)));
        if (found.isPresent()) {
            compare(descriptions, found.get());
        }
        return found.isPresent();
    }

    private void compare(List<ShardDescription> shards, Map<Integer, String> found) throws RejectedRequestException {
        for (ShardDescription shard : shards) {
            if (shard.fingerprint().isPresent()) {
                Optional<String> fingerprint = Optional.ofNullable(found.get(shard.id()));
                if (!fingerprint.equals(shard.fingerprint())) {
                    LOG.warn(
                            "Test restore {}: shard {} of table {} has the fingerprint {}, and had {} when it was backed up",
                            id,
                            shard.id(),
                            source.name(),
                            fingerprint.orElse("none"),
                            shard.fingerprint().get());
                    throw failed("The files of shard " + shard.id()
                            + " are intact, but the application finds other content in them than at the backup."
                            + " The node's log has both fingerprints."
                            + " The application's developer must check that snapshots are complete, and that the"
                            + " fingerprint depends only on the data.");
                }
            }
        }
    }

    private RejectedRequestException failed(String reason) {
        return new RejectedRequestException(
                Reason.UNUSABLE, Sentences.join("Table " + source.name() + " has failed the test restore", reason));
    }
}
