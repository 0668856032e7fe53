package dev.outrigger.health;

import dev.outrigger.internal.text.InvalidValueException;
import dev.outrigger.internal.text.TypedValues;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link JmxCheck} demands of an attribute.
 *
 * @param expected the words that follow "must" in the message of the check
 */
record AttributeComparison(String attribute, String expected, Predicate<Object> test) {

    AttributeComparison {
        if (attribute.isBlank()) {
            throw new InvalidValueException("attribute: empty", "a name such as Value");
        }
    }

    /** Requires that the attribute is one of the values or, if {@code wanted} is false, none of them. */
    static AttributeComparison oneOf(String attribute, List<Object> values, boolean wanted) {
        if (values.isEmpty()) {
            throw new InvalidValueException("values: none", "numbers, booleans or texts");
        }
        List<String> texts = values.stream().map(AttributeComparison::text).toList();
        return new AttributeComparison(attribute, (wanted ? "be " : "not be ") + String.join(" or ", texts), seen -> {
            // A value that cannot be compared is probably mistyped, and must not let the check pass.
            Stream<Optional<Boolean>> equalities = texts.stream().map(text -> isEqual(seen, text));
            return wanted
                    ? equalities.anyMatch(equal -> equal.orElse(false))
                    : equalities.noneMatch(equal -> equal.orElse(true));
        });
    }

    /** Demands a number. The test gets the result of comparing that number with the limit. */
    static AttributeComparison withLimit(String attribute, String operator, Number limit, IntPredicate test) {
        BigDecimal exact =
                number(limit).orElseThrow(() -> new InvalidValueException("limit: " + limit, "a finite number"));
        return new AttributeComparison(
                attribute,
                "be " + operator + " " + limit,
                seen -> number(seen)
                        .filter(value -> test.test(value.compareTo(exact)))
                        .isPresent());
    }

    boolean accepts(@Nullable Object seen) {
        return seen != null && isSimple(seen) && test.test(seen);
    }

    static String shown(@Nullable Object seen) {
        if (seen == null || seen instanceof Number || seen instanceof Boolean) {
            return String.valueOf(seen);
        }
        return isSimple(seen)
                ? "'" + text(seen) + "'"
                : "of the type " + seen.getClass().getSimpleName() + ", which cannot be compared";
    }

    private static boolean isSimple(Object value) {
        return value instanceof Number
                || value instanceof Boolean
                || value instanceof CharSequence
                || value instanceof Character
                || value instanceof Enum<?>;
    }

    /** Compares an attribute with a text. Returns empty if the text is not a value of the attribute's type. */
    private static Optional<Boolean> isEqual(Object seen, String text) {
        if (seen instanceof Number) {
            return number(seen).flatMap(value -> number(text).map(other -> value.compareTo(other) == 0));
        } else if (seen instanceof Boolean) {
            return truthValue(text).map(seen::equals);
        }
        return Optional.of(text(seen).equals(text));
    }

    private static Optional<Boolean> truthValue(String text) {
        return Stream.of(true, false)
                .filter(value -> TypedValues.is(text, value.toString())
                        || isEqual(value ? 1 : 0, text).orElse(false))
                .findFirst();
    }

    private static String text(Object value) {
        return value instanceof Enum<?> constant ? constant.name() : value.toString();
    }

    /** Converts a number through its text, since a double would round large longs, and change a float such as 0.1. */
    private static Optional<BigDecimal> number(Object value) {
        if (value instanceof Boolean isTrue) { // As the metrics show it.
            return Optional.of(isTrue ? BigDecimal.ONE : BigDecimal.ZERO);
        }
        try {
            return Optional.of(new BigDecimal(value.toString().strip()));
        } catch (NumberFormatException e) {
            return value instanceof Number other && Double.isFinite(other.doubleValue())
                    ? Optional.of(BigDecimal.valueOf(other.doubleValue()))
                    : Optional.empty();
        }
    }
}
