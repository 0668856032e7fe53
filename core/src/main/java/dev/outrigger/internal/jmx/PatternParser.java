package dev.outrigger.internal.jmx;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the structure of a regular expression that Java has accepted. It leaves the meaning of character classes to
 * Java, and gives up at rare syntax, such as back references and comments.
 */
final class PatternParser {

    private static final PatternNode NOTHING = new PatternNode.Sequence(List.of());

    private static final String ASCII =
            IntStream.range(0, 128).mapToObj(Character::toString).collect(joining());
    private static final int MAX_DEPTH = 32;

    private static final Pattern CLASS = Pattern.compile(
            "\\.|\\\\(?:[dDwWsShHvVtnrfae]|[pP](?:\\{[^}]*}|\\w)|x\\p{XDigit}{2}|u(?![dD])\\p{XDigit}{4})");
    private static final Pattern LITERAL = Pattern.compile("\\\\([^a-zA-Z0-9])|([^\\\\*+?{])");
    private static final Pattern QUOTATION = Pattern.compile("\\\\Q(?!\\\\E)(.+?)\\\\E", Pattern.DOTALL);
    private static final Pattern QUANTIFIER = Pattern.compile("(?:[*+?]|\\{\\d+(?:,\\d*)?})[?+]?");
    private static final Pattern OPTIONAL = Pattern.compile("[*?].*|\\{0+[,}].*");
    private static final Pattern TAKES_ALL = Pattern.compile("[*+]|\\{[01],}");
    private static final Pattern FLAGS = Pattern.compile("\\(\\?([idmsuU-]*)([:)])");
    private static final Pattern GROUP = Pattern.compile("\\((?:\\?(?:<?[=!]|>|<[a-zA-Z0-9]+>)|(?!\\?))");
    private static final Pattern ANCHOR = Pattern.compile("[$^]|\\\\(?:[AzZB]|b(?!\\{))");

    private final String source;
    private int position;
    private int depth;

    /** The flags that are in force, as they are written: {@code (?i)(?-s)}. */
    private String flags = "";

    private int captures;
    private int peeks;
    private boolean looksBack;
    private boolean keepsStaleGroups;

    private static final class UnknownSyntaxException extends Exception {

        private static final long serialVersionUID = 1;
    }

    private PatternParser(String source) {
        this.source = source;
    }

    static PatternAnalysis parse(String pattern) {
        try {
            return new PatternParser(pattern).analysis();
        } catch (UnknownSyntaxException | RuntimeException e) { // Java's matcher can throw on a class that it accepts.
            return PatternAnalysis.UNKNOWN;
        }
    }

    private PatternAnalysis analysis() throws UnknownSyntaxException {
        require(source.chars().noneMatch(c -> Character.isSurrogate((char) c)));
        PatternNode root = choice();
        require(position == source.length());
        boolean matchesAtEnd = peeks == 0 && !looksBack && Pattern.matches(source, "");
        return new PatternAnalysis(withoutFinalDollar(root).asLast(), matchesAtEnd, keepsStaleGroups);
    }

    /** Removes a final {@code $}, so that a greedy class before it counts as the last node. Other conditions could make the class backtrack. */
    private PatternNode withoutFinalDollar(PatternNode root) {
        if (source.endsWith("$")
                && root instanceof PatternNode.Sequence sequence
                && sequence.parts().get(sequence.parts().size() - 1) instanceof PatternNode.Condition) {
            return new PatternNode.Sequence(
                    sequence.parts().subList(0, sequence.parts().size() - 1));
        }
        return root;
    }

    private PatternNode choice() throws UnknownSyntaxException {
        List<PatternNode> branches = new ArrayList<>();
        do {
            branches.add(sequence());
        } while (skip('|'));
        return branches.size() == 1 ? branches.get(0) : new PatternNode.Choice(branches);
    }

    private PatternNode sequence() throws UnknownSyntaxException {
        List<PatternNode> parts = new ArrayList<>();
        while (position < source.length() && !isAt('|') && !isAt(')')) {
            Matcher quotation = take(QUOTATION);
            int capturesBefore = captures;
            PatternNode atom;
            if (quotation == null) {
                atom = atom();
            } else {
                String text = quotation.group(1);
                text.chars().limit(text.length() - 1L).forEach(c -> append(parts, literal((char) c)));
                atom = literal(text.charAt(text.length() - 1));
            }
            Matcher quantifier = take(QUANTIFIER);
            append(parts, quantifier == null ? atom : repeated(atom, quantifier.group(), captures > capturesBefore));
        }
        return new PatternNode.Sequence(parts);
    }

    private static void append(List<PatternNode> parts, PatternNode part) {
        int last = parts.size() - 1;
        if (part instanceof PatternNode.Sequence sequence) {
            sequence.parts().forEach(inner -> append(parts, inner));
        } else if (part instanceof PatternNode.Literal next
                && last >= 0
                && parts.get(last) instanceof PatternNode.Literal previous) {
            parts.set(last, new PatternNode.Literal(previous.text() + next.text()));
        } else {
            parts.add(part);
        }
    }

    private PatternNode atom() throws UnknownSyntaxException {
        if (isAt('(')) {
            return group();
        }
        if (isAt('[')) {
            return bracketedClass();
        }
        Matcher token = take(ANCHOR);
        if (token != null) {
            return anchor(token.group());
        }
        token = take(CLASS);
        if (token != null) {
            return oneOf(token.group());
        }
        token = take(LITERAL);
        if (token == null) {
            throw new UnknownSyntaxException();
        }
        return literal(source.charAt(position - 1));
    }

    private PatternNode group() throws UnknownSyntaxException {
        String outerFlags = flags;
        Matcher opening = take(FLAGS);
        if (opening != null) {
            flags += opening.group(1).isEmpty() ? "" : "(?" + opening.group(1) + ")";
            return opening.group(2).equals(")") ? NOTHING : body(outerFlags);
        }
        opening = take(GROUP);
        if (opening == null) {
            throw new UnknownSyntaxException();
        }
        int capturesBefore = captures;
        int peeksBefore = peeks;
        PatternNode body = body(outerFlags);
        boolean hasCaptures = captures > capturesBefore;
        return switch (opening.group()) {
            case "(?=", "(?!" -> peek(body, hasCaptures);
            case "(?>" -> new PatternNode.Sequence(List.of(peek(body, hasCaptures), body));
            case "(?<=", "(?<!" -> {
                require(peeks == peeksBefore);
                looksBack = true;
                keepsStaleGroups |= hasCaptures;
                yield new PatternNode.Condition();
            }
            default -> {
                captures++;
                yield body;
            }
        };
    }

    private PatternNode body(String outerFlags) throws UnknownSyntaxException {
        require(++depth <= MAX_DEPTH);
        PatternNode body = choice();
        require(skip(')'));
        depth--;
        flags = outerFlags;
        return body;
    }

    /** Parses a character class. It ends at the first closing bracket up to which Java can compile it. */
    private PatternNode bracketedClass() throws UnknownSyntaxException {
        for (int end = source.indexOf(']', position); end >= 0; end = source.indexOf(']', end + 1)) {
            try {
                PatternNode members = oneOf(source.substring(position, end + 1));
                position = end + 1;
                return members;
            } catch (PatternSyntaxException e) {
                // This bracket is escaped, or it closes an inner class.
            }
        }
        throw new UnknownSyntaxException();
    }

    private PatternNode anchor(String anchor) {
        return switch (anchor) {
            case "\\b", "\\B" -> peek(oneOf("[\\s\\S]"), false);
            case "^", "\\A" -> {
                looksBack = true;
                yield flags.contains("m") ? new PatternNode.Condition() : new PatternNode.Start();
            }
            default -> new PatternNode.Condition();
        };
    }

    private PatternNode repeated(PatternNode atom, String quantifier, boolean hasCaptures) {
        PatternNode once =
                atom instanceof PatternNode.Sequence group && group.parts().size() == 1
                        ? group.parts().get(0)
                        : atom;
        PatternNode some = once;
        if (!quantifier.startsWith("?")) {
            keepsStaleGroups |= hasCaptures;
            some = once instanceof PatternNode.OneOf member
                    ? new PatternNode.Run(member, TAKES_ALL.matcher(quantifier).matches(), false)
                    : new PatternNode.Loop(once);
        }
        PatternNode all =
                OPTIONAL.matcher(quantifier).matches() ? new PatternNode.Choice(List.of(some, NOTHING)) : some;
        boolean possessive = quantifier.length() > 1 && quantifier.endsWith("+");
        return possessive ? new PatternNode.Sequence(List.of(peek(all, hasCaptures), all)) : all;
    }

    /** Creates a lookahead node. An atomic group needs one too, since all text that it could read decides whether it accepts a shorter match. */
    private PatternNode peek(PatternNode body, boolean hasCaptures) {
        peeks++;
        keepsStaleGroups |= hasCaptures;
        return new PatternNode.Peek(body);
    }

    private PatternNode literal(char c) {
        String text = String.valueOf(c);
        return flags.contains("i") ? oneOf(Pattern.quote(text)) : new PatternNode.Literal(text);
    }

    private PatternNode oneOf(String expression) {
        BitSet members = new BitSet();
        Pattern.compile(flags + expression).matcher(ASCII).results().forEach(member -> members.set(member.start()));
        return PatternNode.OneOf.of(members);
    }

    private @Nullable Matcher take(Pattern token) {
        Matcher matcher = token.matcher(source).region(position, source.length());
        if (!matcher.lookingAt()) {
            return null;
        }
        position = matcher.end();
        return matcher;
    }

    private boolean isAt(char c) {
        return position < source.length() && source.charAt(position) == c;
    }

    private boolean skip(char c) {
        boolean found = isAt(c);
        position += found ? 1 : 0;
        return found;
    }

    private static void require(boolean known) throws UnknownSyntaxException {
        if (!known) {
            throw new UnknownSyntaxException();
        }
    }
}
