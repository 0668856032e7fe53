package dev.outrigger.http;

import static java.util.Objects.requireNonNull;

import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.util.List;

/**
 * An error response: {@code {"error":"…","status":400,"request_id":"…"}}.
 *
 * @param status 400 to 599
 * @param error one sentence for the client; never a stack trace, a class name or a file path
 * @param headers additional header fields, such as {@code Allow} or {@code Retry-After}
 */
public record Problem(int status, String error, List<HeaderField> headers) {

    /** The schema of the error document. */
    public static final JsonSchema SCHEMA = JsonSchema.object()
            .field("error", JsonSchema.string(), "What has happened, and what to do. It never contains a stack trace.")
            .field("status", JsonSchema.integer(400, 599))
            .field(
                    "request_id",
                    JsonSchema.string(),
                    "Search the node's log for this id to learn more. A client can choose it with the header"
                            + " X-Request-Id.")
            .named("Problem");

    public Problem {
        if (status < 400 || status > 599) {
            throw new IllegalArgumentException("status: " + status + " (expected: 400 to 599)");
        }
        requireNonNull(error, "error");
        headers = List.copyOf(headers);
    }

    /** Returns a problem without additional header fields. */
    public static Problem of(int status, String error) {
        return new Problem(status, error, List.of());
    }

    /** Returns a problem with status 400: the request is malformed. */
    public static Problem badRequest(String error) {
        return of(400, error);
    }

    /** Returns a problem with status 404: the resource does not exist. */
    public static Problem notFound(String error) {
        return of(404, error);
    }

    /**
     * Returns a problem with status 503 and {@code Retry-After}: the client can try again soon.
     *
     * @param retryAfterSeconds when the client should try again, above 0
     */
    public static Problem busy(String error, int retryAfterSeconds) {
        return of(503, error).withHeader("Retry-After", Integer.toString(retryAfterSeconds));
    }

    /** Returns this problem with an additional header field. */
    public Problem withHeader(String name, String value) {
        return new Problem(status, error, HeaderField.append(headers, name, value));
    }

    /** Returns an exception that carries this problem. */
    public ProblemException asException() {
        return new ProblemException(this);
    }

    /** Returns the error document as a response. */
    public CompleteResponse toResponse(String requestId) {
        byte[] document = JsonWriter.object(
                json -> json.field("error", error).field("status", status).field("request_id", requestId));
        CompleteResponse response = Response.json(status, document);
        for (HeaderField field : headers) {
            response = response.withHeader(field.name(), field.value());
        }
        return response;
    }
}
