package dev.outrigger.metrics.internal.rules;

/**
 * Limits the work of one match, since Java's matcher cannot be interrupted. The limit counts characters and not time,
 * so that a pause of the JVM costs no sample.
 */
final class Budget {

    /** All rules of a real file together read 13,000 characters for a usual text, and 1.6 million for one of 10,000. */
    private static final long READS = 10_000_000;

    private static final long READS_PER_CHARACTER = 100;

    private long left;

    /** Thrown when the budget is used up. */
    static final class ExceededException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private ExceededException() {
            super(null, null, false, false);
        }
    }

    Budget(String text) {
        this.left = READS + READS_PER_CHARACTER * text.length();
    }

    /** Returns a text that can be read only within its own budget. */
    static CharSequence limit(String text) {
        return new LimitedText(text, new Budget(text));
    }

    void spend(int reads) {
        left -= reads;
        if (left < 0) {
            throw new ExceededException();
        }
    }

    private record LimitedText(String text, Budget budget) implements CharSequence {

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
