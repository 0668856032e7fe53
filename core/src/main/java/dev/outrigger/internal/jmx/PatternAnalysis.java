package dev.outrigger.internal.jmx;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A simplified form of a rule's pattern, which tells without backtracking whether the number at the end of a text can
 * matter to the match. Immutable.
 *
 * <p>Trying a few numbers is not enough, since a pattern can ask for {@code : 42}. Instead, the analysis finds
 * all positions at which the pattern could end. Java's matcher takes the first path through a pattern that succeeds,
 * and the order of the paths does not depend on the text. So if no path can end in the number, and none looks at it,
 * every number gives the same groups. That stays true if the pattern ends in a greedy class like {@code (.+)}, which
 * takes every number as a whole.
 *
 * <p>In doubt, the analysis answers {@link Verdict#DEPENDS}, which costs time but never gives a wrong series. Java's matcher
 * alone decides that a pattern matches.
 */
final class PatternAnalysis {

    /** How a pattern behaves on a text that is followed by an unknown number. */
    enum Verdict {
        /** It never matches, whichever number follows, and also if none follows. */
        NEVER,
        /** It matches with all numbers or with none. Each group is constant, or ends with the whole number. */
        SAME,
        /** It must be tried for each number. */
        DEPENDS
    }

    /** For a pattern with syntax that {@link PatternParser} does not know. */
    static final PatternAnalysis UNKNOWN = new PatternAnalysis(null, false, false);

    private final @Nullable PatternNode root;
    private final boolean matchesAtEnd;
    private final boolean keepsStaleGroups;
    private final List<String> literals;

    /**
     * @param matchesAtEnd whether the pattern matches the empty text at the end of every other text
     * @param keepsStaleGroups whether a group can keep what it has captured before the matcher backtracked
     */
    PatternAnalysis(@Nullable PatternNode root, boolean matchesAtEnd, boolean keepsStaleGroups) {
        this.root = root;
        this.matchesAtEnd = matchesAtEnd;
        this.keepsStaleGroups = keepsStaleGroups;
        this.literals = root instanceof PatternNode.Sequence sequence ? literals(sequence) : List.of();
    }

    Verdict verdict(String text) {
        for (String literal : literals) {
            if (!text.contains(literal)) {
                return Verdict.NEVER;
            }
        }
        try {
            return root == null ? Verdict.DEPENDS : verdict(root, new PatternAnalysisPass(text));
        } catch (MatchBudget.ExceededException e) {
            return Verdict.DEPENDS;
        }
    }

    private Verdict verdict(PatternNode pattern, PatternAnalysisPass scan) {
        // The pattern must cover all line breaks, since the ".*" on its two sides do not.
        int latestStart = scan.inNumber;
        int earliestEnd = 0;
        for (int i = 0; i < scan.end; i++) {
            if (isLineBreak(scan.text.charAt(i))) {
                latestStart = Math.min(latestStart, i);
                earliestEnd = i + 1;
            }
        }
        if (matchesAtEnd && earliestEnd == 0) {
            return Verdict.SAME;
        }
        BitSet starts = scan.newPositions();
        starts.set(0, latestStart + 1);
        BitSet ends = pattern.after(starts, scan);
        if (ends.nextSetBit(earliestEnd) < 0) {
            return Verdict.NEVER;
        }
        return ends.get(scan.inNumber) || scan.peeked || keepsStaleGroups ? Verdict.DEPENDS : Verdict.SAME;
    }

    private static boolean isLineBreak(char c) {
        return c == '\n' || c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
    }

    /** Returns what a matching text must contain before its number. The longest come first, as they are the rarest. */
    private static List<String> literals(PatternNode.Sequence sequence) {
        return sequence.parts().stream()
                .map(part -> part instanceof PatternNode.Literal literal ? literal.text() : "")
                .map(text -> text.substring(0, PlainNumberSyntax.startOfEnding(text)))
                .filter(text -> !text.isEmpty())
                .distinct()
                .sorted((a, b) -> b.length() - a.length())
                .toList();
    }
}
