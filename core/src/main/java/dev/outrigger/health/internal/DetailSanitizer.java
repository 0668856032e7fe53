package dev.outrigger.health.internal;

import dev.outrigger.text.Excerpt;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Copies the details of a check result into plain immutable values of limited size, so that a report neither changes
 * after it was published nor grows without limit. An instance is for one use by one thread: the thread of the check,
 * where a {@code toString()} of the host may throw or hang without harm.
 */
public final class DetailSanitizer {

    private static final int MAX_TEXT_LENGTH = 1_024;
    private static final int MAX_DIGITS = 100;
    private static final int MAX_DEPTH = 8;

    private int valuesLeft = 1_000;
    private int depth;

    public static String truncate(String value) {
        return Excerpt.of(value, MAX_TEXT_LENGTH);
    }

    /** Tells whether a browser would run a link as code. It skips spaces and control characters before it reads the scheme. */
    public static boolean isScript(String link) {
        return link.replaceAll("[\\x00-\\x20]", "").matches("(?is)(javascript|vbscript|data):.*");
    }

    public Map<String, @Nullable Object> sanitize(Map<?, ?> source) {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : source.entrySet()) {
            if (valuesLeft-- <= 0) {
                break;
            }
            copy.put(truncate(String.valueOf(entry.getKey())), value(entry.getValue()));
        }
        return Collections.unmodifiableMap(copy);
    }

    private List<@Nullable Object> list(Iterable<?> source) {
        List<@Nullable Object> copy = new ArrayList<>();
        for (Object element : source) {
            if (valuesLeft-- <= 0) {
                break;
            }
            copy.add(value(element));
        }
        return Collections.unmodifiableList(copy);
    }

    private @Nullable Object value(@Nullable Object source) {
        if (source == null || source instanceof Boolean) {
            return source;
        }
        if (source instanceof Number number) {
            return number(number);
        }
        if (depth < MAX_DEPTH && (source instanceof Map || source instanceof List)) {
            return nested(source);
        }
        return truncate(String.valueOf(source));
    }

    private Object nested(Object source) {
        depth++;
        try {
            return source instanceof Map<?, ?> map ? sanitize(map) : list((List<?>) source);
        } finally {
            depth--;
        }
    }

    private static Object number(Number source) {
        if (source instanceof Long
                || source instanceof Integer
                || source instanceof Short
                || source instanceof Byte
                || source instanceof AtomicLong
                || source instanceof AtomicInteger
                || source instanceof LongAdder) {
            return source.longValue();
        }
        if (source instanceof BigInteger big && big.bitLength() < MAX_DIGITS * 3) {
            return plain(big);
        }
        if (source instanceof BigDecimal big && big.precision() <= MAX_DIGITS) {
            return new BigDecimal(plain(big.unscaledValue()), big.scale());
        }
        return source.doubleValue();
    }

    /** The methods of a subclass are code of the host, which must not run when the report is encoded. */
    private static BigInteger plain(BigInteger number) {
        return new BigInteger(number.toByteArray());
    }
}
