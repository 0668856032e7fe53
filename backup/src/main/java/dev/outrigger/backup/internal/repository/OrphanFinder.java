package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds files at a location that belong to nobody. A first pass adds all backups. A second one asks about each file; those that no known
 * manifest names are looked at exactly. So the memory does not depend on the number of files. Used by one thread.
 */
public final class OrphanFinder {

    private static final int MAX_STATES = 10_000;

    private final StoredManifests manifests;
    private final ApproximateSet ids;
    private final ApproximateSet backups;
    private final ApproximateSet files;

    /** The states of the backups for which the store was asked. */
    private final Map<BackupId, State> states = new HashMap<>();

    /** The backups that a dry run treats as aborted. */
    private final Set<BackupId> aborted = new HashSet<>();

    private enum State {
        /** There is neither a manifest nor a lock. */
        ABSENT,
        /** The backup is being written, or its manifest is unreadable. */
        UNDECIDED,
        /** The backup was committed, deleted or aborted. Nobody writes its files any more. */
        DECIDED
    }

    /** Who may need a file. */
    public enum Owner {
        /** A backup that exists, is being written or is unreadable. */
        BACKUP,
        /** No backup: every one that can have written the file is decided, and does not name it. A process has written it too late. */
        NOBODY,
        /** Unknown: the name is that of a backup that does not exist here. */
        UNKNOWN
    }

    /** @param seed decides which files are looked at if there are more than fit into memory */
    public OrphanFinder(BackupRepository repository, long seed) {
        this.manifests = repository.manifests();
        this.ids = new ApproximateSet(seed);
        this.backups = new ApproximateSet(seed);
        this.files = new ApproximateSet(seed);
    }

    /** Adds a backup that has a lock, a manifest or a tombstone. */
    public void add(BackupId id) {
        ids.add(id.value());
    }

    /** Adds the files that a manifest or tombstone names. */
    public void add(Manifest decided) {
        if (decided.status().isBackup()) {
            add(BackupReferences.of(decided));
        } else {
            add(decided.id());
            decided.files().map(BackupFile::name).forEach(file -> files.add(file.value()));
        }
    }

    /** Adds the files of a backup that exists. */
    public void add(BackupReferences backup) {
        add(backup.facts().id());
        backups.add(backup.facts().id().value());
        backup.addFilesTo(files);
    }

    /** Adds a file that was removed, or that a dry run has counted. */
    public void addRemoved(ObjectName file) {
        files.add(file.value());
    }

    /** Treats a backup as aborted, although it has no tombstone. */
    public void addAborted(BackupId id) {
        add(id);
        aborted.add(id);
    }

    /** Tells who may need an archive or the metadata of a table. */
    Owner of(ObjectName name, DataFileName file) throws IOException {
        if (files.mayContain(name.value())) {
            return Owner.BACKUP;
        }
        List<BackupId> writers = file.possibleIds();
        if (writers.stream().noneMatch(id -> ids.mayContain(id.value()))) {
            return Owner.UNKNOWN;
        }
        Set<State> found = states(writers);
        if (found.contains(State.UNDECIDED)) {
            return Owner.BACKUP;
        }
        if (!found.contains(State.DECIDED)) {
            return Owner.UNKNOWN;
        }
        return files.mayContain(name.value()) ? Owner.BACKUP : Owner.NOBODY;
    }

    /** Returns whether a backup was certainly deleted or aborted. */
    public boolean isGone(BackupId id) throws IOException {
        return !backups.mayContain(id.value()) && state(id) == State.DECIDED && !backups.mayContain(id.value());
    }

    /** Tells whether at least one backup here can have written an object, and all such backups have a manifest or tombstone. */
    boolean isDecided(ObjectName name) throws IOException {
        List<BackupId> writers = BackupNames.idOfManifest(name)
                .or(() -> BackupNames.idOfLock(name))
                .or(() -> MarkerName.of(name).map(MarkerName::id))
                .or(() -> WriterIndexEntry.parse(name).map(WriterIndexEntry::id))
                .map(List::of)
                .orElseGet(() ->
                        DataFileName.of(name).map(DataFileName::possibleIds).orElse(List.of()));
        Set<State> found = states(writers);
        return found.contains(State.DECIDED) && !found.contains(State.UNDECIDED);
    }

    private Set<State> states(List<BackupId> backups) throws IOException {
        Set<State> found = new HashSet<>();
        for (BackupId id : backups) {
            found.add(state(id));
        }
        return found;
    }

    private State state(BackupId id) throws IOException {
        State known = states.get(id);
        if (known == null) {
            known = aborted.contains(id) ? State.DECIDED : look(id);
            if (states.size() == MAX_STATES) {
                states.clear();
            }
            if (known != State.ABSENT) { // It can begin at any time.
                states.put(id, known);
            }
        }
        return known;
    }

    /** Reads the state of a backup from the store. If it has a manifest or tombstone, also adds its files. */
    private State look(BackupId id) throws IOException {
        try {
            StoredManifests.WithLock found = manifests.readWithLock(id);
            found.manifest().ifPresent(this::add);
            return found.manifest().isPresent() ? State.DECIDED : found.isAbsent() ? State.ABSENT : State.UNDECIDED;
        } catch (BadManifestException e) {
            return State.UNDECIDED;
        }
    }
}
