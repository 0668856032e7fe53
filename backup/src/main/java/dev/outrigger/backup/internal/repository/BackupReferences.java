package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a backup occupies at its location, which is all that a cleanup needs of a backup that stays. It has 8 bytes for each file and piece group,
 * and nothing of what the manifest embeds. Immutable.
 */
public final class BackupReferences {

    /** The estimated memory without the arrays, including the overhead of the cache. */
    private static final int FIXED_BYTES = 800;

    /** A shorter piece list that is not embedded counts as this many bytes, to account for the cost of its request. */
    private static final long MIN_LIST_BYTES = 64 << 10;

    private final Facts facts;
    private final long[] files;
    private final long[] groups;
    private final Optional<long[]> pieces;

    /**
     * The values of a manifest that do not grow with the backup.
     *
     * @param listBytes what it costs to read all piece lists
     */
    public record Facts(
            BackupId id,
            String token,
            Optional<BackupOrigin> origin,
            Optional<SeriesId> series,
            long fileBytes,
            long addedBytes,
            long listBytes) {}

    private BackupReferences(Facts facts, long[] files, long[] groups, Optional<long[]> pieces) {
        this.facts = facts;
        this.files = files;
        this.groups = groups;
        this.pieces = pieces;
    }

    /** Summarizes a manifest that is no tombstone. */
    public static BackupReferences of(Manifest backup) {
        return new BackupReferences(
                new Facts(
                        backup.id(),
                        backup.token(),
                        backup.origin(),
                        backup.series(),
                        backup.fileBytes(),
                        backup.addedBytes(),
                        backup.shards().mapToLong(BackupReferences::listBytes).sum()),
                fingerprints(backup.files()
                        .filter(file -> !file.isEmbedded())
                        .map(file -> file.name().value())),
                fingerprints(backup.groups().map(group -> group.value())),
                Optional.empty());
    }

    private static long listBytes(ManifestShard shard) {
        return Math.max(
                shard.file().isEmbedded() ? 0 : MIN_LIST_BYTES, shard.file().bytes());
    }

    private static long[] fingerprints(Stream<String> names) {
        return names.mapToLong(ApproximateSet::fingerprint).toArray();
    }

    public Facts facts() {
        return facts;
    }

    /** Adds the names of the backup's files to a set. */
    void addFilesTo(ApproximateSet names) {
        Arrays.stream(files).forEach(names::addFingerprint);
    }

    /** Adds the piece groups from which the backup uses a piece to a set. */
    public void addGroupsTo(ApproximateSet names) {
        Arrays.stream(groups).forEach(names::addFingerprint);
    }

    /** Returns the pieces that the backup's lists name, as a sweep has encoded them. Empty unless a sweep has read all these lists. */
    public Optional<long[]> pieces() {
        return pieces.map(long[]::clone);
    }

    public BackupReferences withPieces(long[] encoded) {
        return new BackupReferences(facts, files, groups, Optional.of(encoded.clone()));
    }

    /** Returns roughly how many bytes of memory the references need. */
    long memory() {
        long numbers = (long) files.length
                + groups.length
                + pieces.map(all -> all.length).orElse(0);
        return FIXED_BYTES + facts.token().length() + Long.BYTES * numbers;
    }
}
