package dev.outrigger.internal.metrics;

import java.nio.charset.StandardCharsets;

/**
 * Writes numbers as ASCII digits. Only very large and very small numbers are written with allocation.
 *
 * <p>The output parses to the same number. The caller provides enough space: {@link #MAX_LENGTH} bytes are always enough.
 */
final class NumberEncoder {

    /** More than the longest number needs: {@code -2.2250738585072014E-308}. */
    static final int MAX_LENGTH = 32;

    private static final byte[] MIN_LONG = Long.toString(Long.MIN_VALUE).getBytes(StandardCharsets.US_ASCII);

    /** From here on, a double cannot represent every integer. */
    private static final double MAX_EXACT = 1L << 53;

    private static final int MANTISSA_BITS = 52;

    /** From here on, the calculation with the bits of the fraction does not exceed a long. */
    private static final double MIN_FIXED_POINT = 1.0 / 64;

    private static final int NANOS_DIGITS = 9;
    private static final long NANOS = 1_000_000_000;

    private NumberEncoder() {}

    /** Writes an integer and returns the position after it. */
    static int put(byte[] target, int at, long value) {
        if (value >= 0) {
            return Digits.write(target, at, value);
        }
        if (value == Long.MIN_VALUE) {
            return copy(target, at, MIN_LONG);
        }
        target[at] = '-';
        return Digits.write(target, at + 1, -value);
    }

    /** Writes a number and returns the position after it. An integer has no decimal point: {@code 1}, not {@code 1.0}. */
    static int put(byte[] target, int at, double value) {
        long whole = (long) value;
        if (whole == value && Math.abs(value) < MAX_EXACT) {
            // Negative zero is written as zero: for metrics there is no difference.
            return put(target, at, whole);
        }
        double magnitude = Math.abs(value);
        if (magnitude >= MIN_FIXED_POINT && magnitude < MAX_EXACT) {
            return putFixedPoint(target, sign(target, at, value), magnitude);
        }
        double nanos = Math.rint(magnitude * NANOS);
        if (nanos < MAX_EXACT && nanos / NANOS == magnitude) {
            return putNanos(target, sign(target, at, value), (int) nanos);
        }
        String text = Double.isFinite(value) ? Double.toString(value) : CanonicalFloat.of(value);
        return copy(target, at, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static int sign(byte[] target, int at, double value) {
        if (value < 0) {
            target[at] = '-';
            return at + 1;
        }
        return at;
    }

    /**
     * Writes the fewest digits after the point that no other double is as near to. This is the algorithm (FP)² of Steele and White, "How
     * to print floating-point numbers accurately" (1990), which is several times faster than {@link Double#toString(double)} of JDK 17.
     */
    private static int putFixedPoint(byte[] target, int at, double magnitude) {
        int fractionBits = MANTISSA_BITS - Math.getExponent(magnitude);
        long fractionMask = (1L << MANTISSA_BITS) - 1;
        long mantissa = (1L << MANTISSA_BITS) | (Double.doubleToRawLongBits(magnitude) & fractionMask);
        int end = Digits.write(target, at, mantissa >>> fractionBits);
        target[end++] = '.';
        // The unit is half the distance to the next double.
        int bits = fractionBits + 1;
        long one = 1L << bits;
        long rest = (mantissa << 1) & (one - 1);
        long tolerance = 1;
        do {
            rest *= 10;
            tolerance *= 10;
            target[end++] = (byte) ('0' + (rest >>> bits));
            rest &= one - 1;
        } while (rest >= tolerance && rest <= one - tolerance);
        if (rest > one / 2) {
            target[end - 1]++; // Never exceeds 9: the digit before would have been the last.
        }
        return end;
    }

    /** Writes a number of billionths below 1, without trailing zeros. */
    private static int putNanos(byte[] target, int at, int nanos) {
        target[at] = '0';
        target[at + 1] = '.';
        int end = at + 2 + NANOS_DIGITS;
        int rest = nanos;
        for (int i = end - 1; i > at + 1; i--) {
            target[i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        while (target[end - 1] == '0') {
            end--;
        }
        return end;
    }

    private static int copy(byte[] target, int at, byte[] source) {
        System.arraycopy(source, 0, target, at, source.length);
        return at + source.length;
    }
}
