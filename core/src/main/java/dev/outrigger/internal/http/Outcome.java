package dev.outrigger.internal.http;

import java.util.Locale;

/** How a request ended. */
public enum Outcome {

    /** The response has a status below 400. */
    OK,

    /** The response has the status 4xx. */
    CLIENT_ERROR,

    /** The response has the status 5xx. */
    SERVER_ERROR,

    /** The client closed the connection before the response was complete. */
    CLIENT_LEFT,

    /** The server stopped in the middle of the response: an error occurred, the client read too slowly, or the connection was needed. */
    BROKEN_OFF;

    private final String label = name().toLowerCase(Locale.ROOT);

    /** Returns the outcome of a complete response. */
    public static Outcome of(int status) {
        return status < 400 ? OK : status < 500 ? CLIENT_ERROR : SERVER_ERROR;
    }

    /** Returns the name of the outcome in the logs. */
    public String label() {
        return label;
    }
}
