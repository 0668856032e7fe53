package dev.outrigger.backup.internal.node.http;

import dev.outrigger.http.Operation;
import dev.outrigger.http.Operation.Parameter;
import dev.outrigger.http.Operation.ParameterLocation;
import dev.outrigger.internal.text.Sentences;
import java.util.List;
import java.util.Map;

/**
 * The names that a route reads, as its description for OpenAPI lists them.
 *
 * @param parameters of the query
 * @param fields of the JSON body
 */
record InputNames(List<String> parameters, List<String> fields) {

    static InputNames of(Operation operation) {
        return new InputNames(
                operation.parameters().stream()
                        .filter(parameter -> parameter.location() == ParameterLocation.QUERY)
                        .map(Parameter::name)
                        .toList(),
                operation.body().map(body -> body.keywords().get("properties")).orElse(null) instanceof Map<?, ?> fields
                        ? fields.keySet().stream().map(String::valueOf).toList()
                        : List.of());
    }

    /** Lists the names for a client that has sent another one. */
    String describe() {
        return Sentences.join(
                fields.isEmpty() ? "" : "The body takes " + String.join(", ", fields),
                parameters.isEmpty() ? "" : "The query takes " + String.join(", ", parameters));
    }
}
