package dev.outrigger.internal.jmx;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Estimates how often a pattern can match an empty text between two characters, as {@code ((){99}){99}} and
 * {@code (|)(|)(|)} do. That work reads nothing, so a {@link MatchBudget} cannot stop it.
 *
 * <p>An instance stands for one group. Unlike {@link PatternParser}, this class must not give up at rare syntax.
 */
final class EmptyMatches {

    /** Each {@code (.*)?} in a row doubles the count. */
    static final int MAX = 1_024;

    private static final Pattern TOKEN = Pattern.compile(
            "(?<open>\\((?:\\?(?:(?<look><?[=!])|>|<\\w+>|(?<flags>[\\w-]*)[:)]))?)"
                    + "|(?<empty>[$^]|\\\\(?:b\\{g}|[AbBGzZ]|[1-9]\\d*|k<\\w+>|Q\\\\E)|(?=\\{))"
                    + "|\\\\(?:Q.*?\\\\E|[pPxN]\\{.*?}|[cpP].|x..|u....|0[0-7]{1,3}|.)|\\[\\^?]?|.",
            Pattern.DOTALL);
    private static final Pattern QUANTIFIER = Pattern.compile("(?:[*?]|(\\+)|\\{(\\d+)[^}]*})[?+]?");
    private static final Pattern COMMENT = Pattern.compile("(?:\\s|#.*)*+");

    private final boolean lookaround;
    private int emptyBranches;
    private boolean branchIsEmpty = true;

    /** The count since the last part that must read a character. A double cannot overflow. */
    private double current = 1;

    private double highest = 1;

    private EmptyMatches(boolean lookaround) {
        this.lookaround = lookaround;
    }

    static double count(Pattern pattern) {
        String source = pattern.pattern();
        Matcher token = TOKEN.matcher(source);
        Deque<EmptyMatches> outer = new ArrayDeque<>();
        EmptyMatches group = new EmptyMatches(false);
        boolean comments = false;
        int openClasses = 0;
        int at = 0;
        while (token.region(at, source.length()).lookingAt()) {
            char first = source.charAt(at);
            at = token.end();
            if (openClasses > 0 || first == '[') {
                openClasses += first == '[' ? 1 : first == ']' ? -1 : 0;
                if (openClasses == 0) {
                    at = group.add(false, 1, source, at, comments);
                } else if (first != '[' && first != '\\') {
                    at = token.start() + 1;
                }
            } else if (first == '(') {
                comments |= token.group("flags") != null && token.group("flags").matches("\\w*x.*");
                if (source.charAt(at - 1) != ')') {
                    outer.push(group);
                    group = new EmptyMatches(token.group("look") != null);
                }
            } else if (first == '|') {
                group.endBranch();
            } else if (first == ')' && !outer.isEmpty()) {
                EmptyMatches inner = group;
                inner.endBranch();
                group = outer.pop();
                at = group.add(inner.lookaround || inner.emptyBranches > 0, inner.total(), source, at, comments);
            } else {
                at = group.add(token.group("empty") != null, 1, source, at, comments);
                at = Math.max(at, token.start() + 1);
            }
            at = comments && openClasses == 0 ? skipComment(source, at) : at;
        }
        return group.total();
    }

    /** Adds a part that ends at a position, and returns the position after its quantifier. */
    private int add(boolean empty, double count, String source, int end, boolean comments) {
        Matcher quantifier = QUANTIFIER.matcher(source);
        boolean repeated = quantifier
                .region(comments ? skipComment(source, end) : end, source.length())
                .lookingAt();
        double least = 1;
        if (repeated && quantifier.group(1) == null) {
            least = quantifier.group(2) == null ? 0 : Double.parseDouble(quantifier.group(2));
        }
        current *= empty && repeated ? count * Math.max(2, least) : count;
        highest = Math.max(highest, current);
        if (!empty && least > 0) {
            branchIsEmpty = false;
            current = count;
        }
        return repeated ? quantifier.end() : end;
    }

    private void endBranch() {
        emptyBranches += branchIsEmpty ? 1 : 0;
        branchIsEmpty = true;
        current = 1;
    }

    private double total() {
        return highest * Math.max(1, emptyBranches);
    }

    private static int skipComment(String source, int from) {
        Matcher comment = COMMENT.matcher(source).region(from, source.length());
        return comment.lookingAt() ? comment.end() : from;
    }
}
