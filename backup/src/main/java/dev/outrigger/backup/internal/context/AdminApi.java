package dev.outrigger.backup.internal.context;

/**
 * Where clients find the admin API of this node.
 *
 * @param root what a client puts before the path of a route, such as {@code /ops/api/v1}; may be empty
 */
public record AdminApi(String root) {

    /** Returns the API for code that runs before or without a sidecar. */
    public static AdminApi withoutPrefix() {
        return new AdminApi("");
    }

    /** Returns a request for a message, as a client must send it, such as {@code DELETE /api/v1/replacement}. */
    public String request(String method, String path) {
        return method + " " + root + path;
    }
}
