package dev.outrigger.internal.health;

import dev.outrigger.internal.text.Excerpt;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Copies the details of a check result into plain immutable values of limited size, so that a report neither changes
 * after it was published nor grows without limit. An instance is for one use by one thread: the thread of the check,
 * where a {@code toString()} of the host may hang without harm to other checks. Never throws because of a value: one that cannot be read is
 * replaced by a text that says so.
 */
public final class DetailSanitizer {

    static final int MAX_TEXT_LENGTH = 1_024;
    private static final int MAX_DIGITS = 100;
    static final int MAX_DEPTH = 8;
    private static final int MAX_VALUES = 1_000;

    private int valuesLeft = MAX_VALUES;
    private int depth;

    /** Returns a text of the host with a limited length. {@code null}, which is the message of many exceptions, becomes the empty text. */
    public static String truncate(@Nullable String value) {
        return value == null ? "" : Excerpt.of(value, MAX_TEXT_LENGTH);
    }

    /** Tells whether a browser would run a link as code. It skips spaces and control characters before it reads the scheme. */
    public static boolean isScript(String link) {
        return link.replaceAll("[\\x00-\\x20]", "").matches("(?is)(javascript|vbscript|data):.*");
    }

    public Map<String, @Nullable Object> sanitize(Map<?, ?> source) {
        try {
            return map(source);
        } catch (Throwable e) { // The host's map, which another thread may change.
            return Collections.<String, @Nullable Object>singletonMap("details", unreadable(source, e));
        }
    }

    private Map<String, @Nullable Object> map(Map<?, ?> source) {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : source.entrySet()) {
            if (valuesLeft-- <= 0) {
                break;
            }
            copy.put(text(entry.getKey()), entry.getValue());
        }
        // All keys count towards the limit first, so that a long list does not displace the entries after it.
        for (Map.Entry<String, @Nullable Object> entry : copy.entrySet()) {
            entry.setValue(value(entry.getValue()));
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
        if (source instanceof byte[] || source instanceof char[]) { // Such arrays often hold a secret.
            return "(array of length " + Array.getLength(source) + ")";
        }
        try {
            return copyOf(source.getClass().isArray() ? elements(source) : source);
        } catch (Throwable e) { // The host's list, map or number may throw anything.
            return unreadable(source, e);
        }
    }

    private Object copyOf(Object source) {
        if (source instanceof Number number) {
            return number(number);
        }
        boolean hasParts = source instanceof Map || source instanceof List;
        if (hasParts && valuesLeft <= 0) {
            return "(omitted)"; // Its text could have megabytes.
        }
        return hasParts && depth < MAX_DEPTH ? nested(source) : text(source);
    }

    private static List<@Nullable Object> elements(Object array) {
        List<@Nullable Object> elements = new ArrayList<>();
        for (int i = 0; i < Math.min(Array.getLength(array), MAX_VALUES); i++) {
            elements.add(Array.get(array, i));
        }
        return elements;
    }

    private static String text(@Nullable Object source) {
        if (source == null) {
            return "null";
        }
        try {
            return truncate(Objects.requireNonNullElse(source.toString(), "null"));
        } catch (Throwable e) { // Objects that contain each other overflow the stack.
            return unreadable(source, e);
        }
    }

    private static String unreadable(Object source, Throwable failure) {
        return "(" + source.getClass().getName() + " threw "
                + failure.getClass().getName() + ")";
    }

    private Object nested(Object source) {
        depth++;
        try {
            return source instanceof Map<?, ?> map ? map(map) : list((List<?>) source);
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

    /** Copies a number. It may be of a subclass, whose methods are host code and must not run when the report is encoded. */
    private static BigInteger plain(BigInteger number) {
        return new BigInteger(number.toByteArray());
    }
}
