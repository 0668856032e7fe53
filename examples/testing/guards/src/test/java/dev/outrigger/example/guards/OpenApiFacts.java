package dev.outrigger.example.guards;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An OpenAPI document as a set of lines, such as {@code GET /ready: 200 application/json: .ok: type boolean}, to compare two of them. */
final class OpenApiFacts {

    private static final List<String> LIMITS = List.of("pattern", "minimum", "maximum", "minLength", "maxLength");

    private static final Pattern NUMERIC_LIMIT = Pattern.compile("(.* => (min|max)\\w+ )(-?\\d+)");

    private final Map<String, Object> document;
    private final SortedSet<String> promises = new TreeSet<>();
    private final SortedSet<String> restrictions = new TreeSet<>();

    /** The places in responses that may have any value, so that a later document may give them any type. */
    private final Set<String> untyped = new TreeSet<>();

    private OpenApiFacts(Map<String, Object> document) {
        this.document = document;
    }

    static OpenApiFacts of(String yaml) {
        OpenApiFacts facts = new OpenApiFacts(YamlBlocks.read(yaml));
        facts.map(facts.document.get("paths"))
                .forEach((path, operations) -> facts.map(operations)
                        .forEach((method, operation) -> facts.addOperation(
                                method.toString().toUpperCase(Locale.ROOT) + " " + path, facts.map(operation))));
        return facts;
    }

    /** Returns what a client may rely on: routes, parameters, fields, types and values. To remove a line breaks clients. */
    SortedSet<String> promises() {
        return promises;
    }

    /** Returns what a client must send, or may get in place of a value. To add a line about something that exists breaks clients. */
    SortedSet<String> restrictions() {
        return restrictions;
    }

    /** Tells whether this document has a restriction of another one too, or a narrower limit in its place. */
    boolean implies(String restriction) {
        Matcher limit = NUMERIC_LIMIT.matcher(restriction);
        if (!limit.matches()) {
            return restrictions.contains(restriction)
                    || untyped.contains(restriction.split(" => ")[0]);
        }
        long other = Long.parseLong(limit.group(3));
        return restrictions.stream()
                .filter(line -> line.startsWith(limit.group(1)))
                .mapToLong(line -> Long.parseLong(line.substring(limit.group(1).length())))
                .anyMatch(own -> limit.group(2).equals("min") ? own >= other : own <= other);
    }

    private void addOperation(String route, Map<?, ?> operation) {
        promises.add(route);
        for (Object each : list(operation.get("parameters"))) {
            Map<?, ?> parameter = map(each);
            String name = parameter.get("in") + " " + parameter.get("name");
            if (String.valueOf(parameter.get("required")).equals("true")) {
                restrictions.add(route + " => requires " + name);
            }
            addSchema(route + ": " + name, map(parameter.get("schema")), true);
        }
        Map<?, ?> body = map(operation.get("requestBody"));
        if (String.valueOf(body.get("required")).equals("true")) {
            restrictions.add(route + " => requires a body");
        }
        addContent(route + ": request", body, true);
        map(operation.get("responses")).forEach((status, response) -> {
            promises.add(route + ": " + status);
            addContent(route + ": " + status, map(response), false);
        });
    }

    private void addContent(String where, Map<?, ?> message, boolean isInput) {
        map(message.get("content"))
                .forEach((type, content) ->
                        addSchema(where + " " + type + ": ", map(map(content).get("schema")), isInput));
    }

    private void addSchema(String where, Map<?, ?> schema, boolean isInput) {
        promises.add(where);
        if (!isInput && schema.keySet().stream().allMatch("description"::equals)) {
            untyped.add(where);
        }
        for (Object type : list(schema.get("type"))) {
            if (!isInput) {
                restrictions.add(where + " => may be " + type);
            }
            if (isInput || !"null".equals(type)) {
                promises.add(where + ": type " + type);
            }
        }
        list(schema.get("enum")).forEach(value -> promises.add(where + ": value " + value));
        for (Object field : list(schema.get("required"))) {
            if (isInput) {
                restrictions.add(where + " => requires ." + field);
            } else {
                promises.add(where + "." + field + ": always present");
            }
        }
        if (isInput && schema.containsKey("enum")) {
            restrictions.add(where + " => only listed values");
        }
        if (isInput) {
            LIMITS.stream()
                    .filter(schema::containsKey)
                    .forEach(limit -> restrictions.add(where + " => " + limit + " " + schema.get(limit)));
        }
        map(schema.get("properties")).forEach((name, field) -> addSchema(where + "." + name, map(field), isInput));
        list(schema.get("items")).forEach(items -> addSchema(where + "[]", map(items), isInput));
        list(schema.get("additionalProperties")).forEach(values -> addSchema(where + ".*", map(values), isInput));
        list(schema.get("anyOf")).forEach(alternative -> addSchema(where, map(alternative), isInput));
    }

    /** Returns a mapping, or the one that it refers to. Anything else counts as an empty one. */
    private Map<?, ?> map(Object value) {
        if (!(value instanceof Map<?, ?> map)) {
            return Map.of();
        }
        if (!(map.get("$ref") instanceof String reference)) {
            return map;
        }
        Map<?, ?> target = document;
        for (String step : reference.substring("#/".length()).split("/")) {
            target = map(target.get(step));
        }
        return target;
    }

    private static List<?> list(Object value) {
        if (value instanceof List<?> list) {
            return list;
        }
        return value == null ? List.of() : List.of(value);
    }
}
