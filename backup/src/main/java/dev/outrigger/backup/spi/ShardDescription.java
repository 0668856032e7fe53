package dev.outrigger.backup.spi;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.health.ShardNameCheck;
import dev.outrigger.internal.text.Bounds;
import java.util.Optional;

/**
 * Describes a shard in a backup.
 *
 * <p>After an interrupted backup, a member of a cluster reuses a finished shard only if the host reports
 * {@code appliedIndex}. A lower index reveals that the table was dropped and created again.
 *
 * @param id 0 or more, unique within the table
 * @param name the name that operators know the shard by, such as {@code orders-3}, if it has one. A name that is longer than 256 characters
 *     or contains control characters is dropped
 * @param range the key range of the shard, if shards are ranges
 * @param appliedIndex the last log index that the files contain, or {@link #UNKNOWN}
 * @param term of that index, or {@link #UNKNOWN}
 * @param fingerprint of the content at the moment of the snapshot, in any form, such as a checksum or the number of
 *     keys; empty if there is none. A {@linkplain RestoreTarget#rehearse test restore} compares it. It has the same
 *     limits as the name
 */
public record ShardDescription(
        int id,
        Optional<String> name,
        Optional<Range> range,
        long appliedIndex,
        long term,
        Optional<String> fingerprint) {

    /** An unknown index or term. */
    public static final long UNKNOWN = -1;

    /** @throws IllegalArgumentException if a number is out of range */
    public ShardDescription {
        name = name.filter(ShardNameCheck::isValid);
        fingerprint = fingerprint.filter(ShardNameCheck::isValid);
        requireNonNull(range, "range");
        Bounds.requireAtLeast(0, "id", id);
        if (appliedIndex < UNKNOWN || term < UNKNOWN) {
            throw new IllegalArgumentException(
                    "applied index and term: " + appliedIndex + ", " + term + " (expected: >= -1)");
        }
    }

    /**
     * Creates the description of a shard without a name and a fingerprint.
     *
     * @throws IllegalArgumentException if a number is out of range
     */
    public ShardDescription(int id, Optional<Range> range, long appliedIndex, long term) {
        this(id, Optional.empty(), range, appliedIndex, term, Optional.empty());
    }

    /** Returns the description of a shard without a name, a range, a log and a fingerprint. */
    public static ShardDescription of(int id) {
        return new ShardDescription(id, Optional.empty(), UNKNOWN, UNKNOWN);
    }

    /** Returns this description with a name. */
    public ShardDescription withName(String newName) {
        return new ShardDescription(id, Optional.ofNullable(newName), range, appliedIndex, term, fingerprint);
    }

    /** Returns this description with a fingerprint. */
    public ShardDescription withFingerprint(String newFingerprint) {
        return new ShardDescription(id, name, range, appliedIndex, term, Optional.ofNullable(newFingerprint));
    }

    /**
     * A range of keys, in the notation of the host.
     *
     * @param start the first key
     * @param end the end of the range
     */
    public record Range(String start, String end) {

        public Range {
            requireNonNull(start, "start");
            requireNonNull(end, "end");
        }
    }
}
