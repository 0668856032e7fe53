package dev.outrigger.backup.internal.replacement;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.manifest.BackupOrigin;
import dev.outrigger.backup.internal.manifest.BadManifestException;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.HoldName;
import dev.outrigger.backup.internal.names.IndexEntry;
import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.Repositories;
import dev.outrigger.backup.internal.retention.DroppedTables;
import dev.outrigger.backup.internal.retention.Holds;
import dev.outrigger.backup.internal.retention.WriterBackups;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ExplainedException;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;

/**
 * Places and releases the {@linkplain HoldName holds} of a node that has started with a new state directory, and decides when its note ends.
 *
 * <pre>
 *   new state directory ──► hold, before the first backup at a location ──► older backup restored ──► next backup: the hold expires
 *                                                                      └─► note dismissed: the hold is released
 * </pre>
 *
 * <p>A hold is at the location, so it also binds the other members, and outlasts the next loss of the disk. Safe for use by many threads. No
 * lock is held while a store is asked, except by {@link ToolRestoreHolds} for that one location.
 */
public final class Replacement {

    private static final Log LOG = Log.of("outrigger.backup");

    private final ReplacementFile file;
    private final BackupContext context;
    private final WriterName writer;
    private final Set<Location> locations;
    private final Repositories repositories;
    private final OtherMembers members;
    private final ReplacementSearch.Catalog catalog;
    private final ToolRestoreHolds ofTool;
    private final Map<Location, OlderBackups> found = new ConcurrentHashMap<>();

    private volatile Runnable listener = () -> {};

    /** @param locations the roots, and those of the policies */
    public Replacement(
            ReplacementFile file,
            ToolRestores toolRestores,
            BackupContext context,
            Set<Location> locations,
            Repositories repositories,
            OtherMembers members,
            ReplacementSearch.Catalog catalog) {
        this.file = file;
        this.context = context;
        this.writer = context.writer();
        this.locations = locations;
        this.repositories = repositories;
        this.members = members;
        this.catalog = catalog;
        this.ofTool = new ToolRestoreHolds(toolRestores, this, writer);
    }

    /** Returns empty if the node was upgraded, or the note has ended. Does not block. */
    public Optional<ReplacementState> state() {
        return file.state();
    }

    /** Returns the state unless the backup tool has brought the data back. Does not block. */
    Optional<ReplacementState> stateOfNote() {
        // In this order, since the state ends before the restore is forgotten.
        return ofTool.hasEndedNote() ? Optional.empty() : state();
    }

    Set<Location> locations() {
        return locations;
    }

    /**
     * Called before each attempt at a backup.
     *
     * @throws IOException if the older backups have no hold yet; no backup must begin then
     */
    public void beforeBackup(BackupRepository repository) throws IOException, RejectedRequestException {
        if (locations.contains(repository.location())) {
            settleToolRestores(repository, false);
            hold(repository);
        }
        file.update(ReplacementState::withBackup);
    }

    /** Tells whether a location has yet to learn of a restore by the backup tool. */
    boolean hasToolRestoreFor(Location location) {
        return ofTool.isDueAt(location);
    }

    /** Lets the holds at a location know what the backup tool has restored. */
    void settleToolRestores(BackupRepository repository, boolean onlyRead)
            throws IOException, RejectedRequestException {
        ofTool.settle(repository, onlyRead);
    }

    /** Called before a rule is applied. The node may have made backups at the location before that had a policy. */
    public void beforeRule(BackupRepository repository) throws IOException, RejectedRequestException {
        if (state().filter(ReplacementState::backedUp).isPresent()) {
            settleToolRestores(repository, false);
            hold(repository);
        }
    }

    /** Lists the backups at a location that this node may need. */
    OlderBackups find(BackupRepository repository, ReplacementState state)
            throws IOException, RejectedRequestException {
        return OlderBackups.find(
                catalog, repository.location(), context, state.since(), new StoredRecords(repository, context, state));
    }

    /** Places the hold at a location, unless that is done. */
    void hold(BackupRepository repository) throws IOException {
        Location location = repository.location();
        if (needsHold(location).isEmpty()) {
            return;
        }
        List<IndexEntry> entries = repository.index().entries(writer);
        if (!entries.isEmpty()) {
            // After the index was read, so that it has no new backup unless somebody has placed the hold by now.
            askMembers();
            Optional<ReplacementState> state = needsHold(location);
            Optional<IndexEntry> last =
                    state.isPresent() ? lastOlder(entries, state.get(), repository) : Optional.empty();
            if (last.isPresent()) {
                Holds.add(repository, writer, last.get().sequence());
                searched(location, false);
            }
        }
        file.update(state -> state.withHeld(location));
    }

    private Optional<ReplacementState> needsHold(Location location) {
        return state().filter(state -> !state.held().contains(location) || state.mayFill(location));
    }

    /** A location that is added or filled later can have this node's own backups too. Only their times tell them from older ones. */
    private static Optional<IndexEntry> lastOlder(
            List<IndexEntry> entries, ReplacementState state, BackupRepository repository) throws IOException {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if ((!state.backedUp() && !state.mayFill(repository.location()))
                    || mayBeOlder(entries.get(i).id(), state.since(), repository)) {
                return Optional.of(entries.get(i));
            }
        }
        return Optional.empty();
    }

    private static boolean mayBeOlder(BackupId id, Instant since, BackupRepository repository) throws IOException {
        try {
            return repository
                    .manifests()
                    .backup(id)
                    .filter(backup -> backup.timestamp().isBefore(since))
                    .isPresent();
        } catch (BadManifestException e) {
            return true;
        }
    }

    /**
     * Takes over what the other members know.
     *
     * @return false if none has answered
     */
    boolean askMembers() throws IOException {
        OtherMembers.Answers answers = members.ask();
        if (answers.established()) {
            end();
        }
        file.update(own -> answers.states().stream().reduce(own, ReplacementState::merge));
        return !answers.unknown();
    }

    /** Ends the note, but no hold. */
    void end() throws IOException {
        file.end();
        changed();
    }

    /** Sets who is told when the note or the progress of a search may have changed. Any thread may call it. */
    public void watch(Runnable newListener) {
        listener = newListener;
    }

    void changed() {
        listener.run();
    }

    /** Returns what the last search of this process has found at a location. */
    Optional<OlderBackups> found(Location location) {
        return Optional.ofNullable(found.get(location));
    }

    void found(Location location, OlderBackups older) {
        found.put(location, older);
    }

    /** Records whether a location has no older backup. */
    void searched(Location location, boolean isClear) throws IOException {
        file.update(state -> state.withClear(location, isClear));
    }

    /** Called when a restore has brought back tables. If the location fails, a later {@link #endIfRestored} ends the note. */
    public void restored(String location, BackupId backup, List<TableName> tables) {
        try {
            ReplacementState.Restored restored =
                    new ReplacementState.Restored(Location.parse(location), backup, Set.copyOf(tables));
            file.update(state -> state.withRestored(restored));
            settle(state().flatMap(ReplacementState::restored).orElse(restored));
        } catch (IOException | RejectedRequestException e) {
            LOG.warn(
                    "Backup {} is restored, but older backups may stay protected from deletion. If they do, delete the empty"
                            + " backups, and then send {}, which lets retention delete the older ones.",
                    backup,
                    context.dismissRequest(),
                    e);
        }
    }

    /** Remembers tables of a backup that are back, so that a restore of the others ends the note. */
    void restoredSome(Location location, BackupId backup, Set<TableName> tables) throws IOException {
        file.update(state -> state.withRestored(new ReplacementState.Restored(location, backup, tables)));
    }

    /** Repeats what {@link #restored} has not finished. */
    void endIfRestored() throws IOException, RejectedRequestException {
        Optional<ReplacementState.Restored> restored = state().flatMap(ReplacementState::restored);
        if (restored.isPresent()) {
            settle(restored.get());
        }
    }

    /**
     * Ends the note if all tables of an older backup are back. Only the restore of a held backup lets a hold expire: neither a look at one table,
     * nor an empty backup, nor one of another writer must release the backup that has the data.
     */
    private void settle(ReplacementState.Restored restored) throws IOException, RejectedRequestException {
        Optional<Instant> since = state().map(ReplacementState::since);
        boolean isHeld;
        try (BackupRepository repository = repositories.open(restored.location())) {
            NavigableSet<Long> holds = Holds.read(repository, writer).sequences();
            Optional<Manifest> backup =
                    since.isEmpty() && holds.isEmpty() ? Optional.empty() : wholeBackup(restored, repository);
            if (backup.isEmpty() || lacksTables(repository, backup.get())) {
                return;
            }
            isHeld = recordInOwnHold(repository, backup.get(), restored.tables());
            if (!isHeld
                    && ownSequence(backup.get()).isPresent()
                    && since.filter(backup.get().timestamp()::isBefore).isEmpty()) {
                return;
            }
        }
        end();
        if (isHeld) {
            atEach(
                    locations.stream()
                            .filter(other -> !other.equals(restored.location()))
                            .toList(),
                    repository -> recordRestore(repository, NavigableSet::last, restored.tables()));
        }
    }

    /** Records the restore of all tables of a backup as {@link #settle} does, and returns whether it has a hold that may expire now. */
    boolean recordIfHeld(BackupRepository repository, Manifest backup, Set<TableName> tables)
            throws IOException, RejectedRequestException {
        return !lacksTables(repository, backup) && recordInOwnHold(repository, backup, tables);
    }

    /** Lists the location only if it must, since a large one takes long. */
    private boolean lacksTables(BackupRepository repository, Manifest backup)
            throws IOException, RejectedRequestException {
        Optional<ReplacementState> state = state();
        if (state.isEmpty() || !OlderBackups.mayLackTables(backup)) {
            return false;
        }
        Optional<OlderBackups> known = found(repository.location());
        OlderBackups older = known.isPresent() ? known.get() : find(repository, state.get());
        Optional<WriterName> madeBy = backup.origin().map(BackupOrigin::writer);
        return older.hasMoreTablesThan(
                backup, madeBy.isPresent() ? DroppedTables.declared(repository, madeBy.get()) : Map.of());
    }

    /** Returns false if the backup is that of another writer, or has no hold. */
    private boolean recordInOwnHold(BackupRepository repository, Manifest backup, Set<TableName> tables)
            throws IOException {
        Optional<Long> hold =
                ownSequence(backup).map(Holds.read(repository, writer).sequences()::ceiling);
        if (hold.isPresent()) {
            // An earlier hold stays: after two losses, the restored backup may be an empty one from between them.
            recordRestore(repository, all -> hold.get(), tables);
        }
        return hold.isPresent();
    }

    private Optional<Long> ownSequence(Manifest backup) {
        return backup.origin().filter(origin -> origin.writer().equals(writer)).map(BackupOrigin::sequence);
    }

    /** Returns the backup if all its tables were restored. */
    private static Optional<Manifest> wholeBackup(ReplacementState.Restored restored, BackupRepository repository)
            throws IOException {
        try {
            return repository
                    .manifests()
                    .backup(restored.backup())
                    .filter(found -> found.completedTables().stream()
                            .allMatch(table -> restored.tables().contains(table.name())));
        } catch (BadManifestException e) {
            LOG.debug("The manifest of the restored backup {} cannot be read any more", restored.backup(), e);
            return Optional.empty();
        }
    }

    /** Lets the holds from a sequence number on expire with the next backup of their tables. */
    void recordRestore(BackupRepository repository, ToLongFunction<NavigableSet<Long>> from, Set<TableName> restored)
            throws IOException {
        Holds holds = Holds.read(repository, writer);
        if (holds.sequences().isEmpty()) {
            return;
        }
        try {
            holds.restored(
                    from.applyAsLong(holds.sequences()),
                    restored,
                    new WriterBackups(context, repository, writer).read());
        } catch (BadManifestException e) {
            LOG.debug("The holds at {} stay, since a manifest cannot be read", repository.location(), e);
        }
    }

    /**
     * Releases all holds of this node's writer, and ends the note.
     *
     * @throws IOException if a location fails; the holds at the others are released, and the note ends all the same
     */
    public void dismiss() throws IOException {
        end();
        atEach(locations, repository -> Holds.read(repository, writer).release());
    }

    @FunctionalInterface
    private interface Action {

        void run(BackupRepository repository) throws IOException;
    }

    /** One location that fails does not keep the action from the others. */
    private void atEach(Collection<Location> all, Action action) throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (Location location : all) {
            try (BackupRepository repository = repositories.open(location)) {
                action.run(repository);
            } catch (IOException e) {
                failures.add(e);
            } catch (RejectedRequestException e) {
                failures.add(new ExplainedException(String.valueOf(e.getMessage()), e));
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }
}
