package dev.outrigger.http;

import dev.outrigger.internal.http.PercentDecoding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/** The decoded query parameters of a request, in the order sent. Immutable. */
public final class Query {

    private static final Query EMPTY = new Query(Map.of());

    /** ASCII digits only: the parser of the JDK also accepts other scripts and a plus sign. */
    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]{1,10}");

    private final Map<String, List<String>> values;

    private Query(Map<String, List<String>> values) {
        this.values = values;
    }

    /** Returns the query without parameters. */
    public static Query empty() {
        return EMPTY;
    }

    /**
     * Parses the part of the URL after the question mark.
     *
     * @throws ProblemException with 400 if the percent-encoding is malformed
     */
    public static Query parse(String raw) {
        if (raw.isEmpty()) {
            return EMPTY;
        }
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (String pair : raw.split("&")) {
            int equals = pair.indexOf('=');
            String name = PercentDecoding.queryComponent(equals < 0 ? pair : pair.substring(0, equals));
            String value = equals < 0 ? "" : PercentDecoding.queryComponent(pair.substring(equals + 1));
            if (!name.isEmpty()) {
                values.computeIfAbsent(name, n -> new ArrayList<>()).add(value);
            }
        }
        return new Query(values);
    }

    /** Returns whether there are no parameters. */
    public boolean isEmpty() {
        return values.isEmpty();
    }

    /** Returns the names of all parameters, in the order sent. */
    public Set<String> names() {
        return Collections.unmodifiableSet(values.keySet());
    }

    /** Returns whether the parameter exists, with or without a value. */
    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** Returns the first value of the parameter; an empty string if it was sent without a value. */
    public Optional<String> first(String name) {
        return all(name).stream().findFirst();
    }

    /** Returns all values of the parameter, in the order sent. */
    public List<String> all(String name) {
        return List.copyOf(values.getOrDefault(name, List.of()));
    }

    /**
     * Returns the parameter as an integer.
     *
     * @throws ProblemException with 400 if it is not an integer from {@code min} to {@code max}
     */
    public OptionalInt number(String name, int min, int max) {
        Optional<String> text = first(name);
        if (text.isEmpty()) {
            return OptionalInt.empty();
        }
        if (WHOLE_NUMBER.matcher(text.get()).matches()) {
            long number = Long.parseLong(text.get());
            if (number >= min && number <= max) {
                return OptionalInt.of((int) number);
            }
        }
        throw Problem.badRequest(
                        "The query parameter " + name + " must be a whole number from " + min + " to " + max + ".")
                .asException();
    }
}
