package dev.outrigger.example.kv.resp;

/** Observes the commands that have been answered. Called by several workers at the same time. */
@FunctionalInterface
public interface RequestObserver {

    /**
     * Called when the reply to a command is known.
     *
     * @param operation the name of the command in lower case, or {@code unknown}
     * @param nanos the time since the request was complete, including the wait for a worker; 0 if it was refused before that
     * @param failed whether the reply is an error
     */
    void onReply(String operation, long nanos, boolean failed);
}
