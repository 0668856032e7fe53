package dev.outrigger.internal.jmx;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** A node of the syntax tree in a {@link PatternAnalysis}. It may reach more positions than the regular expression does, but never fewer. */
sealed interface PatternNode {

    /** Returns the positions at which this part can end if it begins at one of the given ones. Changes neither set. */
    BitSet after(BitSet from, PatternAnalysisPass scan);

    /** Returns the variant of this node for the end of a pattern, where nothing follows that could make it backtrack. */
    default PatternNode asLast() {
        return this;
    }

    /** Characters that stand for themselves. */
    record Literal(String text) implements PatternNode {

        @Override
        public BitSet after(BitSet from, PatternAnalysisPass scan) {
            BitSet to = scan.newPositions();
            int ending = PlainNumberSyntax.startOfEnding(text);
            for (int p = from.nextSetBit(0); p >= 0; p = from.nextSetBit(p + 1)) {
                int known = Math.max(0, scan.end - p);
                if (known >= text.length()) {
                    if (scan.text.startsWith(text, p)) {
                        to.set(p + text.length());
                    }
                } else if (known >= ending && (known == 0 || scan.text.regionMatches(p, text, 0, known))) {
                    to.set(scan.inNumber);
                }
            }
            return to;
        }
    }

    /**
     * One character of a class. Every character beyond ASCII counts as a member.
     *
     * @param ascii the members among the first 128 characters
     */
    record OneOf(BitSet ascii, boolean hasSomeOfNumbers, boolean hasAllOfNumbers) implements PatternNode {

        static OneOf of(BitSet ascii) {
            long members =
                    PlainNumberSyntax.CHARACTERS.chars().filter(ascii::get).count();
            return new OneOf(ascii, members > 0, members == PlainNumberSyntax.CHARACTERS.length());
        }

        @Override
        public BitSet after(BitSet from, PatternAnalysisPass scan) {
            BitSet to = scan.newPositions();
            for (int p = from.nextSetBit(0); p >= 0; p = from.nextSetBit(p + 1)) {
                if (p >= scan.end) {
                    if (hasSomeOfNumbers) {
                        to.set(scan.inNumber);
                    }
                } else if (has(scan.text.charAt(p))) {
                    to.set(p + 1, p + 1 + Character.charCount(scan.text.codePointAt(p)));
                }
            }
            return to;
        }

        boolean has(char c) {
            return c >= 128 || ascii.get(c);
        }
    }

    /**
     * One or more characters of a class.
     *
     * @param takesAll whether it is greedy and has no upper limit
     */
    record Run(OneOf member, boolean takesAll, boolean last) implements PatternNode {

        @Override
        public BitSet after(BitSet from, PatternAnalysisPass scan) {
            BitSet to = scan.newPositions();
            int p = from.nextSetBit(0);
            while (p >= 0 && p <= scan.end) {
                int stop = p;
                while (stop < scan.end && member.has(scan.text.charAt(stop))) {
                    stop++;
                }
                to.set(p + 1, stop + 1);
                if (stop == scan.end && member.hasSomeOfNumbers()) {
                    to.set(last && takesAll && member.hasAllOfNumbers() ? scan.afterNumber : scan.inNumber);
                }
                p = from.nextSetBit(stop + 1);
            }
            if (from.get(scan.inNumber) && member.hasSomeOfNumbers()) {
                to.set(scan.inNumber);
            }
            return to;
        }

        @Override
        public PatternNode asLast() {
            return new Run(member, takesAll, true);
        }
    }

    /** One or more repetitions of the body. */
    record Loop(PatternNode body) implements PatternNode {

        @Override
        public BitSet after(BitSet from, PatternAnalysisPass scan) {
            BitSet to = scan.newPositions();
            BitSet fresh = from;
            while (!fresh.isEmpty()) {
                BitSet next = scan.newPositions();
                next.or(body.after(fresh, scan));
                next.andNot(to);
                to.or(next);
                fresh = next;
            }
            return to;
        }
    }

    record Sequence(List<PatternNode> parts) implements PatternNode {

        @Override
        public BitSet after(BitSet from, PatternAnalysisPass scan) {
            BitSet to = from;
            for (int i = 0; i < parts.size() && !to.isEmpty(); i++) {
                to = parts.get(i).after(to, scan);
            }
            return to;
        }

        @Override
        public PatternNode asLast() {
            if (parts.isEmpty()) {
                return this;
            }
            List<PatternNode> changed = new ArrayList<>(parts);
            changed.add(changed.remove(parts.size() - 1).asLast());
            return new Sequence(changed);
        }
    }

    record Choice(List<PatternNode> branches) implements PatternNode {

        @Override
        public BitSet after(BitSet from, PatternAnalysisPass scan) {
            BitSet to = scan.newPositions();
            branches.forEach(branch -> to.or(branch.after(from, scan)));
            return to;
        }

        @Override
        public PatternNode asLast() {
            return new Choice(branches.stream().map(PatternNode::asLast).toList());
        }
    }

    /** The start of the text. */
    record Start() implements PatternNode {

        @Override
        public BitSet after(BitSet from, PatternAnalysisPass scan) {
            return from.get(0, 1);
        }
    }

    /** A condition on what follows, such as a lookahead. It counts as true, but the scan records whether the number can change its result. */
    record Peek(PatternNode body) implements PatternNode {

        @Override
        public BitSet after(BitSet from, PatternAnalysisPass scan) {
            if (body.after(from.get(0, scan.inNumber), scan).get(scan.inNumber)) {
                scan.peeked = true;
            }
            return from;
        }
    }

    /**
     * A condition that the number cannot change for a position before it, such as {@code $} or a lookbehind. It counts
     * as true.
     */
    record Condition() implements PatternNode {

        @Override
        public BitSet after(BitSet from, PatternAnalysisPass scan) {
            return from;
        }
    }
}
