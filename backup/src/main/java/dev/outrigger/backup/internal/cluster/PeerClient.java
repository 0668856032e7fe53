package dev.outrigger.backup.internal.cluster;

import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.text.Excerpt;
import java.io.IOException;
import java.net.URI;

/** Sends requests to the sidecars of other members. Blocks until the response is complete. Safe for use by many threads. */
@FunctionalInterface
public interface PeerClient {

    /** The size limit of a response. The record of a job with its result fits in. */
    int MAX_RESPONSE_BYTES = 1024 * 1024;

    /**
     * Sends a request.
     *
     * @param sidecar the base URL of the peer, with the prefix of its paths, if any
     * @param path below the base URL, with a leading slash
     * @param body JSON for a POST; empty for a GET
     * @throws IOException if there is no response, or it is too large; the peer may have processed the request
     */
    Response send(URI sidecar, String path, byte[] body) throws IOException;

    /**
     * The response of a peer's sidecar.
     *
     * @param status the HTTP status code
     * @param body the bounded body
     */
    record Response(int status, byte[] body) {

        /** With the name of the member, it fits into the last error of a job. */
        private static final int MAX_ERROR_CHARS = 900;

        /**
         * Parses the body as a JSON object.
         *
         * @throws IOException if it is not a JSON object
         */
        public JsonObject json() throws IOException {
            try {
                return JsonReader.object(body, MAX_RESPONSE_BYTES);
            } catch (JsonFormatException e) {
                throw new IOException("the peer answered " + status + " without a JSON object", e);
            }
        }

        /** Returns the peer's error message, for people, or the status code if there is none. */
        public String error() {
            try {
                return Excerpt.of(json().optionalString("error").orElse("answered " + status), MAX_ERROR_CHARS);
            } catch (IOException | JsonFormatException e) {
                return "answered " + status;
            }
        }
    }
}
