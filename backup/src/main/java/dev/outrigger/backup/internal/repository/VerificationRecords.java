package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The results of verifications at one location. They are stored beside the backups, so that every node knows which backups are damaged.
 *
 * <p>A backup is damaged while at least one result says so. Safe for use by many threads.
 */
public final class VerificationRecords {

    private final ObjectStore store;

    public VerificationRecords(ObjectStore store) {
        this.store = store;
    }

    /** Lists the results of a backup. */
    public VerificationHistory of(BackupId id) throws IOException {
        return of(Set.of(id)).getOrDefault(id, VerificationHistory.NONE);
    }

    /** Lists the results of some backups. A backup without results has no entry. */
    public Map<BackupId, VerificationHistory> of(Set<BackupId> ids) throws IOException {
        List<VerificationRecordName> names = new RecordFiles(store).list(VerificationRecordName.class, ids);
        return names.stream()
                .collect(Collectors.groupingBy(
                        VerificationRecordName::id,
                        Collectors.collectingAndThen(Collectors.toList(), VerificationHistory::new)));
    }

    /** Returns the valid result of a backup; empty if it was never verified. */
    public Optional<VerificationRecord> last(BackupId id) throws IOException {
        Optional<VerificationRecordName> valid = of(id).valid();
        return valid.isPresent() ? read(valid.get()) : Optional.empty();
    }

    /**
     * Returns those tables of a backup of which verifications or restores have found a file damaged.
     *
     * @return empty if that is not completely known, also if a file is in doubt
     */
    public Optional<Set<TableName>> damagedTables(List<TableName> tables, VerificationHistory history)
            throws IOException {
        Set<TableName> damaged = new HashSet<>();
        for (VerificationRecordName name : history.results()) {
            if (name.outcome() == Outcome.DAMAGED) {
                Optional<VerificationResult> result = read(name).map(VerificationRecord::result);
                if (result.filter(known -> known.isComplete() && !known.hasDoubt())
                        .isEmpty()) {
                    return Optional.empty();
                }
                result.get().findings().stream()
                        .flatMap(finding -> DataFileName.of(finding.file()).stream())
                        .forEach(file -> tables.stream()
                                .filter(table -> file.isOf(table, name.id()))
                                .forEach(damaged::add));
            }
        }
        return Optional.of(damaged);
    }

    /** Returns the valid results of all backups of which a verification found a file or the manifest damaged. Reads these results only. */
    public List<VerificationResult> damaged() throws IOException {
        Map<BackupId, VerificationRecordName> names = new HashMap<>();
        store.forEach(object -> VerificationRecordName.of(object.name()).ifPresent(name -> {
            // The results of a backup follow one another, the good ones last. Most backups have only those.
            if (!name.outcome().isFine()) {
                names.merge(name.id(), name, BinaryOperator.maxBy(VerificationRecordName.VALIDITY));
            } else if (names.containsKey(name.id()) && names.get(name.id()).outcome() == Outcome.UNREADABLE) {
                names.remove(name.id());
            }
        }));
        List<VerificationResult> damaged = new ArrayList<>();
        for (VerificationRecordName name : names.values()) {
            read(name).map(VerificationRecord::result).ifPresent(damaged::add);
        }
        return damaged;
    }

    /** Tells whether the stored results of a backup already include these findings. They may include more, which a new result would hide. */
    public boolean cover(BackupId id, List<DamagedFile> findings) throws IOException {
        List<DamagedFile> unknown = new ArrayList<>(findings);
        for (VerificationRecordName name : of(id).results()) {
            if (name.outcome() == Outcome.DAMAGED) {
                read(name).ifPresent(stored -> unknown.removeIf(stored.result()::covers));
            }
        }
        return unknown.isEmpty();
    }

    /** Reads a result; empty if it is gone, malformed or unreadable. */
    public Optional<VerificationRecord> read(VerificationRecordName name) throws IOException {
        try {
            return store.read(name.file(), VerificationRecord.MAX_BYTES + 1)
                    .flatMap(document -> VerificationRecord.decode(document, name.id()));
        } catch (StoreException e) {
            if (!new UnreadableFileCheck(store, name.file(), VerificationRecord.MAX_BYTES + 1).isCauseOf(e)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Stores a result under a random name, which contains the outcome. */
    public void add(VerificationRecord record, Outcome outcome, RandomGenerator random) throws IOException {
        VerificationRecordName name =
                VerificationRecordName.create(record.result().id(), outcome, record.verifiedAt(), random);
        store.replace(name.file(), record.encode());
    }
}
