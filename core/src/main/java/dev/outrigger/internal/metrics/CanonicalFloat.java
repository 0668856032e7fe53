package dev.outrigger.internal.metrics;

import java.math.BigDecimal;

/**
 * Formats the bound of a bucket or a quantile as a label value, in the canonical form of OpenMetrics.
 *
 * <p>This is the shortest text that parses to the same number, always with a decimal point or an exponent. It has an exponent below
 * 10<sup>-4</sup> and from 10<sup>6</sup> on ({@code 0.005}, {@code 1.0}, {@code 1e-05}, {@code 2.5e+06}). The clients for Go and Python
 * write the same text, so a series has the same labels whichever library writes it.
 */
final class CanonicalFloat {

    private static final int FIRST_LARGE_EXPONENT = 6;
    private static final int LAST_SMALL_EXPONENT = -5;

    private CanonicalFloat() {}

    /** Returns the canonical form of a number. */
    public static String of(double value) {
        if (Double.isNaN(value)) {
            return "NaN";
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        if (value == 0) {
            return "0.0";
        }
        BigDecimal exact = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        int exponent = exact.precision() - exact.scale() - 1;
        if (exponent >= FIRST_LARGE_EXPONENT || exponent <= LAST_SMALL_EXPONENT) {
            return scientific(exact, exponent);
        }
        String plain = exact.toPlainString();
        return plain.indexOf('.') < 0 ? plain + ".0" : plain;
    }

    private static String scientific(BigDecimal exact, int exponent) {
        String mantissa = exact.movePointLeft(exponent).stripTrailingZeros().toPlainString();
        String digits = Integer.toString(Math.abs(exponent));
        return mantissa + (exponent < 0 ? "e-" : "e+") + (digits.length() < 2 ? "0" : "") + digits;
    }
}
