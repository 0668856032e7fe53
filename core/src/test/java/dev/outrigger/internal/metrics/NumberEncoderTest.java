package dev.outrigger.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NumberEncoderTest {

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "-0.0, 0",
        "1, 1",
        "-1, -1",
        "99, 99",
        "100, 100",
        "0.5, 0.5",
        "-0.25, -0.25",
        "1.5, 1.5",
        "0.001, 0.001",
        "0.000000001, 0.000000001",
        "12345.678901234, 12345.678901234",
        "1234567890.125, 1234567890.125",
        "1766286000.123, 1766286000.123",
        "0.1, 0.1",
        "0.30000000000000004, 0.30000000000000004",
        "0.015625, 0.015625",
        "0.015624999999999998, 0.015624999999999998",
        "0.9999999999999999, 0.9999999999999999",
        "4503599627370495.5, 4503599627370495.5",
        "144.14285714285714, 144.14285714285714",
        "9007199254740991, 9007199254740991",
        "1.0E16, 1.0E16",
        "1e300, 1.0E300",
        "1.0E-10, 1.0E-10",
        "4.9E-324, 4.9E-324",
        "NaN, NaN",
        "Infinity, +Inf",
        "-Infinity, -Inf"
    })
    void aDoubleIsWrittenInItsShortestForm(double value, String expected) {
        assertThat(written(value)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 9, 10, 99, 100, 101, 999_999_999_999_999_999L, 1_000_000_000_000_000_000L, -7})
    void aLongIsWrittenAsInJava(long value) {
        assertThat(written(value)).isEqualTo(Long.toString(value));
    }

    @Test
    void theLimitsOfLongAreExact() {
        assertThat(written(Long.MAX_VALUE)).isEqualTo("9223372036854775807");
        assertThat(written(Long.MIN_VALUE)).isEqualTo("-9223372036854775808");
    }

    @Test
    void everyDoubleReadsBackEqual() {
        SplittableRandom random = new SplittableRandom(17);
        for (int i = 0; i < 200_000; i++) {
            assertReadsBack(Double.longBitsToDouble(random.nextLong()));
            assertReadsBack(random.nextLong(1L << 53) / 1e9);
            assertReadsBack(random.nextLong(1L << 53) / 1e3);
            assertReadsBack(random.nextInt() / 100.0);
            assertReadsBack(random.nextDouble());
            assertReadsBack(Math.scalb(1 + random.nextDouble(), random.nextInt(-8, 54)));
        }
    }

    @Test
    void noShorterDecimalReadsBackEqual() {
        SplittableRandom random = new SplittableRandom(18);
        for (int i = 0; i < 100_000; i++) {
            double value = Math.scalb(1 + random.nextDouble(), random.nextInt(-6, 50));
            BigDecimal written = new BigDecimal(written(value));
            if (written.scale() > 0) {
                BigDecimal shorter = new BigDecimal(value).setScale(written.scale() - 1, RoundingMode.HALF_EVEN);
                assertThat(shorter.doubleValue()).isNotEqualTo(value);
            }
        }
    }

    private static void assertReadsBack(double value) {
        String written = written(value);
        double read = Double.parseDouble(written.replace("Inf", "Infinity"));
        if (read != value && !Double.isNaN(value)) {
            assertThat(written).isEqualTo(Double.toString(value));
        }
        assertThat(written.length()).isLessThanOrEqualTo(NumberEncoder.MAX_LENGTH);
    }

    private static String written(double value) {
        byte[] target = new byte[NumberEncoder.MAX_LENGTH];
        return new String(target, 0, NumberEncoder.put(target, 0, value), StandardCharsets.US_ASCII);
    }

    private static String written(long value) {
        byte[] target = new byte[NumberEncoder.MAX_LENGTH];
        return new String(target, 0, NumberEncoder.put(target, 0, value), StandardCharsets.US_ASCII);
    }
}
