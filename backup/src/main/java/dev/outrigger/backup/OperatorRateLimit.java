package dev.outrigger.backup;

import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.internal.text.TypedValues;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The limit in bytes per second that an operator has set for backups, verifications and test restores. */
final class OperatorRateLimit {

    /** A lower rate was probably meant in a larger unit, as in other tools. No backup would ever finish at such a rate. */
    static final long MIN_BYTES_PER_SECOND = 100_000;

    private static final Pattern RATE =
            Pattern.compile("\\+?([0-9]{1,18}(?:\\.[0-9]{1,9})?) ?(?:([kKmMgG])([iI]?))?([bB]?)(?:/s)?");

    private OperatorRateLimit() {}

    /**
     * Reads bytes per second, such as {@code 50MB}, {@code 1.5 GiB/s} or {@code 50Mi}.
     *
     * @return empty for {@code none}
     * @throws IllegalArgumentException for other text, and for a rate that is too low
     */
    static OptionalLong parse(String text) {
        if (TypedValues.is(text, "none")) {
            return OptionalLong.empty();
        }
        Matcher rate = RATE.matcher(text.strip());
        // "Mb" means megabits.
        if (!rate.matches() || text.matches(".*[KMG]i?b.*")) {
            throw new IllegalArgumentException("no rate of bytes");
        }
        String prefix = rate.group(2);
        BigDecimal unit = prefix == null
                ? BigDecimal.ONE
                : BigDecimal.valueOf(rate.group(3).isEmpty() ? 1_000 : 1_024)
                        .pow("kmg".indexOf(prefix.toLowerCase(Locale.ROOT)) + 1);
        long bytes = new BigDecimal(rate.group(1))
                .multiply(unit)
                .min(BigDecimal.valueOf(Long.MAX_VALUE))
                .longValue();
        if (bytes < MIN_BYTES_PER_SECOND) {
            throw new IllegalArgumentException("too low");
        }
        return OptionalLong.of(bytes);
    }

    /** Returns a throttle that keeps to both the host's throttle and the rate. Its users share the rate. */
    static Throttle throttle(Throttle ofHost, OptionalLong bytesPerSecond) {
        if (bytesPerSecond.isEmpty()) {
            return ofHost;
        }
        Throttle rate = Throttle.bytesPerSecond(bytesPerSecond.getAsLong());
        // Each throttle counts the bytes that it permits. So first wait for the rate with a request for zero bytes.
        // Otherwise each retry would use up the host's budget, which restores need.
        Throttle whenRateIsFree = bytes -> rate.delay(0);
        return whenRateIsFree.and(ofHost).and(rate);
    }
}
