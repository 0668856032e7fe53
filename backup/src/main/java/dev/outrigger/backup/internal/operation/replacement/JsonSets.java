package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Stores sets of values as sorted arrays of strings. */
final class JsonSets {

    private JsonSets() {}

    static List<String> sorted(Set<?> values) {
        return values.stream().map(Object::toString).sorted().toList();
    }

    static <T> Set<T> parse(JsonObject json, String name, Function<String, T> parser) {
        return json.optionalStrings(name).orElse(List.of()).stream()
                .map(parser)
                .collect(Collectors.toUnmodifiableSet());
    }
}
