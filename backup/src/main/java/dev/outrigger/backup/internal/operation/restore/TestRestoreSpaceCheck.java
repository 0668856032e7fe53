package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner.LocalShards;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Checks that a test restore leaves a tenth of the volume free for the live tables. Safe for use by many threads. */
public final class TestRestoreSpaceCheck {

    static final int RESERVE = 10;

    private final RestoreContext context;
    private final LocalShards testedHere;

    /** @param testedHere tells which shards this node tests */
    public TestRestoreSpaceCheck(RestoreContext context, LocalShards testedHere) {
        this.context = context;
        this.testedHere = testedHere;
    }

    /**
     * Checks the space for a backup before its test restore is accepted. One table is staged at a time, so the largest decides.
     *
     * @throws RejectedRequestException with {@code NO_SPACE} if the test restore would certainly fail
     * @throws Exception if the store or the host fails
     */
    public void require(Manifest backup, BackupRepository repository) throws Exception {
        Optional<ManifestTable> largest =
                backup.tables().stream().max(Comparator.comparingLong(ManifestTable::rawBytes));
        if (largest.isEmpty() || context.priority().isTestRestoreRunning()) {
            return; // The space that another test restore needs now is free again when this one begins.
        }
        TableName table = largest.get().name();
        List<ManifestShard> shards = new ArrayList<>();
        for (ManifestShard shard : largest.get().shards()) {
            if (testedHere.isHere(table, shard.id())) {
                shards.add(shard);
            }
        }
        if (!shards.isEmpty() && hasFingerprints(largest.get(), repository)) {
            RestoreId id = new RestoreId(UUID.randomUUID().toString());
            try {
                long needed = rawBytes(shards);
                long reserve = reserve(context, id, table, shards);
                require(table, needed, reserve, context.obtainableBytes(needed + reserve));
            } finally {
                new StagedFiles(context, new Staging(id, table)).abort();
            }
        }
    }

    /** Tells whether the host will certainly open the table. Without fingerprints, the test may only read the backup, which needs no space. */
    private boolean hasFingerprints(ManifestTable table, BackupRepository repository) throws IOException {
        try {
            return repository.files().metadata(table).fingerprints() > 0;
        } catch (BadManifestException | FailedReadException e) {
            return false; // The test restore finds and records the damage.
        }
    }

    /**
     * Checks the space for shards of one table, and removes replaced tables if they need the room. Creates a staging directory, which the caller removes.
     *
     * @return the bytes that must stay free
     * @throws RejectedRequestException with {@code NO_SPACE} if there is not enough
     * @throws Exception if the host fails
     */
    static long require(RestoreContext context, RestoreId id, TableName table, List<ManifestShard> shards)
            throws Exception {
        long reserve = reserve(context, id, table, shards);
        require(context, table, rawBytes(shards), reserve);
        return reserve;
    }

    private static long rawBytes(List<ManifestShard> shards) {
        return shards.stream().mapToLong(ManifestShard::rawBytes).reduce(0, Math::addExact);
    }

    private static long reserve(RestoreContext context, RestoreId id, TableName table, List<ManifestShard> shards)
            throws Exception {
        Path staging = context.target().stage(id, table, shards.get(0).id());
        return Files.getFileStore(staging).getTotalSpace() / RESERVE;
    }

    static void require(RestoreContext context, TableName table, long needed, long reserve) throws Exception {
        require(table, needed, reserve, context.makeRoom(needed + reserve, "a test restore"));
    }

    private static void require(TableName table, long needed, long reserve, long usable)
            throws RejectedRequestException {
        if (usable - needed < reserve) {
            throw new RejectedRequestException(
                    Reason.NO_SPACE,
                    "There is too little space for a test restore of table " + table + ": it needs "
                            + ReadableUnits.size(needed) + " beside a reserve of " + ReadableUnits.size(reserve)
                            + ", and the volume of the data directory has " + ReadableUnits.size(usable)
                            + " free. Free space there, or enlarge the volume.");
        }
    }
}
