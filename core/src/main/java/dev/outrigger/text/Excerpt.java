package dev.outrigger.text;

/**
 * Shortens a message for people. It keeps the beginning, which has the cause, and the end, which has the remedy. It leaves out whole words
 * where it can, because half of a key or a name would be mistaken for another one.
 */
public final class Excerpt {

    private Excerpt() {}

    /** Returns the text with at most that many characters, one or more. {@code …} stands for what is left out. */
    public static String of(String text, int maxChars) {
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
        return text.substring(0, headEnd) + "…" + text.substring(tailStart);
    }
}
