package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RecentAdoption;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.repository.retention.ForgottenSettingGuard;
import dev.outrigger.backup.internal.repository.retention.Retention;
import dev.outrigger.backup.internal.repository.retention.UnreadableKeepRecordException;
import dev.outrigger.backup.internal.repository.retention.WriterBackup;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.Location;
import dev.outrigger.text.Sentences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the problems that the files at one location show. Only reads. Used by one thread, once. */
final class LocationProblemScan {

    /** One hold is normal between the loss of a disk and the restore, and the replacement notice already reports it. */
    private static final int MAX_HOLDS = 1;

    private static final String REMEDY_FOR_DAMAGE =
            "Put back an intact copy of that manifest. If there is none, make a new"
                    + " backup, and then delete the damaged one with last=true, which skips the check for the last copy of a table.";

    private final JobServices services;
    private final BackupContext context;
    private final BackupRepository repository;
    private final Location location;
    private final List<UpkeepProblem> found = new ArrayList<>();
    private final Set<TableName> tables = new HashSet<>();

    LocationProblemScan(JobServices services, BackupRepository repository) {
        this.services = services;
        this.context = services.backup();
        this.repository = repository;
        this.location = repository.location();
    }

    List<UpkeepProblem> run() throws IOException {
        found.addAll(new ChangedFileProblems(context, repository).find());
        Optional<ForgottenSettingGuard> settings = services.policies().keepSettings(location);
        if (settings.isPresent()) {
            findInBackups();
        }
        findForgotten(
                settings.orElseGet(() -> ForgottenSettingGuard.unchanged(BackupPolicy.at(location.toString()))),
                settings.isPresent()
                        ? ""
                        : ". The node has no policy for that location, so also set backup-location=" + location
                                + ", and the schedule if you want one");
        return List.copyOf(found);
    }

    private void findInBackups() throws IOException {
        boolean hasRule = services.policies().retention(location).isPresent();
        try {
            List<WriterBackup> backups = new WriterBackups(
                            context,
                            repository,
                            context.writer(),
                            services.metrics().at(location).ownBackups())
                    .read();
            backups.forEach(backup -> tables.addAll(backup.tables()));
            findDamage(backups);
            if (hasRule) {
                findHolds(backups);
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

    private void findHolds(List<WriterBackup> backups) {
        long holds = backups.stream()
                .flatMap(backup -> backup.hold().stream())
                .distinct()
                .count();
        if (holds > MAX_HOLDS) {
            found.add(new UpkeepProblem(
                    "A node with this writer name has started " + holds
                            + " times with a new state directory or with other data, so retention keeps old backups at "
                            + location
                            + " for each of these starts",
                    "Put the state directory on a disk that outlasts a restart, and give each copy of the node its own writer name with the setting backup-writer. If the node has all its data and you have deleted its empty backups, send "
                            + context.dismissRequest() + ", which lets retention delete those old backups"));
        }
    }

    private void findForgotten(ForgottenSettingGuard settings, String furtherRemedy) throws IOException {
        try {
            for (ForgottenSettingGuard.Forgotten each : settings.forgotten(repository, context.writer())) {
                String key = each.setting().key();
                found.add(new UpkeepProblem(
                        "This node was started without " + key + ", so the recorded value " + each.recorded()
                                + " goes on keeping backups at " + location,
                        "Start the node with " + key + "=" + each.recorded() + " again, or " + ifRemoved(each)
                                + furtherRemedy + unlessCopy()));
            }
        } catch (UnreadableKeepRecordException e) {
            found.add(new UpkeepProblem(
                    Sentences.join("Retention deletes nothing at " + location, String.valueOf(e.getMessage())),
                    UnreadableKeepRecordException.REMEDY));
        }
    }

    private String unlessCopy() {
        return context.ownership().recentAdoption(location).isPresent()
                ? ". A lower value or none is recorded only " + RecentAdoption.PERIOD.toDays()
                        + " days after this node's restore, since it may be a copy"
                : "";
    }

    /** Returns the advice for a setting that was removed on purpose. {@code none} also removes the host's value, which the operator may rely on. */
    private static String ifRemoved(ForgottenSettingGuard.Forgotten forgotten) {
        String key = forgotten.setting().key();
        return forgotten
                .ofHost()
                .map(value -> "once with " + key + "=" + value + " to return to the value in the host's code. " + key
                        + "=none removes that value too")
                .orElse("once with " + key + "=none if you have removed the setting on purpose");
    }
}
