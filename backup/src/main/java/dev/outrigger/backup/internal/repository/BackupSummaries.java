package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.ManifestName;
import dev.outrigger.backup.internal.repository.BackupCache.Mark;
import dev.outrigger.backup.internal.repository.BackupSummary.Detail;
import dev.outrigger.backup.internal.repository.ManifestBatchReader.Entry;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the summaries of the backups at one location, from the store or from the {@link BackupCache}. Each method takes a manifest as a listing
 * has shown it, and the results of its verifications. Safe for use by many threads.
 */
public final class BackupSummaries {

    private final BackupRepository repository;
    private final ManifestBatchReader manifests;
    private final BackupCache cache;

    BackupSummaries(BackupRepository repository, BackupCache cache) {
        this.repository = repository;
        this.manifests = repository.listedManifests();
        this.cache = cache;
    }

    /** A failed verification changes the key, since tables or the manifest may be damaged without a new version. */
    private Optional<ObjectVersionMap.Key> key(Entry entry, VerificationHistory checks) {
        String badResults = checks.results().stream()
                .filter(name -> !name.outcome().isFine())
                .map(name -> name.file().value())
                .collect(Collectors.joining());
        return entry.object().map(object -> manifests.version(object, badResults));
    }

    /** What the cache knows of a manifest without a summary. All is empty or false if the manifest must be read. */
    public record Known(Optional<Instant> timestamp, boolean isTombstone, boolean isCorrupt) {}

    /** Sends no request. */
    public Known known(Entry entry, VerificationHistory checks) {
        Optional<ObjectVersionMap.Key> key = key(entry, checks);
        Mark mark = key.map(cache::mark).orElse(Mark.UNKNOWN);
        return new Known(
                key.flatMap(cache::timestamp), mark != Mark.UNKNOWN && mark != Mark.CORRUPT, mark == Mark.CORRUPT);
    }

    /** Returns a summary that was {@linkplain #keep(BackupSummary) kept}. Sends no request. */
    public Optional<BackupSummary> cached(Entry entry, VerificationHistory checks, Detail detail) {
        return key(entry, checks).flatMap(key -> cache.summary(key, detail));
    }

    /** Caches a summary. A reader keeps only what it will need again, so that one scan of a large location does not evict all others. */
    public void keep(BackupSummary summary) {
        summary.version().ifPresent(version -> cache.put(version, summary));
    }

    /** Returns the prefixes that were last {@linkplain #keep(KnownPrefixes) kept}, however old they are. */
    public Optional<KnownPrefixes> knownPrefixes() {
        return cache.knownPrefixes(repository.location());
    }

    public void keep(KnownPrefixes known) {
        cache.put(repository.location(), known);
    }

    /** Reads afresh, as {@link StoredManifests#readOrMalformed} does. Returns empty if there is no manifest, or a tombstone. */
    public Optional<BackupSummary> readOrMalformed(Entry entry, VerificationHistory checks, Detail detail)
            throws IOException, BadManifestException {
        return read(entry, checks, detail, true);
    }

    /** Reads afresh, as {@link StoredManifests#read} does. Returns empty if there is no manifest, or a tombstone. */
    public Optional<BackupSummary> read(Entry entry, VerificationHistory checks, Detail detail)
            throws IOException, BadManifestException {
        return read(entry, checks, detail, false);
    }

    private Optional<BackupSummary> read(Entry entry, VerificationHistory checks, Detail detail, boolean blamesManifest)
            throws IOException, BadManifestException {
        Optional<ObjectVersionMap.Key> key = key(entry, checks);
        try {
            // Before the manifest: afterwards, the time could be that of a tombstone which has replaced it.
            Optional<Instant> storedAt =
                    detail == Detail.STORED_AT ? storedAt(entry, blamesManifest) : Optional.empty();
            Optional<ManifestBatchReader.Read> read = manifests.read(entry, blamesManifest);
            if (read.isEmpty()) {
                return Optional.empty();
            }
            Manifest manifest = read.get().manifest();
            Optional<ObjectVersionMap.Key> version =
                    key.filter(any -> read.get().isAsListed());
            if (!manifest.status().isBackup()) {
                version.filter(unknown -> cache.mark(unknown) == Mark.UNKNOWN)
                        .ifPresent(unknown -> cache.putMark(unknown, Mark.PASSING_TOMBSTONE));
                return Optional.empty();
            }
            version.ifPresent(listed -> cache.putTimestamp(listed, manifest.timestamp()));
            return Optional.of(summarize(version, manifest, checks, detail.includes(Detail.TABLES), storedAt));
        } catch (IOException | BadManifestException e) {
            key.ifPresent(version -> cache.putMark(version, Mark.UNKNOWN));
            throw e;
        }
    }

    private Optional<Instant> storedAt(Entry entry, boolean blamesManifest) throws IOException, BadManifestException {
        try {
            return repository.modifiedAt(new ManifestName(entry.id()));
        } catch (StoreException e) {
            if (blamesManifest && e.mayConcernOneObject()) {
                manifests.readOrMalformed(entry); // Names the backup, if the store refuses its manifest too.
            }
            throw e;
        }
    }

    private BackupSummary summarize(
            Optional<ObjectVersionMap.Key> version,
            Manifest backup,
            VerificationHistory checks,
            boolean withTables,
            Optional<Instant> storedAt)
            throws IOException {
        BackupContents contents = BackupContents.of(backup);
        List<TableName> tables = cache.share(contents.tables());
        Optional<Instant> lockedUntil = repository.filesLockedUntil(backup);
        return new BackupSummary(
                version,
                storedAt.isPresent() ? Detail.STORED_AT : withTables ? Detail.TABLES : Detail.CONTENTS,
                contents.withTables(tables),
                withTables ? TableSizes.of(backup) : TableSizes.NEGLIGIBLE,
                repository
                        .verifications()
                        .damagedTables(tables, withTables ? checks : VerificationHistory.NONE)
                        .map(Set::copyOf),
                storedAt,
                lockedUntil,
                lockedUntil.isEmpty());
    }

    /** Returns a summary whose lock is known. That costs a request if the backup is locked. */
    public BackupSummary withLock(BackupSummary summary) throws IOException {
        return summary.isLockKnown()
                ? summary
                : summary.withLock(repository.lockedUntil(
                        summary.contents().id(), summary.lockedUntil().orElseThrow()));
    }

    /** Notes that a manifest was refused. That counts only if the listed version was read, since it can be put back from a copy. */
    public void noteCorrupt(Entry entry, VerificationHistory checks) throws IOException {
        if (repository.stat(new ManifestName(entry.id()).file()).equals(entry.object())) {
            key(entry, checks).ifPresent(version -> cache.putMark(version, Mark.CORRUPT));
        }
    }
}
