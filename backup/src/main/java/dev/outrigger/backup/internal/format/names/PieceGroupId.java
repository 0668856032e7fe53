package dev.outrigger.backup.internal.format.names;

import java.util.random.RandomGenerator;

/**
 * Names a piece group: the pieces that one attempt of one process has written for one shard. Once that backup is deleted, any of them may be gone.
 *
 * @param value 12 random letters and digits
 */
public record PieceGroupId(String value) {

    /** @throws IllegalArgumentException if the id is malformed */
    public PieceGroupId {
        if (!SeriesId.isRandomText(value)) {
            throw new IllegalArgumentException("run: malformed (expected: " + SeriesId.RANDOM + ")");
        }
    }

    public static PieceGroupId create(RandomGenerator random) {
        return new PieceGroupId(SeriesId.randomText(random));
    }

    @Override
    public String toString() {
        return value;
    }
}
