package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import java.util.List;

/**
 * How a process of a node cuts backups into pieces.
 *
 * @param seriesLength of the rule of its writer; 0 if its backups are whole
 * @param embeddedBytes the budget of a manifest for embedded files
 */
record Increments(int seriesLength, int maxPieceBytes, int embeddedBytes) {

    /** Those of all nodes in a history without increments. */
    static final Increments NEVER = new Increments(0, 4096, ManifestCodec.MAX_EMBEDDED_BYTES);

    /** Small pieces are rare, since each costs some operations, and a key exchange if it is encrypted. */
    private static final List<Integer> PIECE_BYTES = List.of(4096, 4096, 4096, 3000, 2048, 2048, 1024, 512);

    private static final List<Integer> SERIES_LENGTHS = List.of(40, 8, 4, 2);

    /** Without a budget, a backup has the layout of version 2. The small ones run out after one list or after a few. */
    private static final List<Integer> BUDGETS =
            List.of(ManifestCodec.MAX_EMBEDDED_BYTES, ManifestCodec.MAX_EMBEDDED_BYTES, 0, 0, 2_000, 4_000);

    static Increments choose(Choices choices) {
        return new Increments(choices.pick(SERIES_LENGTHS), choices.pick(PIECE_BYTES), choices.pick(BUDGETS));
    }

    Increments withSeriesLength(int length) {
        return new Increments(length, maxPieceBytes, embeddedBytes);
    }

    /** Returns the settings after an operator has turned increments on or off, or has changed them. */
    Increments change(Choices choices) {
        if (seriesLength == 0) {
            return withSeriesLength(choices.pick(SERIES_LENGTHS));
        }
        return choices.oneIn(3) ? choose(choices) : withSeriesLength(0);
    }

    @Override
    public String toString() {
        return seriesLength == 0
                ? "whole backups"
                : "series of " + seriesLength + ", pieces of " + maxPieceBytes + ", budget of " + embeddedBytes;
    }
}
