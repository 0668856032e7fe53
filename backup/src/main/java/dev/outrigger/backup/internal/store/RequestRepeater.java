package dev.outrigger.backup.internal.store;

import java.io.IOException;

/** Lets a sink repeat its requests during an outage. Only the sink can do that, since its writer no longer has the data. */
public interface RequestRepeater {

    /** Sends each request once. */
    RequestRepeater NONE = new RequestRepeater() {
        @Override
        public <T> T send(String kind, Request<T> request) throws IOException {
            return request.send(false);
        }
    };

    /** A request that can be repeated. */
    @FunctionalInterface
    interface Request<T> {

        /**
         * Sends the request once.
         *
         * @param again whether it has failed before. It may have taken effect all the same
         */
        T send(boolean again) throws IOException;
    }

    /**
     * Sends a request until it succeeds, or its failure is final.
     *
     * @param kind is the same for requests that an outage affects alike
     */
    <T> T send(String kind, Request<T> request) throws IOException;
}
