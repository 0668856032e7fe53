package dev.outrigger.http;

/**
 * Sends events to one client. Implemented by the server.
 *
 * <p>Safe for use by any thread, and never blocks. The events of one thread arrive in the order in which it sent them.
 */
public interface EventSink {

    /**
     * Sends one event. The event is encoded immediately and buffered until the client reads it. If more than 64 KiB are
     * buffered, or a write takes more than 30 seconds, the client is disconnected. It can reconnect with
     * {@code Last-Event-ID}, and a feed that stores its events can continue from there.
     *
     * @return false if this event and all later ones will not arrive, since the client was disconnected or the stream has ended
     */
    boolean send(ServerSentEvent event);

    /** Ends the stream after the events that were sent before. Has no effect if the stream has ended. */
    void end();
}
