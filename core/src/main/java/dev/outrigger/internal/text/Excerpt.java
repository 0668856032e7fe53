package dev.outrigger.internal.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
 * <p>It leaves out whole words where it can, because half of a key or a name would be mistaken for another one. A remedy must stay usable:
 * the last sentence stays whole unless it needs more than half of the room, and the target of a request, as in {@code DELETE /path}, is never
 * split.
 */
public final class Excerpt {

    private static final String GAP = "…";
    private static final int MIN_ITEMS = 3;

    /** A name, and a sentence, is still recognized at this length. */
    private static final int MIN_PART_CHARS = 64;

    /** Limits the work for a text of the host, which may have megabytes. */
    private static final int MAX_EXAMINED_CHARS = 64 * 1024;

    private static final Pattern REQUEST = Pattern.compile("\\b(?:GET|POST|PUT|DELETE) /");

    private Excerpt() {}

    /** Returns the text with at most that many characters, one or more. {@code …} stands for what is left out. */
    public static String of(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        if (maxChars <= MIN_PART_CHARS) {
            return cut(text, maxChars);
        }
        List<String> words =
                List.of(cut(text, Math.max(maxChars, MAX_EXAMINED_CHARS)).split(" ", -1));
        words = shortenNames(shortenLists(words, maxChars), maxChars);
        return cut(String.join(" ", shortenSentences(dropMiddle(sentences(words), maxChars), maxChars)), maxChars);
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

    private static List<String> shortenNames(List<String> words, int maxChars) {
        int last = words.size() - 1;
        while (last > 0 && !words.get(last - 1).endsWith(".")) {
            last--;
        }
        int remedy = length(words.subList(last, words.size())) <= maxChars / 2 ? last : words.size();
        return shortenLongest(
                words, maxChars, i -> i >= remedy || (i > 0 && hasRequest(words.get(i - 1) + " " + words.get(i))));
    }

    /** Spares as many of the remedies as leave room for the other sentences. */
    private static List<String> shortenSentences(List<String> sentences, int maxChars) {
        int last = sentences.size() - 1;
        IntPredicate request = i -> hasRequest(sentences.get(i));
        IntPredicate remedy = i -> i == last && (sentences.get(i).length() <= maxChars / 2 || request.test(i));
        return Stream.<IntPredicate>of(remedy.or(request), remedy, i -> false)
                .filter(whole -> length(sentences, MIN_PART_CHARS, whole) <= maxChars)
                .findFirst()
                .map(whole -> shortenLongest(sentences, maxChars, whole))
                .orElse(sentences);
    }

    private static boolean hasRequest(String text) {
        return REQUEST.matcher(text).find();
    }

    /**
     * Cuts the parts to the greatest length with which all fit, but not below {@link #MIN_PART_CHARS}.
     *
     * @param whole selects by their index the parts that are not cut
     */
    private static List<String> shortenLongest(List<String> parts, int maxChars, IntPredicate whole) {
        int limit = MIN_PART_CHARS;
        for (int step = Integer.highestOneBit(maxChars); step > 0; step /= 2) {
            if (length(parts, limit + step, whole) <= maxChars) {
                limit += step;
            }
        }
        List<String> shortened = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            String part = parts.get(i);
            shortened.add(part.length() <= limit || whole.test(i) ? part : cut(part, limit));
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
        return length(parts, Integer.MAX_VALUE, i -> true);
    }

    /** Returns the length of the parts with spaces between them, if only the whole ones are longer than the limit. */
    private static int length(List<String> parts, int limit, IntPredicate whole) {
        int length = parts.size() - 1;
        for (int i = 0; i < parts.size(); i++) {
            int own = parts.get(i).length();
            length += own <= limit || whole.test(i) ? own : limit;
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
        if (headEnd <= half / 4 && !isInRequest(text, half)) { // A word that long is cut.
            headEnd = Character.isLowSurrogate(text.charAt(half)) ? Math.max(0, half - 1) : half;
        }
        int room = maxChars - 1 - headEnd;
        int earliest = text.length() - room;
        int tailStart = text.indexOf(' ', earliest);
        if (isInRequest(text, earliest)) {
            tailStart = tailStart < 0 ? text.length() : tailStart;
        } else if (tailStart < 0 || text.length() - tailStart <= room / 4) {
            tailStart = room > 0 && Character.isLowSurrogate(text.charAt(earliest)) ? earliest + 1 : earliest;
        }
        return text.substring(0, headEnd) + GAP + text.substring(tailStart);
    }

    /** Tells whether a character belongs to the target of a request. */
    private static boolean isInRequest(String text, int index) {
        int word = text.lastIndexOf(' ', index) + 1;
        int method = text.lastIndexOf(' ', word - 2) + 1;
        return word > 0 && word <= index && text.startsWith("/", word) && hasRequest(text.substring(method, word + 1));
    }
}
