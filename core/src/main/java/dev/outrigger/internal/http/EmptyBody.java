package dev.outrigger.internal.http;

import dev.outrigger.http.BodyStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A body without content. Responses to HEAD use it, so that the real body does not have to be created. */
public final class EmptyBody implements BodyStream {

    @Override
    public Optional<ByteBuffer> next() {
        return Optional.empty();
    }

    @Override
    public void close() {
        // There are no resources to release.
    }
}
