package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.catalog.BackupCatalog;
import dev.outrigger.backup.internal.catalog.BackupPage;
import dev.outrigger.backup.internal.catalog.EntryStatus;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.manifest.BackupFile;
import dev.outrigger.backup.internal.manifest.BackupOrigin;
import dev.outrigger.backup.internal.manifest.BadManifestException;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.manifest.ManifestCodec;
import dev.outrigger.backup.internal.manifest.ManifestSigner;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.manifest.Sha256;
import dev.outrigger.backup.internal.manifest.TableStatus;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.internal.names.MarkerName;
import dev.outrigger.backup.internal.names.VerificationName;
import dev.outrigger.backup.internal.names.VerificationName.Outcome;
import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.MemoryStore;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoredObject;
import dev.outrigger.json.JsonReader;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
    private final List<RestoreJob> restores = new ArrayList<>();

    private long changes = -1;

    /** The objects that existed after the last turn. */
    private List<StoredObject> last = List.of();

    /** The same objects by name. */
    private Map<ObjectName, StoredObject> objects = new HashMap<>();

    /** What has the name of each manifest now. */
    private final Map<BackupId, Manifest> current = new TreeMap<>();

    /** Every backup that was ever committed, as it was. */
    private final Map<BackupId, Manifest> everCommitted = new TreeMap<>();

    /** When each backup was committed, by the clock of the store. */
    private final Map<BackupId, Instant> committedAt = new HashMap<>();

    /** The latest time at which the store has received a manifest or tombstone. */
    private Instant latest = Instant.MIN;

    /** The results of verifications that exist now, with the damaged files that each names. */
    private final Map<VerificationName, Set<String>> results = new HashMap<>();

    private final DroppedCopies dropped = new DroppedCopies();

    private final Set<BackupId> everVerified = new HashSet<>();
    private final Set<BackupId> everDamaged = new HashSet<>();

    /** The files of all backups that exist. */
    private final Set<ObjectName> files = new TreeSet<>();

    private final Set<ObjectName> damagedFiles = new HashSet<>();

    /** A file that a restore has reported as damaged, though it is not. */
    private Optional<ObjectName> wronglyReported = Optional.empty();

    /** The backups that an operator has deleted, whether they had the last copy of a table or not. */
    private final Set<BackupId> deletedAnyway = new HashSet<>();

    Checks(MemoryStore store, ManifestSigner signer, EncryptionChecks encryption) {
        this.encryption = encryption;
        this.store = store;
        this.codec = signer.codec();
    }

    Knowledge knowledge() {
        return Knowledge.of(results, dropped.now(), changes);
    }

    /** Returns the backups that exist. */
    List<Manifest> backups() {
        return current.values().stream()
                .filter(manifest -> manifest.status().isBackup())
                .toList();
    }

    boolean exists(BackupId id) {
        return current.containsKey(id) && current.get(id).status().isBackup();
    }

    /** Returns the newest backup that exists and has the same writer as another one. */
    Optional<Manifest> newestBeside(BackupId id) {
        WriterName writer = everCommitted.get(id).origin().orElseThrow().writer();
        return backups().stream()
                .filter(backup -> !backup.id().equals(id))
                .filter(backup -> backup.origin().orElseThrow().writer().equals(writer))
                .reduce((one, other) -> isNewer(one, other) ? one : other);
    }

    /** Returns the files of the backups that exist. */
    List<ObjectName> files() {
        return List.copyOf(files);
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

    boolean wasVerified(BackupId id) {
        return everVerified.contains(id);
    }

    boolean wasDamaged(BackupId id) {
        return everDamaged.contains(id);
    }

    /** Returns how old a backup can have been by the clock of the store. */
    Duration maxAge(BackupId id) {
        return Duration.between(committedAt.get(id), latest);
    }

    void addRestore(RestoreJob restore) {
        restores.add(restore);
    }

    void addDamage(ObjectName file) {
        damagedFiles.add(file);
    }

    /** Returns the files of a backup that were changed so far. */
    Set<ObjectName> damagedFiles(BackupId id) {
        return everCommitted
                .get(id)
                .files()
                .map(BackupFile::name)
                .filter(damagedFiles::contains)
                .collect(Collectors.toSet());
    }

    /** Receives what a restore takes for damage. The next check throws, since a restore may catch what its listener throws. */
    void reportDamage(BackupId id, ObjectName file) {
        if (exists(id) && !damagedFiles.contains(file)) {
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
        if (store.changes() == changes) {
            return;
        }
        changes = store.changes();
        last = store.list("", "", MAX_OBJECTS);
        Map<ObjectName, StoredObject> before = objects;
        objects = new HashMap<>();
        List<StoredObject> changed = new ArrayList<>();
        for (StoredObject object : last) {
            objects.put(object.name(), object);
            StoredObject known = before.remove(object.name());
            if (!object.equals(known)) {
                changed.add(object);
                if (known != null && files.contains(object.name()) && !damagedFiles.contains(object.name())) {
                    throw new Violation("a file of a backup is replaced", object);
                }
            }
        }
        for (ObjectName removed : before.keySet()) {
            VerificationName.of(removed).ifPresent(results::remove);
            if (DroppedCopies.isDeclaration(removed)) {
                dropped.remove(removed, changes);
            }
            if (BackupNames.idOfManifest(removed).isPresent()) {
                throw new Violation("the name of a manifest is free again", removed);
            }
        }
        boolean decided = false;
        for (StoredObject object : changed) {
            decided |= update(object, deleter);
        }
        if (decided) {
            files.clear();
            backups().forEach(backup -> backup.files().map(BackupFile::name).forEach(files::add));
        }
        for (ObjectName file : decided ? files : before.keySet()) {
            if (files.contains(file) && !objects.containsKey(file)) {
                throw new Violation("a file of a backup is missing", file);
            }
        }
    }

    /** Returns whether the object is a manifest or tombstone. */
    private boolean update(StoredObject object, Deleter deleter) throws IOException {
        if (!damagedFiles.contains(object.name())) {
            encryption.requireHidden(object.name());
        }
        Optional<VerificationName> result = VerificationName.of(object.name());
        if (result.isPresent()) {
            updateResult(result.get());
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

    private void updateResult(VerificationName name) throws IOException {
        Set<String> files = new HashSet<>();
        if (name.outcome() == Outcome.DAMAGED) {
            everDamaged.add(name.id());
            JsonReader.object(store.read(name.file(), MAX_BYTES).orElseThrow())
                    .objects("findings")
                    .forEach(finding -> files.add(finding.string("file")));
            if (exists(name.id()) && !files.stream().map(ObjectName::new).allMatch(damagedFiles::contains)) {
                throw new Violation("a good file is recorded as damaged", files);
            }
        } else if (name.outcome().isFine()) {
            everVerified.add(name.id());
        }
        results.put(name, files);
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
            requireContent(now);
            encryption.requireReadable(now, new BackupNames(now.id()).manifest(), damagedFiles);
        }
        if (!now.status().isBackup() && existed) {
            requireAllowed(before, deleter);
        }
    }

    private void requireAllowed(Manifest deleted, Deleter deleter) {
        if (restores.stream().anyMatch(restore -> restore.protects(deleted.id()))) {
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
                        .filter(other ->
                                current.get(other.id()).status().isBackup() || deletedAnyway.contains(other.id()))
                        .toList(),
                others.stream().filter(other -> isNewer(other, deleted)).toList(),
                this);
    }

    private static boolean isNewer(Manifest one, Manifest other) {
        int order = Long.compare(
                one.origin().orElseThrow().sequence(),
                other.origin().orElseThrow().sequence());
        return order > 0 || (order == 0 && one.id().compareTo(other.id()) > 0);
    }

    /** Checks the shards and the hashes of a new backup. */
    private void requireContent(Manifest backup) throws IOException {
        for (ManifestTable table : backup.tables()) {
            if (!SimulatedTables.isComplete(table)) {
                throw new Violation("a shard is missing in a new backup", table);
            }
        }
        for (BackupFile file : backup.files().toList()) {
            Optional<byte[]> content = store.read(file.name(), MAX_BYTES);
            if (content.isEmpty()
                    || (!Sha256.of(content.get()).equals(file.sha256()) && !damagedFiles.contains(file.name()))) {
                throw new Violation("a new backup is damaged", file.name());
            }
        }
    }

    /** Returns the tables of a backup whose files nothing has changed. */
    List<TableName> undamagedTables(Manifest backup) {
        return backup.tables().stream()
                .filter(table -> table.status() == TableStatus.COMPLETED)
                .filter(table -> table.files().map(BackupFile::name).noneMatch(damagedFiles::contains))
                .map(ManifestTable::name)
                .toList();
    }

    /** Checks that a list has exactly the backups that exist. */
    void requireListed(BackupCatalog catalog, NodeKeys keys) throws IOException {
        Knowledge known = knowledge();
        Map<BackupId, Boolean> damaged = new TreeMap<>();
        backups().forEach(backup -> damaged.put(backup.id(), known.isDamaged(backup.id())));
        Map<BackupId, Boolean> listed = new TreeMap<>();
        try {
            BackupPage page = catalog.list(BackupCatalog.MAX_LIMIT, Optional.empty());
            page.backups().forEach(entry -> listed.put(entry.id(), entry.status() == EntryStatus.DAMAGED));
            if (backups().stream()
                    .anyMatch(backup -> page.keyMissing().contains(backup.id()) == keys.canRead(backup))) {
                throw new Violation("the list is wrong about missing keys", page.keyMissing() + " " + keys);
            }
        } catch (RejectedRequestException e) {
            throw new IllegalStateException(e);
        }
        if (!listed.equals(damaged)) {
            throw new Violation("the list of backups is wrong", listed + " (expected: " + damaged + ")");
        }
    }

    /** Checks that nothing is left that no backup needs. */
    void requireNoLeftovers() throws IOException {
        for (StoredObject object : last) {
            ObjectName name = object.name();
            // A deletion that died before it was decided leaves its marker until the backup is deleted.
            boolean record = VerificationName.of(name)
                    .map(VerificationName::id)
                    .or(() -> MarkerName.of(name)
                            .filter(marker -> marker.kind() != MarkerName.Kind.RESTORE)
                            .map(MarkerName::id))
                    .filter(this::exists)
                    .isPresent();
            record |= DroppedCopies.isDeclaration(name) && dropped.isUsed(name, this::exists);
            if (!record
                    && !files.contains(name)
                    && BackupNames.idOfManifest(name).isEmpty()
                    && !name.value().endsWith(".index")) {
                throw new Violation("a file is left over", name);
            }
        }
        if (!store.unfinished().isEmpty()) {
            throw new Violation("unfinished writes are left over", store.unfinished());
        }
    }
}
