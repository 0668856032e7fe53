package dev.outrigger.testing;

import static org.assertj.core.api.Assertions.fail;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the outputs that a page shows with real ones. Used by one thread.
 *
 * <p>The real output must have the shown lines in their order, and may have others between them. {@code …} stands for any text. Times, sizes
 * and the width of spaces may differ. So may generated ids, but each one stands for the same real id on the whole page.
 */
final class ShownOutput {

    /** A scheduled backup, a job, a node or a restore. */
    private static final String ID = "auto-\\d{8}T\\d{6}Z-\\p{XDigit}{8}|\\p{XDigit}{12}-\\p{XDigit}{4}-\\p{XDigit}{16}"
            + "|kv-node-\\w+-\\p{XDigit}{12}|\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

    private static final String TIME = "\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+Z?";
    private static final String SIZE = "[\\d.,]+ (?:bytes|[kKMG]?i?B)\\b|(?<=bytes\":)\\d+";
    private static final Pattern VARYING =
            Pattern.compile("(?<id>" + ID + ")|(?<time>" + TIME + ")|(?<size>" + SIZE + ")|(?<space> +)|…");

    private final Map<String, String> realIds = new HashMap<>();

    /** Fails unless a real output has the shown lines. A shown line that begins with a space and a quote continues a line of JSON. */
    void verify(List<String> shown, String real) {
        Iterator<String> lines = real.lines().iterator();
        for (String line :
                String.join("\n", shown).replace("\n \"", "\"").lines().toList()) {
            if (!skipTo(line.strip(), lines)) {
                fail("The page shows:%n%s%nThe output is:%n%s", withRealIds(line), real);
            }
        }
    }

    /** Replaces the ids that have been shown so far by the real ones. */
    String withRealIds(String text) {
        return Pattern.compile(ID).matcher(text).replaceAll(id -> realIds.getOrDefault(id.group(), id.group()));
    }

    private boolean skipTo(String shown, Iterator<String> lines) {
        List<String> newIds = new ArrayList<>();
        Pattern expected = pattern(shown, newIds);
        while (lines.hasNext()) {
            Matcher line = expected.matcher(lines.next().strip());
            if (line.matches()) {
                for (int i = 0; i < newIds.size(); i++) {
                    realIds.put(newIds.get(i), line.group(i + 1));
                }
                return true;
            }
        }
        return false;
    }

    /** Returns a pattern with a group for each id that has not been shown before, and adds these ids to a list. */
    private Pattern pattern(String shown, List<String> newIds) {
        StringBuilder pattern = new StringBuilder();
        int end = 0;
        for (Matcher part = VARYING.matcher(shown); part.find(); end = part.end()) {
            pattern.append(Pattern.quote(shown.substring(end, part.start())));
            if (part.group("id") == null) {
                pattern.append(alternatives(part));
            } else if (realIds.containsKey(part.group())) {
                pattern.append(Pattern.quote(realIds.get(part.group())));
            } else {
                newIds.add(part.group());
                pattern.append("([\\w.-]+)");
            }
        }
        return Pattern.compile(pattern + Pattern.quote(shown.substring(end)));
    }

    private static String alternatives(Matcher part) {
        if (part.group("time") != null) {
            return TIME;
        }
        if (part.group("size") != null) {
            return "(?:" + SIZE + ")";
        }
        return part.group("space") != null ? " +" : ".*";
    }
}
