package dev.outrigger.backup.internal.operation.deletion;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.format.names.MarkerName.Kind;
import dev.outrigger.backup.internal.repository.BackupMarkers;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finishes what processes that died have left beside backups: removes the markers of restores that have ended, and completes deletions that
 * were decided. Runs before a retention rule counts the backups. Used by one thread, once.
 */
public final class MarkerCleanup {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final Duration LONG = Duration.ofDays(1);

    private final BackupContext context;
    private final BackupRepository repository;
    private final Predicate<BackupMarker> hasEnded;
    private final JobControl control;
    private final BackupMarkers markers;
    private final List<BackupMarker> restores = new ArrayList<>();

    /**
     * @param hasEnded tells whether a restore has certainly ended
     */
    public MarkerCleanup(
            BackupContext context, BackupRepository repository, Predicate<BackupMarker> hasEnded, JobControl control) {
        this.context = context;
        this.repository = repository;
        this.hasEnded = hasEnded;
        this.control = control;
        this.markers = repository.markers();
    }

    /**
     * Runs the cleanup, and warns of restores that have used a backup for more than a day.
     *
     * @return for how long the oldest restore has used its backup; zero if there is none
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped
     * @throws IOException if the store fails; the next cleanup continues
     */
    public Duration run() throws IOException {
        Map<BackupId, Set<MarkerName>> found = new TreeMap<>();
        repository.forEach((file, object) -> {
            if (file instanceof MarkerName name) {
                found.computeIfAbsent(name.id(), any -> new LinkedHashSet<>()).add(name);
            }
        });
        for (Map.Entry<BackupId, Set<MarkerName>> backup : found.entrySet()) {
            control.throwIfStopped();
            collect(backup.getKey(), backup.getValue());
        }
        return longest();
    }

    /** Removes the markers of ended restores of one backup. */
    public void removeEnded(BackupId id) throws IOException {
        for (BackupMarker restore : markers.restores(id)) {
            if (hasEnded.test(restore)) {
                markers.remove(restore.name());
            } else {
                restores.add(restore);
            }
        }
    }

    private void collect(BackupId id, Set<MarkerName> names) throws IOException {
        switch (repository.manifests().state(id)) {
            case EXISTS, UNREADABLE -> collectUsed(id, names);
            case ABSENT, GONE -> markers.removeAll(id); // A restore that begins now finds no backup.
            case DELETING -> {}
        }
    }

    private void collectUsed(BackupId id, Set<MarkerName> names) throws IOException {
        removeEnded(id);
        for (MarkerName name : names) {
            switch (name.kind()) {
                case RESTORE -> {}
                case DELETION -> {
                    Optional<BackupMarker> decided = markers.decided(name);
                    if (decided.isPresent()) {
                        new BackupDeletion(context, repository).complete(id, decided.get());
                        control.log("backup " + id + " is deleted, which completes an interrupted deletion");
                    }
                }
                case DECISION -> {
                    // A decision without a deletion marker was written after that deletion was abandoned.
                    if (!names.contains(new MarkerName(id, Kind.DELETION, name.key()))) {
                        markers.remove(name);
                    }
                }
            }
        }
    }

    /** Returns how long ago the oldest attempt at a restore began, by the clock of the store. That of its node may be wrong. */
    private Duration longest() throws IOException {
        Instant now = context.clock().instant();
        Duration longest = Duration.ZERO;
        for (BackupMarker restore : restores) {
            Instant begun = repository.modifiedAt(restore.name()).orElse(now);
            Duration age = Duration.between(begun, now);
            if (age.compareTo(LONG) > 0) {
                String path = "/backups/" + restore.name().id().clientId() + "/restores/"
                        + restore.name().key();
                LOG.warn(
                        "Backup {} cannot be deleted: restore {} of node {} has used it since {}. If that node is gone, send {}",
                        restore.name().id().clientId(),
                        restore.name().key(),
                        restore.node(),
                        begun,
                        RepositoryFactory.withLocation(context.request("DELETE", path), repository.location()));
            }
            longest = age.compareTo(longest) > 0 ? age : longest;
        }
        return longest;
    }
}
