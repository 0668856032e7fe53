package dev.outrigger.internal.metrics;

/** Writes integers as decimal digits without allocation, for JSON and for metrics. */
public final class Digits {

    /** The maximum number of digits. */
    public static final int MAX_LENGTH = 19;

    private static final byte[] PAIRS = pairs();

    private Digits() {}

    /**
     * Writes a number that is not negative.
     *
     * @param at the index of the first digit; the array must have room for {@link #MAX_LENGTH} bytes
     * @return the index after the last digit
     */
    public static int write(byte[] out, int at, long number) {
        int end = at + length(number);
        int position = end;
        long rest = number;
        while (rest > Integer.MAX_VALUE) {
            long hundredth = rest / 100;
            position = writePair(out, position, (int) (rest - hundredth * 100));
            rest = hundredth;
        }
        // Dividing ints is several times faster than dividing longs.
        int small = (int) rest;
        while (small >= 100) {
            int hundredth = small / 100;
            position = writePair(out, position, small - hundredth * 100);
            small = hundredth;
        }
        if (small >= 10) {
            writePair(out, position, small);
        } else {
            out[position - 1] = (byte) ('0' + small);
        }
        return end;
    }

    private static int writePair(byte[] out, int end, int number) {
        out[end - 2] = PAIRS[2 * number];
        out[end - 1] = PAIRS[2 * number + 1];
        return end - 2;
    }

    private static int length(long number) {
        int length = 1;
        for (long power = 10; length < MAX_LENGTH && number >= power; power *= 10) {
            length++;
        }
        return length;
    }

    private static byte[] pairs() {
        byte[] pairs = new byte[200];
        for (int number = 0; number < 100; number++) {
            pairs[2 * number] = (byte) ('0' + number / 10);
            pairs[2 * number + 1] = (byte) ('0' + number % 10);
        }
        return pairs;
    }
}
