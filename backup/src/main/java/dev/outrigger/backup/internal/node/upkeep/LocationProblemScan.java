package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Finding;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.repository.retention.Retention;
import dev.outrigger.backup.internal.repository.retention.RetentionFindings;
import dev.outrigger.backup.internal.repository.retention.RetentionText;
import dev.outrigger.backup.internal.repository.retention.UnreadableKeepRecordException;
import dev.outrigger.backup.internal.repository.retention.WriterBackup;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the problems that the files at one location show. Only reads. Used by one thread, once. */
final class LocationProblemScan {

    /** One loss is normal until the restore, and the replacement notice already reports it. */
    private static final int MAX_LOSSES = 1;

    private static final String REMEDY_FOR_DAMAGE =
            "Put back an intact copy of that manifest. If there is none, make a new"
                    + " backup, and then delete the damaged one with last=true, which skips the check for the last copy of a table.";

    private final JobServices services;
    private final BackupContext context;
    private final BackupRepository repository;
    private final Location location;
    private final List<UpkeepProblem> found = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final Set<TableName> tables = new HashSet<>();

    LocationProblemScan(JobServices services, BackupRepository repository) {
        this.services = services;
        this.context = services.backup();
        this.repository = repository;
        this.location = repository.location();
    }

    /** @param findings those that wait for an acknowledgement, also if they are no problem yet */
    record Result(List<UpkeepProblem> problems, List<Finding> findings) {}

    Result run() throws IOException {
        found.addAll(new ChangedFileProblems(context, repository).find());
        Optional<BackupPolicy> policy = services.policies().at(location);
        if (policy.isPresent()) {
            findInBackups(policy.get());
        }
        return new Result(List.copyOf(found), List.copyOf(findings));
    }

    private void findInBackups(BackupPolicy policy) throws IOException {
        boolean hasRule = services.policies().retention(location).isPresent();
        try {
            List<WriterBackup> backups = readBackups(policy);
            backups.forEach(backup -> tables.addAll(backup.tables()));
            findDamage(backups);
            if (hasRule) {
                findRepeatedLosses(backups);
            }
        } catch (BadManifestException e) {
            if (hasRule || hasKnownDamage()) {
                addUnreadable(
                        hasRule
                                ? "Retention deletes nothing"
                                : "The node cannot tell whether damaged backups were replaced",
                        e);
            }
        }
    }

    /** Returns the tables of this writer's backups that were not dropped on purpose, after the scan has run. */
    Set<TableName> tables() {
        return Set.copyOf(tables);
    }

    private boolean hasKnownDamage() throws IOException {
        Set<BackupId> ids = repository.index().entries(context.writer()).stream()
                .map(WriterIndexEntry::id)
                .collect(Collectors.toSet());
        return repository.verifications().of(ids).values().stream().anyMatch(VerificationHistory::isDamaged);
    }

    private void addUnreadable(String effect, BadManifestException refusal) {
        String remedy = switch (refusal.kind()) {
            case MALFORMED -> REMEDY_FOR_DAMAGE;
            case NOT_RETURNED ->
                "Repair what the store reports. Delete that backup only if its manifest is lost for good";
            case UNSIGNED, WRONG_SIGNATURE, NEWER_FORMAT -> refusal.kind().remedy();
        };
        found.add(new UpkeepProblem(
                Sentences.join(effect + " at " + location + ", because a manifest cannot be read", refusal.finding()),
                remedy));
    }

    private void findDamage(List<WriterBackup> backups) {
        Retention.unreplacedDamage(backups).ifPresent(damaged -> {
            String id = damaged.id().clientId();
            String what = damaged.damagedTables().isPresent()
                    ? "a good copy of table " + damaged.tables().get(0)
                    : "good copies of all its tables";
            found.add(new UpkeepProblem(
                    "Backup " + id + " at " + location + " is damaged, and no newer backup has " + what,
                    "Back up all tables to that location, and send "
                            + RepositoryFactory.withLocation(context.request("PUT", "/dropped-tables/TABLE"), location)
                            + " for each one that is gone on purpose. "
                            + RepositoryFactory.withLocation(context.request("GET", "/backups/" + id), location)
                            + " names the damaged files; if you have repaired them, verify that backup again"));
        });
    }

    private void findRepeatedLosses(List<WriterBackup> backups) {
        long losses = backups.stream()
                .sorted(WriterBackup.NEWEST_FIRST)
                .map(WriterBackup::loss)
                .takeWhile(Optional::isPresent)
                .distinct()
                .count();
        if (losses > MAX_LOSSES) {
            found.add(new UpkeepProblem(
                    "A node with this writer name has started " + losses
                            + " times with a new state directory or with other data, so retention keeps old backups at "
                            + location
                            + " for each of these starts",
                    "Put the state directory on a disk that outlasts a restart, and give each copy of the node its own writer name with the setting backup-writer. If the node has all its data and you have deleted its empty backups, send "
                            + context.dismissRequest() + ", which lets retention delete those old backups"));
        }
    }

    /** Reads the backups, and notes what their safeguards have found. */
    private List<WriterBackup> readBackups(BackupPolicy policy) throws IOException, BadManifestException {
        try {
            RetentionFindings read = RetentionFindings.read(context, repository, policy);
            for (RetentionFindings.Entry entry : read.entries()) {
                findings.add(entry.finding());
                if (entry.keepsBackup()) {
                    found.add(new UpkeepProblem(entry.finding().message(), remedy(entry.finding()), true));
                }
            }
            return read.backups();
        } catch (UnreadableKeepRecordException e) {
            found.add(new UpkeepProblem(
                    Sentences.join("Retention deletes nothing at " + location, String.valueOf(e.getMessage())),
                    UnreadableKeepRecordException.REMEDY));
            return WriterBackups.cached(context, repository).read();
        }
    }

    private String remedy(Finding finding) {
        RetentionText text = new RetentionText(context.adminApi().get(), location);
        return finding.table()
                .map(table -> Sentences.join(
                        "If data of table " + table + " is missing, restore it", text.adviceOnShrunk(table)))
                .orElseGet(() -> Sentences.join(
                        "If the change is a mistake, restart with the earlier values", text.adviceOnStricterRule()));
    }
}
