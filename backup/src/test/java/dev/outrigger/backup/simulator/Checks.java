package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks the objects at the location after each turn of a process. Remembers every backup that ever existed. */
final class Checks {

    private static final int MAX_OBJECTS = 1_000;
    private static final int MAX_BYTES = 1 << 20;

    private final MemoryStore store;
    private final ManifestCodec codec;
    private final EncryptionChecks encryption;
    private final Damage damage = new Damage();
    private final PieceChecks pieces;
    private final SeriesChecks series;
    private final Findings findings;
    private final ContentChecks contents;
    private final CalendarChecks calendar;
    private final ChangeChecks changedFiles;
    private final SkipChecks skips;
    private final EmbeddingChecks embedding;
    private final VerificationChecks verifications;
    private final List<RestoreJob> restores = new ArrayList<>();

    private long changes = -1;

    /** The objects that existed after the last turn. */
    private Map<ObjectName, StoredObject> objects = new HashMap<>();

    /** What has the name of each manifest now. */
    private final Map<BackupId, Manifest> current = new TreeMap<>();

    /** Every backup that was ever committed, as it was. */
    private final Map<BackupId, Manifest> everCommitted = new TreeMap<>();

    /** When each backup was committed, by the clock of the store. */
    private final Map<BackupId, Instant> committedAt = new HashMap<>();

    /** The latest time at which the store has received a manifest or tombstone. */
    private Instant latest = Instant.MIN;

    private final DroppedCopies dropped = new DroppedCopies();

    /** The files of all backups that exist, without the embedded ones. */
    private final Set<ObjectName> files = new TreeSet<>();

    /** A file that a restore has reported as damaged, though it is not. */
    private Optional<ObjectName> wronglyReported = Optional.empty();

    /** The backups that an operator has deleted, whether they had the last copy of a table or not. */
    private final Set<BackupId> deletedAnyway = new HashSet<>();

    /** The backups whose manifests somebody has removed by hand. */
    private final Set<BackupId> freed = new HashSet<>();

    Checks(MemoryStore store, SimulatedKeys keys, Coverage coverage) {
        this.store = store;
        this.codec = keys.all().signer().codec();
        this.encryption = new EncryptionChecks(store, keys.use());
        this.pieces = new PieceChecks(store, damage, encryption, coverage);
        this.findings = new Findings(damage, coverage);
        this.series = new SeriesChecks(damage, findings, coverage);
        this.changedFiles = new ChangeChecks(store, coverage);
        this.skips = new SkipChecks(changedFiles, coverage);
        this.embedding = new EmbeddingChecks(store, encryption, skips, coverage);
        this.verifications = new VerificationChecks(store, damage, everCommitted, coverage);
        this.contents = new ContentChecks(store, pieces, skips);
        this.calendar = new CalendarChecks(everCommitted.values(), committedAt, new Losses(), coverage);
    }

    /** Returns the hook of a process that begins now, which tells the checks what the process writes. */
    MemoryStore.Hook watching(MemoryStore.Hook hook, SimulatedProcess process, NodeKeys keys) {
        Set<String> ended = new HashSet<>(pieces.markedSeries());
        backups().stream()
                .filter(backup -> findings.wasDamaged(backup.id()) && !findings.mayHaveRecovered(backup.id()))
                .forEach(backup -> damage.seriesOf(backup).ifPresent(ended::add));
        MemoryStore.Hook reading = verifications.watching(damage.unreadable.watching(hook), process, ended);
        MemoryStore.Hook writing =
                embedding.watching(skips.watching(changedFiles.watching(reading, process), process), process);
        return encryption.watching(pieces.watching(series.watching(writing, ended), keys), keys);
    }

    Damage damage() {
        return damage;
    }

    PieceChecks pieces() {
        return pieces;
    }

    SeriesChecks series() {
        return series;
    }

    Findings findings() {
        return findings;
    }

    ContentChecks contents() {
        return contents;
    }

    SkipChecks skips() {
        return skips;
    }

    EmbeddingChecks embedding() {
        return embedding;
    }

    ChangeChecks changedFiles() {
        return changedFiles;
    }

    VerificationChecks verifications() {
        return verifications;
    }

    /** Returns every backup that was ever committed. */
    Collection<Manifest> everCommitted() {
        return everCommitted.values();
    }

    CalendarChecks calendar() {
        return calendar;
    }

    Knowledge knowledge() {
        return findings.knowledge(pieces.markedSeries(), dropped.now(), changes);
    }

    /** Returns the backups that exist. */
    List<Manifest> backups() {
        return current.values().stream()
                .filter(manifest -> manifest.status().isBackup())
                .toList();
    }

    List<Manifest> backupsOf(WriterName writer) {
        return backups().stream()
                .filter(backup -> backup.origin().orElseThrow().writer().equals(writer))
                .toList();
    }

    boolean exists(BackupId id) {
        return current.containsKey(id) && current.get(id).status().isBackup();
    }

    /** Returns the backups that existed once, and do not now. */
    Set<BackupId> gone() {
        return everCommitted.keySet().stream().filter(id -> !exists(id)).collect(Collectors.toSet());
    }

    boolean hasTombstone(BackupId id) {
        return current.containsKey(id) && !exists(id);
    }

    List<Manifest> incrementalBackups() {
        return backups().stream()
                .filter(backup -> damage.seriesOf(backup).isPresent())
                .toList();
    }

    /** Returns the newest backup of a series that exists. */
    Optional<Manifest> newestOf(String id) {
        return backups().stream()
                .filter(backup -> damage.seriesOf(backup).equals(Optional.of(id)))
                .reduce((one, other) -> isNewer(one, other) ? one : other);
    }

    /** Returns the newest backup that exists and has the same writer as another one. */
    Optional<Manifest> newestBeside(BackupId id) {
        WriterName writer = everCommitted.get(id).origin().orElseThrow().writer();
        return backups().stream()
                .filter(backup -> !backup.id().equals(id))
                .filter(backup -> backup.origin().orElseThrow().writer().equals(writer))
                .reduce((one, other) -> isNewer(one, other) ? one : other);
    }

    /** Returns the files that the existing backups have at the location. */
    List<ObjectName> files() {
        return List.copyOf(files);
    }

    /** Returns the files of a backup that are not embedded. */
    static List<ObjectName> filesAtLocation(Manifest backup) {
        return backup.files()
                .filter(file -> !file.isEmbedded())
                .map(BackupFile::name)
                .toList();
    }

    DroppedCopies dropped() {
        return dropped;
    }

    /** Returns whether the rule of a writer has to remove a declaration about a dropped table. */
    boolean hasUnusedDeclaration(WriterName writer) {
        return dropped.hasUnused(writer, this::exists);
    }

    /**
     * Checks that a declaration about a dropped table names no copy of a later one.
     *
     * @param number of the last table that was created before
     */
    void requireDropped(TableName table, List<BackupId> copies, int number) {
        for (BackupId backup : copies) {
            if (SimulatedTables.number(everCommitted.get(backup).table(table).orElseThrow()) > number) {
                throw new Violation("a table is declared dropped that was created later", table + " in " + backup);
            }
        }
    }

    /** Returns how old a backup can have been by the clock of the store. */
    Duration maxAge(BackupId id) {
        return Duration.between(committedAt.get(id), latest);
    }

    void addRestore(RestoreJob restore) {
        restores.add(restore);
    }

    boolean isRestored(BackupId id) {
        return restores.stream().anyMatch(restore -> restore.protects(id));
    }

    /** Returns the files of a backup that were changed so far, or will never be readable. */
    Set<ObjectName> damagedFiles(BackupId id) {
        return everCommitted
                .get(id)
                .files()
                .map(BackupFile::name)
                .filter(file -> damage.concerns(file) || damage.staysUnreadable(file))
                .collect(Collectors.toSet());
    }

    /** Receives what a restore takes for damage. The next check throws, since a restore may catch what its listener throws. */
    void reportDamage(BackupId id, ObjectName file) {
        if (exists(id) && !damage.explains(file)) {
            wronglyReported = Optional.of(file);
        }
    }

    /**
     * Checks the result of a verification.
     *
     * @param damaged the files that were damaged before it began
     */
    void requireResult(VerificationResult result, Set<ObjectName> damaged, NodeKeys keys) {
        if (result.missing() + result.corrupt() < damaged.size()) {
            throw new Violation("a verification overlooks damage", damaged);
        }
        // A node without the key may report the damage that a node with it has found.
        if (result.isFine() && result.decrypted() != keys.canRead(everCommitted.get(result.id()))) {
            throw new Violation("a verification has the wrong depth", result);
        }
    }

    /**
     * Checks that the damage in a stored result has marked all backups that share it.
     *
     * @param before the backups that existed when the finder began
     */
    void requireShared(VerificationResult stored, List<Manifest> before) throws IOException {
        check(Deleter.OF_OTHERS);
        if (exists(stored.id())) {
            findings.requireShared(
                    stored,
                    before.stream().filter(backup -> exists(backup.id())).toList(),
                    pieces.markedSeries());
        }
    }

    void allowFreeName(BackupId id) {
        allowDeletion(id);
        freed.add(id);
    }

    void allowDeletion(BackupId id) {
        deletedAnyway.add(id);
    }

    /**
     * Checks all objects.
     *
     * @param deleter whose process had its turn
     */
    void check(Deleter deleter) throws IOException {
        if (wronglyReported.isPresent()) {
            throw new Violation("a restore takes a good file for damaged", wronglyReported.get());
        }
        pieces.requireRightOperations();
        embedding.requireRightOperations();
        changedFiles.requireRightOperations();
        verifications.requireRightOperations();
        if (store.changes() == changes) {
            return;
        }
        changes = store.changes();
        Map<ObjectName, StoredObject> before = objects;
        objects = new HashMap<>();
        List<StoredObject> changed = new ArrayList<>();
        for (StoredObject object : store.list("", "", MAX_OBJECTS)) {
            objects.put(object.name(), object);
            StoredObject known = before.remove(object.name());
            if (!object.equals(known)) {
                changed.add(object);
                if (known != null && files.contains(object.name()) && !damage.isChanged(object.name())) {
                    throw new Violation("a file of a backup is replaced", object);
                }
            }
        }
        boolean decided = false;
        for (ObjectName removed : before.keySet()) {
            VerificationRecordName.of(removed).ifPresent(findings::remove);
            if (DroppedCopies.isDeclaration(removed)) {
                dropped.remove(removed, changes);
            }
            Optional<BackupId> id = BackupNames.idOfManifest(removed);
            if (id.isPresent() && !freed.contains(id.get())) {
                throw new Violation("the name of a manifest is free again", removed);
            }
            decided |= id.map(current::remove).isPresent();
        }
        for (StoredObject object : changed) {
            decided |= update(object, deleter);
        }
        if (decided) {
            files.clear();
            backups().forEach(backup -> files.addAll(filesAtLocation(backup)));
            pieces.setBackups(backups());
        }
        embedding.requireNoFiles(objects.keySet());
        pieces.requireNeeded();
        findings.requireStillDamaged(this::exists);
        for (ObjectName file : decided ? files : before.keySet()) {
            if (files.contains(file) && !objects.containsKey(file) && !damage.isChanged(file)) {
                throw new Violation("a file of a backup is missing", file);
            }
        }
    }

    /** Returns whether the object is a manifest or tombstone. */
    private boolean update(StoredObject object, Deleter deleter) throws IOException {
        if (!damage.isChanged(object.name())) {
            encryption.requireHidden(object.name());
        }
        Optional<VerificationRecordName> result = VerificationRecordName.of(object.name());
        if (result.isPresent()) {
            findings.add(
                    result.get(),
                    store.read(object.name(), MAX_BYTES).orElseThrow(),
                    exists(result.get().id()));
        }
        if (DroppedCopies.isDeclaration(object.name())) {
            dropped.add(object.name(), store.read(object.name(), MAX_BYTES).orElseThrow());
        }
        Optional<BackupId> id = BackupNames.idOfManifest(object.name());
        if (id.isPresent()) {
            Instant written = store.modifiedAt(object.name()).orElseThrow();
            latest = written.isAfter(latest) ? written : latest;
            updateManifest(parse(id.get(), object), written, deleter);
        }
        return id.isPresent();
    }

    private Manifest parse(BackupId id, StoredObject object) throws IOException {
        try {
            return codec.decode(store.read(object.name(), MAX_BYTES).orElseThrow(), id);
        } catch (BadManifestException e) {
            throw new Violation("a manifest is unreadable", id + ": " + e.getMessage());
        }
    }

    private void updateManifest(Manifest now, Instant written, Deleter deleter) throws IOException {
        Manifest before = current.put(now.id(), now);
        boolean existed = before != null && before.status().isBackup();
        if (now.status().isBackup() && !existed) {
            if (before != null) {
                throw new Violation("a deleted backup exists again", now.id());
            }
            everCommitted.put(now.id(), now);
            committedAt.put(now.id(), written);
            encryption.requireRecipients(now);
            contents.require(now);
            series.check(now);
            embedding.add(now);
        }
        if (!now.status().isBackup() && existed) {
            requireAllowed(before, deleter);
        }
    }

    private void requireAllowed(Manifest deleted, Deleter deleter) {
        if (isRestored(deleted.id())) {
            throw new Violation("a backup is deleted that is being restored", deleted.id());
        }
        if (deletedAnyway.contains(deleted.id())) {
            return;
        }
        BackupOrigin origin = deleted.origin().orElseThrow();
        List<Manifest> others = everCommitted.values().stream()
                .filter(other -> !other.id().equals(deleted.id()))
                .filter(other -> other.origin().orElseThrow().writer().equals(origin.writer()))
                .toList();
        deleter.requireAllowed(
                deleted,
                others.stream()
                        .filter(other -> exists(other.id()) || deletedAnyway.contains(other.id()))
                        .toList(),
                others.stream().filter(other -> isNewer(other, deleted)).toList(),
                this);
    }

    static boolean isNewer(Manifest one, Manifest other) {
        int order = Long.compare(
                one.origin().orElseThrow().sequence(),
                other.origin().orElseThrow().sequence());
        return order > 0 || (order == 0 && one.id().compareTo(other.id()) > 0);
    }

    /** Returns the tables of a backup whose files nothing has changed. */
    List<TableName> undamagedTables(Manifest backup) {
        return backup.tables().stream()
                .filter(table -> table.status() == TableStatus.COMPLETED)
                .filter(table -> table.files().map(BackupFile::name).noneMatch(damage::explains))
                .map(ManifestTable::name)
                .toList();
    }

    /** Returns the backups whose manifests somebody has removed by hand. */
    Set<BackupId> freed() {
        return freed;
    }
}
