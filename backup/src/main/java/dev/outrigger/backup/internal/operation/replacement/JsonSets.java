package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Stores sets and maps as sorted arrays. */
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

    /** Writes a sequence number for each location. */
    static void writeSequences(JsonWriter json, String name, Map<Location, Long> sequences) {
        json.objects(
                name,
                sequences.entrySet().stream()
                        .sorted(Comparator.comparing(entry -> entry.getKey().toString()))
                        .toList(),
                (fields, entry) -> fields.field("location", entry.getKey().toString())
                        .field("sequence", entry.getValue().longValue()));
    }

    static Map<Location, Long> parseSequences(JsonObject json, String name) {
        return json.objects(name).stream()
                .collect(Collectors.toMap(
                        entry -> Location.parse(entry.string("location")),
                        entry -> entry.longValue("sequence"),
                        Math::min));
    }
}
