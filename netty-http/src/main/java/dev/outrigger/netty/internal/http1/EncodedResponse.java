package dev.outrigger.netty.internal.http1;

import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.HeaderField;
import dev.outrigger.http.StreamResponse;
import java.util.List;
import java.util.Map;

/**
 * A complete response as bytes. It is encoded once and cached in the response. The headers that differ between requests (date,
 * connection, request id) are added when it is sent.
 *
 * @param head the status line and the header fields, without the empty line at the end
 */
public record EncodedResponse(byte[] head, byte[] body) {

    private static final String COMMON_HEADERS = "Cache-Control: no-store\r\nX-Content-Type-Options: nosniff\r\n";
    /** The reason phrases of RFC 9110, section 15, and of the RFCs that register more codes. */
    private static final Map<Integer, String> REASONS = Map.ofEntries(
            Map.entry(200, "OK"),
            Map.entry(201, "Created"),
            Map.entry(202, "Accepted"),
            Map.entry(204, "No Content"),
            Map.entry(206, "Partial Content"),
            Map.entry(301, "Moved Permanently"),
            Map.entry(302, "Found"),
            Map.entry(303, "See Other"),
            Map.entry(304, "Not Modified"),
            Map.entry(307, "Temporary Redirect"),
            Map.entry(308, "Permanent Redirect"),
            Map.entry(400, "Bad Request"),
            Map.entry(401, "Unauthorized"),
            Map.entry(403, "Forbidden"),
            Map.entry(404, "Not Found"),
            Map.entry(405, "Method Not Allowed"),
            Map.entry(406, "Not Acceptable"),
            Map.entry(408, "Request Timeout"),
            Map.entry(409, "Conflict"),
            Map.entry(410, "Gone"),
            Map.entry(412, "Precondition Failed"),
            Map.entry(413, "Content Too Large"),
            Map.entry(414, "URI Too Long"),
            Map.entry(415, "Unsupported Media Type"),
            Map.entry(416, "Range Not Satisfiable"),
            Map.entry(417, "Expectation Failed"),
            Map.entry(421, "Misdirected Request"),
            Map.entry(422, "Unprocessable Content"),
            Map.entry(426, "Upgrade Required"),
            Map.entry(428, "Precondition Required"),
            Map.entry(429, "Too Many Requests"),
            Map.entry(431, "Request Header Fields Too Large"),
            Map.entry(500, "Internal Server Error"),
            Map.entry(501, "Not Implemented"),
            Map.entry(502, "Bad Gateway"),
            Map.entry(503, "Service Unavailable"),
            Map.entry(504, "Gateway Timeout"),
            Map.entry(505, "HTTP Version Not Supported"),
            Map.entry(507, "Insufficient Storage"));

    private static final byte[] NO_BODY = new byte[0];

    /** {@code X-Accel-Buffering} tells nginx not to buffer the events. */
    private static final List<HeaderField> EVENT_STREAM_HEADERS =
            List.of(new HeaderField("Content-Type", "text/event-stream"), new HeaderField("X-Accel-Buffering", "no"));

    public static EncodedResponse of(CompleteResponse response) {
        if (response.wireForm() instanceof EncodedResponse encoded) {
            return encoded;
        }
        EncodedResponse encoded = encode(response);
        response.cacheWireForm(encoded);
        return encoded;
    }

    private static EncodedResponse encode(CompleteResponse response) {
        StringBuilder fields = fields(response.headers());
        if (!hasBody(response.status())) {
            return new EncodedResponse(
                    head(response.status(), fields), NO_BODY); // A client would read a body as the next response.
        }
        fields.append("Content-Length: ").append(response.body().length).append("\r\n");
        return new EncodedResponse(head(response.status(), fields), response.body());
    }

    /** Returns whether responses with this status have a body (RFC 9110, section 6.4.1). */
    public static boolean hasBody(int status) {
        return status != 204 && status != 304;
    }

    /** Returns the head of a response whose body is sent in pieces: in chunks, or for HTTP/1.0 until the connection closes. */
    public static byte[] streamHead(StreamResponse response, boolean chunked) {
        return streamHead(response.status(), response.headers(), chunked && hasBody(response.status()));
    }

    /** Returns the head of an event stream. */
    public static byte[] eventStreamHead(boolean chunked) {
        return streamHead(200, EVENT_STREAM_HEADERS, chunked);
    }

    private static byte[] streamHead(int status, List<HeaderField> headers, boolean chunked) {
        StringBuilder fields = fields(headers);
        return head(status, chunked ? fields.append("Transfer-Encoding: chunked\r\n") : fields);
    }

    private static StringBuilder fields(List<HeaderField> headers) {
        StringBuilder fields = new StringBuilder();
        for (HeaderField field : headers) {
            fields.append(field.name()).append(": ").append(field.value()).append("\r\n");
        }
        return fields;
    }

    private static byte[] head(int status, StringBuilder fields) {
        // The version is always HTTP/1.1, whatever version the client uses (RFC 9110, section 2.5). A code without a
        // phrase in the
        // table gets an empty phrase, which RFC 9112 allows.
        byte[] statusLine = Ascii.bytes("HTTP/1.1 " + status + " " + REASONS.getOrDefault(status, "") + "\r\n");
        byte[] fieldBytes = Ascii.bytes(fields.append(COMMON_HEADERS).toString());
        byte[] head = new byte[statusLine.length + fieldBytes.length];
        System.arraycopy(statusLine, 0, head, 0, statusLine.length);
        System.arraycopy(fieldBytes, 0, head, statusLine.length, fieldBytes.length);
        return head;
    }
}
