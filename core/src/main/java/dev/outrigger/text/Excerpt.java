package dev.outrigger.text;

import java.util.ArrayList;
import java.util.List;

/**
 * Shortens a message for people, so that its cause and its remedy stay. A message may begin with the sentence of a caller; then comes the
 * cause, and the remedy is last. These parts are left out, in this order, until the rest fits:
 *
 * <ol>
 *   <li>the later items of lists,
 *   <li>the middle of very long names,
 *   <li>the sentences between the second and the last,
 *   <li>the middle of the longest sentences.
 * </ol>
 *
 * <p>It leaves out whole words where it can, because half of a key or a name would be mistaken for another one.
 */
public final class Excerpt {

    private static final String GAP = "…";
    private static final int MIN_ITEMS = 3;

    /** A name, and a sentence, is still recognized at this length. */
    private static final int MIN_PART_CHARS = 64;

    /** Limits the work for a text of the host, which may have megabytes. */
    private static final int MAX_EXAMINED_CHARS = 64 * 1024;

    private Excerpt() {}

    /** Returns the text with at most that many characters, one or more. {@code …} stands for what is left out. */
    public static String of(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        if (maxChars <= MIN_PART_CHARS) {
            return cut(text, maxChars);
        }
        List<String> words = List.of(cut(text, Math.max(maxChars, MAX_EXAMINED_CHARS)).split(" ", -1));
        words = shortenLongest(shortenLists(words, maxChars), maxChars);
        List<String> sentences = dropMiddle(sentences(words), maxChars);
        boolean allCanStay = length(sentences, MIN_PART_CHARS) <= maxChars;
        return cut(String.join(" ", allCanStay ? shortenLongest(sentences, maxChars) : sentences), maxChars);
    }

    /** A list is a run of words that end with a comma. Its last item has none, and stays. */
    private static List<String> shortenLists(List<String> words, int maxChars) {
        List<String> kept = new ArrayList<>(words);
        int excess = length(words) - maxChars;
        int end = kept.size();
        while (end > 0 && excess > 0) {
            int begin = end;
            while (begin > 0 && kept.get(begin - 1).endsWith(",")) {
                begin--;
            }
            if (end - begin > MIN_ITEMS + 1) {
                excess += GAP.length() + 1;
                int from = end;
                while (from > begin + MIN_ITEMS && excess > 0) {
                    excess -= kept.get(--from).length() + 1;
                }
                kept.subList(from, end).clear();
                kept.add(from, GAP);
            }
            end = begin - 1;
        }
        return kept;
    }

    /** Cuts the parts to the greatest length with which all fit, but not below {@link #MIN_PART_CHARS}. */
    private static List<String> shortenLongest(List<String> parts, int maxChars) {
        int limit = MIN_PART_CHARS;
        for (int step = Integer.highestOneBit(maxChars); step > 0; step /= 2) {
            if (length(parts, limit + step) <= maxChars) {
                limit += step;
            }
        }
        List<String> shortened = new ArrayList<>();
        for (String part : parts) {
            shortened.add(cut(part, limit));
        }
        return shortened;
    }

    private static List<String> sentences(List<String> words) {
        List<String> sentences = new ArrayList<>();
        int begin = 0;
        for (int end = 1; end <= words.size(); end++) {
            if (end == words.size() || words.get(end - 1).endsWith(".")) {
                sentences.add(String.join(" ", words.subList(begin, end)));
                begin = end;
            }
        }
        return sentences;
    }

    /** Begins with the third sentence, since a remedy may have more than one. */
    private static List<String> dropMiddle(List<String> sentences, int maxChars) {
        int excess = length(sentences) - maxChars;
        if (excess <= 0 || sentences.size() <= 3) {
            return sentences;
        }
        excess += GAP.length() + 1;
        int next = 2;
        while (next < sentences.size() - 1 && excess > 0) {
            excess -= sentences.get(next++).length() + 1;
        }
        List<String> kept = new ArrayList<>(sentences.subList(0, 2));
        kept.add(GAP);
        kept.addAll(sentences.subList(next, sentences.size()));
        return kept;
    }

    private static int length(List<String> parts) {
        return length(parts, Integer.MAX_VALUE);
    }

    /** Returns the length of the parts with spaces between them, if none is longer than the limit. */
    private static int length(List<String> parts, int limit) {
        int length = parts.size() - 1;
        for (String part : parts) {
            length += Math.min(part.length(), limit);
        }
        return length;
    }

    /** Keeps the beginning and the end. */
    private static String cut(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        int half = maxChars / 2;
        int headEnd = text.lastIndexOf(' ', half - 1) + 1;
        if (headEnd <= half / 4) { // A word that long is cut.
            headEnd = Character.isLowSurrogate(text.charAt(half)) ? Math.max(0, half - 1) : half;
        }
        int room = maxChars - 1 - headEnd;
        int earliest = text.length() - room;
        int tailStart = text.indexOf(' ', earliest);
        if (tailStart < 0 || text.length() - tailStart <= room / 4) {
            tailStart = room > 0 && Character.isLowSurrogate(text.charAt(earliest)) ? earliest + 1 : earliest;
        }
        return text.substring(0, headEnd) + GAP + text.substring(tailStart);
    }
}
