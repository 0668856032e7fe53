package dev.outrigger.backup.simulator;

import java.util.List;

/**
 * How a process of a node cuts backups into pieces.
 *
 * @param seriesLength of the rule of its writer; 0 if its backups are whole
 */
record Increments(int seriesLength, int maxPieceBytes) {

    /** Those of all nodes in a history without increments. */
    static final Increments NEVER = new Increments(0, 4096);

    /** Small pieces are rare, since each costs some operations, and a key exchange if it is encrypted. */
    private static final List<Integer> PIECE_BYTES = List.of(4096, 4096, 4096, 3000, 2048, 2048, 1024, 512);

    private static final List<Integer> SERIES_LENGTHS = List.of(40, 8, 4, 2);

    static Increments choose(Choices choices) {
        return new Increments(choices.pick(SERIES_LENGTHS), choices.pick(PIECE_BYTES));
    }

    /** Returns the settings after an operator has turned increments on or off, or has changed them. */
    Increments change(Choices choices) {
        if (seriesLength == 0) {
            return new Increments(choices.pick(SERIES_LENGTHS), maxPieceBytes);
        }
        return choices.oneIn(3) ? choose(choices) : new Increments(0, maxPieceBytes);
    }

    @Override
    public String toString() {
        return seriesLength == 0 ? "whole backups" : "series of " + seriesLength + ", pieces of " + maxPieceBytes;
    }
}
