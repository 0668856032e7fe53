package dev.outrigger.internal.jmx;

/**
 * Limits the work of one match, since Java's matcher cannot be interrupted. The limit counts characters and not time,
 * so that a pause of the JVM costs no sample.
 */
final class MatchBudget {

    /** All rules of a real file for Kafka together read about 13,000 characters for a usual text. */
    private static final long BASE = 2_000_000;

    /** Legitimate patterns such as {@code (.+)=(.+)>} read a long text once for each separator in it. */
    private static final long PER_CHARACTER = 10_000;

    /** Beyond this, only work that is linear in the length of the text is allowed. */
    private static final long MAX = 100_000_000;

    private static final long PER_CHARACTER_BEYOND_MAX = 20;

    private long left;

    /** Thrown when the budget is used up. */
    static final class ExceededException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private ExceededException() {
            super(null, null, false, false);
        }
    }

    MatchBudget(String text) {
        this.left = Math.min(BASE + PER_CHARACTER * text.length(), MAX + PER_CHARACTER_BEYOND_MAX * text.length());
    }

    /** Wraps a text so that reading it throws {@link ExceededException} when its budget is used up. */
    static CharSequence limit(String text) {
        return new LimitedText(text, new MatchBudget(text));
    }

    void spend(int reads) {
        left -= reads;
        if (left < 0) {
            throw new ExceededException();
        }
    }

    private record LimitedText(String text, MatchBudget budget) implements CharSequence {

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            budget.spend(1);
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
