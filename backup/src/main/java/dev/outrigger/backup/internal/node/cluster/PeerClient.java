package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;

/** Sends requests to the sidecars of other members. Blocks until the response is complete. Safe for use by many threads. */
@FunctionalInterface
public interface PeerClient {

    /** The size limit of a response. The record of a job with its result fits in. */
    int MAX_RESPONSE_BYTES = 1024 * 1024;

    /**
     * Sends a request, with the {@linkplain MemberProtocol#VERSION version of the protocol}.
     *
     * @param sidecar the base URL of the peer, with the prefix of its paths, if any
     * @param path below the base URL, with a leading slash
     * @param body JSON for a POST; empty for a GET
     * @throws IOException if there is no response, or it is too large; the peer may have processed the request
     */
    Response send(URI sidecar, String path, byte[] body) throws IOException;

    /**
     * The response of a peer's sidecar, with a body of limited size.
     *
     * @param version the value of {@link MemberProtocol#HEADER}
     */
    record Response(int status, byte[] body, Optional<String> version) {

        /** An error of this length fits into the last error of a job, together with the name of the member. */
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
                throw new PeerException(unexplained(), e);
            }
        }

        /** Returns the peer's error message, for people, or the status code if there is none. */
        public String error() {
            if (status == 401) {
                return "It does not accept the credentials of the coordinator (status 401)."
                        + " Check that the token in PeerCredentials is one that all members accept for writing.";
            }
            try {
                return Excerpt.of(json().optionalString("error").orElseGet(this::unexplained), MAX_ERROR_CHARS);
            } catch (IOException | JsonFormatException e) {
                return unexplained();
            }
        }

        private String unexplained() {
            return "The answer with status " + status + " is not that of a sidecar. " + PeerException.CHECK_ADDRESS;
        }
    }
}
