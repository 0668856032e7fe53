package dev.outrigger.backup.internal.job.missing;

import dev.outrigger.backup.internal.context.Acknowledgement;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Finding;
import dev.outrigger.backup.internal.context.FindingSource;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.job.missing.Expectation.Backup;
import dev.outrigger.backup.internal.job.missing.Expectations.State;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Notices what the node knows to be missing: the last backup at the location of a policy, a schedule of backups, or the signing key. Each loss
 * is remembered until the item is back or the loss is acknowledged. The members of a cluster share what they know. Safe for use by many threads.
 */
public final class MissingItems implements FindingSource {

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupContext context;
    private final List<Location> watched;
    private final ExpectationStore store;
    private final long newSchedules;
    private volatile WatchedSettings settings;

    /**
     * Reads what earlier processes have recorded. Writes nothing.
     *
     * @param plans empty for a single node
     * @param watched the locations of the policies
     */
    public static MissingItems open(
            Path state,
            Optional<PlanStore> plans,
            BackupContext context,
            List<Location> watched,
            WatchedSettings settings,
            JobHistory history) {
        ExpectationStore store = new ExpectationStore(state, plans);
        store.load(() -> history.schedules(settings.member()));
        long newSchedules = settings.countNewSchedules(store.get());
        store.update(known -> settings.applyTo(history.addLastBackups(known, watched, context.writer()), newSchedules));
        return new MissingItems(context, watched, settings, store, newSchedules);
    }

    private MissingItems(
            BackupContext context,
            List<Location> watched,
            WatchedSettings settings,
            ExpectationStore store,
            long newSchedules) {
        this.context = context;
        this.watched = List.copyOf(watched);
        this.settings = settings;
        this.store = store;
        this.newSchedules = newSchedules;
    }

    /** Takes note of the settings of the sidecar, which are known only when that starts. */
    public void learn(BackupSettings ofSidecar) {
        settings = settings.with(ofSidecar);
        save();
    }

    /** Records what has changed. Called at the start, and every few seconds. */
    public void save() {
        store.update(this::withSettings);
        try {
            store.save();
        } catch (IOException e) { // The check of the state directory reports a full disk, and calls again.
            LOG.debug("The last backups and the settings cannot be recorded now", e);
        }
    }

    private Expectations withSettings(Expectations known) {
        return settings.applyTo(known, newSchedules);
    }

    /** Exchanges what is known with the other members of a cluster, and records it. Blocks while the plan store does. */
    public void share() {
        try {
            store.exchange(this::withSettings);
        } catch (IOException | RuntimeException e) { // The cluster has no majority, which its own checks tell.
            LOG.debug("The members cannot share their last backups now", e);
        }
        save();
    }

    /**
     * Looks for the last backup at a location, and for those that were missing. A store that does not answer has lost nothing.
     *
     * @return false if the store has not answered
     */
    public boolean lookAt(BackupRepository repository) {
        Location location = repository.location();
        Expectations known = store.get();
        Optional<Backup> last = known.last(location, context.writer()).filter(any -> watched.contains(location));
        List<Backup> sought = known.all(Backup.class)
                .filter(each -> each.location().equals(location))
                .filter(each -> last.equals(Optional.of(each))
                        || known.is(each, State.MISSING)
                        || known.is(each, State.UNCHECKED))
                .toList();
        try {
            for (Backup backup : sought) {
                boolean hadGone = known.is(backup, State.MISSING) || known.is(backup, State.ACCEPTED);
                record(backup, hadGone ? hasReturned(backup, repository) : exists(backup, repository));
            }
            return true;
        } catch (IOException e) { // The check of locations reports it, and so does the caller's next request.
            LOG.debug("The last backup at {} cannot be looked up now", location, e);
            return false;
        } finally {
            save();
        }
    }

    /** A deletion leaves a tombstone under the name of the manifest, so the name alone tells. */
    private static boolean exists(Backup backup, BackupRepository repository) throws IOException {
        return repository.stat(new BackupNames(backup.id()).manifest()).isPresent();
    }

    /** The id of a missing backup is free, so the name may be that of a later backup. */
    private static boolean hasReturned(Backup backup, BackupRepository repository) throws IOException {
        try {
            return repository
                    .manifests()
                    .readOrMalformed(backup.id())
                    .filter(manifest -> manifest.token().equals(backup.token()))
                    .isPresent();
        } catch (BadManifestException e) {
            return false;
        }
    }

    private void record(Backup backup, boolean exists) {
        store.update(known -> {
            if (!known.marks().containsKey(backup) || (!exists && known.is(backup, State.ACCEPTED))) {
                return known;
            }
            if (exists && known.is(backup, State.MISSING)) {
                LOG.info("Backup {} is back at {}", backup.id().clientId(), backup.location());
            } else if (!exists && !known.is(backup, State.MISSING)) {
                LOG.warn("{}", MissingItem.of(backup, context).finding().message());
            }
            return known.with(backup, exists ? State.PRESENT : State.MISSING);
        });
    }

    /**
     * Makes a backup the last one at its location.
     *
     * @param hasLooked whether {@link #lookAt} has succeeded before the backup. Otherwise the node goes on looking for the previous one
     */
    public void completed(BackupRequest request, boolean hasLooked) {
        Location location = request.location();
        long now = context.clock().instant().toEpochMilli();
        store.update(known -> {
            Optional<Backup> previous = known.last(location, context.writer());
            if (previous.map(last -> last.token().equals(request.token())).orElse(!watched.contains(location))) {
                return known; // The job is repeated after a crash, or the location has never had a policy.
            }
            long order = previous.map(last -> Math.max(last.order() + 1, now)).orElse(now);
            return previous.filter(any -> !hasLooked && watched.contains(location))
                    .map(last -> known.change(last, State.PRESENT, State.UNCHECKED))
                    .orElse(known)
                    .with(new Backup(location, context.writer(), request.id(), request.token(), order), State.PRESENT);
        });
        share();
    }

    /** Called by a job that has found no backup to check. That is a success only if none is missing. */
    public void requireNoMissingBackup(BackupRepository repository) throws RejectedRequestException {
        lookAt(repository);
        Optional<MissingItem> missing =
                missingAt(repository.location()).findFirst().map(backup -> MissingItem.of(backup, context));
        if (missing.isPresent()) {
            throw new RejectedRequestException(
                    RejectedRequestException.Reason.NOT_FOUND,
                    Sentences.join(
                            missing.get().finding().message(), missing.get().remedy()));
        }
    }

    public boolean hasMissingBackup(Location location) {
        return missingAt(location).findAny().isPresent();
    }

    private Stream<Backup> missingAt(Location location) {
        return missing(Backup.class).filter(backup -> backup.location().equals(location));
    }

    private <T extends Expectation> Stream<T> missing(Class<T> kind) {
        Expectations known = store.get();
        return known.all(kind).filter(each -> known.is(each, State.MISSING));
    }

    /** Corrects a text about the last backup, which comes from the records of jobs. An acknowledgement does not bring that backup back. */
    public String describeLastBackup(String byJobs) {
        Expectations known = store.get();
        return watched.stream()
                .flatMap(location -> known.last(location, context.writer()).stream())
                .filter(last -> known.is(last, State.MISSING) || known.is(last, State.ACCEPTED))
                .findFirst()
                .map(last -> "the last backup at " + last.location() + " is missing")
                .or(() -> missing(Backup.class)
                        .findFirst()
                        .map(earlier -> byJobs + "; an earlier backup at " + earlier.location() + " is missing"))
                .orElse(byJobs);
    }

    /** Returns all that is missing. Does not block. */
    public List<MissingItem> items() {
        return missing(Expectation.class)
                .map(each -> MissingItem.of(each, context))
                .toList();
    }

    @Override
    public List<Finding> findings() {
        return items().stream().map(MissingItem::finding).toList();
    }

    /** Does not wait for the plan store, which may hang. The other members learn of it with their next exchange. */
    @Override
    public List<Finding> accept(Acknowledgement request, boolean dryRun) throws IOException {
        List<Expectation> covered = missing(Expectation.class)
                .filter(each -> request.covers(MissingItem.of(each, context).finding()))
                .toList();
        if (!dryRun) {
            covered.forEach(each -> store.update(known -> known.change(each, State.MISSING, State.ACCEPTED)));
            store.save();
        }
        return covered.stream()
                .map(each -> MissingItem.of(each, context).finding())
                .toList();
    }
}
