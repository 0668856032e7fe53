package dev.outrigger.internal.jmx;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * Text with references to groups, in the syntax of {@link Matcher#appendReplacement}. Unlike that method, it needs no
 * new match for each use, and it tells which groups it reads. Immutable.
 */
final class ReplacementTemplate {

    /** Why the template cannot be used, as whole sentences, or null if it can. */
    final @Nullable String fault;

    private final List<Part> parts;

    /** Literal text and the group that follows it, by name or else by number. */
    private record Part(String before, @Nullable String name, int number) {

        static final int NO_GROUP = -1;

        int start(Matcher match) {
            return name != null ? match.start(name) : number == NO_GROUP ? -1 : match.start(number);
        }

        int end(Matcher match) {
            return name != null ? match.end(name) : number == NO_GROUP ? -1 : match.end(number);
        }
    }

    private ReplacementTemplate(List<Part> parts, @Nullable String fault) {
        this.parts = List.copyOf(parts);
        this.fault = fault;
    }

    /** @param groups any successful match that has the groups of the rule's pattern */
    static ReplacementTemplate parse(String source, Matcher groups) {
        List<Part> parts = new ArrayList<>();
        StringBuilder literal = new StringBuilder();
        int i = 0;
        while (i < source.length()) {
            char c = source.charAt(i++);
            if (c == '\\' && i == source.length()) {
                return faulty(source, "ends with a backslash. Write two for a literal one.");
            } else if (c != '$') {
                literal.append(c == '\\' ? source.charAt(i++) : c);
                continue;
            }
            int end = endOfReference(source, i, groups.groupCount());
            if (end == i) {
                return faulty(source, "has a $ that names no group. Write $1, ${name}, or \\$ for a dollar sign.");
            }
            Part part = source.charAt(i) == '{'
                    ? new Part(literal.toString(), source.substring(i + 1, end - 1), Part.NO_GROUP)
                    : new Part(literal.toString(), null, Integer.parseInt(source, i, end, 10));
            try {
                part.start(groups);
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                String reference = source.substring(i - 1, end);
                return faulty(
                        source, "uses the group " + reference + ", which the pattern lacks. Correct one of them.");
            }
            parts.add(part);
            literal.setLength(0);
            i = end;
        }
        parts.add(new Part(literal.toString(), null, Part.NO_GROUP));
        return new ReplacementTemplate(parts, null);
    }

    /** Returns the text for a match. A group that has taken no part in it is empty. */
    String expand(Matcher match, String text) {
        if (parts.size() == 1) {
            return parts.get(0).before;
        }
        StringBuilder result = new StringBuilder();
        for (Part part : parts) {
            result.append(part.before);
            int start = part.start(match);
            if (start >= 0) {
                result.append(text, start, part.end(match));
            }
        }
        return result.toString();
    }

    /** Returns whether the result holds a character from this position of the text or a later one. */
    boolean readsFrom(int position, Matcher match) {
        for (Part part : parts) {
            if (part.end(match) > Math.max(position, part.start(match))) {
                return true;
            }
        }
        return false;
    }

    /** Returns where a group reference ends. A further digit belongs to it only if the pattern has a group with the resulting number. */
    private static int endOfReference(String source, int start, int groupCount) {
        if (source.startsWith("{", start)) {
            return Math.max(start, source.indexOf('}', start) + 1);
        }
        int end = start;
        while (end < source.length()
                && source.charAt(end) >= '0'
                && source.charAt(end) <= '9'
                && (end == start || Integer.parseInt(source, start, end + 1, 10) <= groupCount)) {
            end++;
        }
        return end;
    }

    private static ReplacementTemplate faulty(String source, String fault) {
        return new ReplacementTemplate(List.of(), "The template '" + source + "' " + fault);
    }
}
