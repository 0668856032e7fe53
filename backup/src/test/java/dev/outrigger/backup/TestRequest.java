package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.http.Method;
import dev.outrigger.http.Query;
import dev.outrigger.http.Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A request for tests. A request with a body has the JSON media type. */
public record TestRequest(
        Method method,
        String path,
        Query query,
        Map<String, String> headers,
        Map<String, String> parameters,
        byte[] body)
        implements Request {

    public static TestRequest of(Method method, String target, String body) {
        int mark = target.indexOf('?');
        return new TestRequest(
                method,
                mark < 0 ? target : target.substring(0, mark),
                mark < 0 ? Query.empty() : Query.parse(target.substring(mark + 1)),
                body.isEmpty() ? Map.of() : Map.of("Content-Type", "application/json"),
                Map.of(),
                body.getBytes(UTF_8));
    }

    /** Returns a copy with one header and no others. */
    public TestRequest withOnlyHeader(String name, String value) {
        return new TestRequest(method, path, query, Map.of(name, value), parameters, body);
    }

    TestRequest header(String name, String value) {
        return new TestRequest(
                method,
                path,
                query,
                Map.of("Content-Type", headers.getOrDefault("Content-Type", ""), name, value),
                parameters,
                body);
    }

    public TestRequest withPathParameters(Map<String, String> found) {
        return new TestRequest(method, path, query, headers, found, body);
    }

    @Override
    public String pathParameter(String name) {
        return parameters.get(name);
    }

    @Override
    public Optional<String> header(String name) {
        return headers(name).stream().findFirst();
    }

    @Override
    public List<String> headers(String name) {
        return headers.entrySet().stream()
                .filter(header -> header.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .toList();
    }

    @Override
    public String requestId() {
        return "request-1";
    }

    @Override
    public boolean canSeeDetails() {
        return true;
    }
}
