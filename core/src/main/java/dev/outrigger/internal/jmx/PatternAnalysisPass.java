package dev.outrigger.internal.jmx;

import java.util.BitSet;

/**
 * The state of one pass of a {@link PatternAnalysis} over a text that is followed by an unknown number.
 *
 * <p>The positions from 0 to {@link #end} are those of the known text. Two more stand for places in the number.
 */
final class PatternAnalysisPass {

    final String text;

    /** Where the number begins. */
    final int end;

    /** Somewhere after the first character of the number. Whether a match gets here may depend on the number. */
    final int inNumber;

    /** After the last character of the number, whichever number it is. */
    final int afterNumber;

    /** Whether a part of the pattern has looked at the number without consuming it. */
    boolean peeked;

    private final MatchBudget budget;

    PatternAnalysisPass(String text) {
        this.text = text;
        this.end = text.length();
        this.inNumber = end + 1;
        this.afterNumber = end + 2;
        this.budget = new MatchBudget(text);
    }

    /** Returns an empty set of positions, and charges the budget for the work of filling it. */
    BitSet newPositions() {
        budget.spend(afterNumber);
        return new BitSet(afterNumber + 1);
    }
}
