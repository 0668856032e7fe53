package dev.outrigger.backup.internal.repository;

import java.io.IOException;

/** Thrown if a job needs a private key that the node lacks now. The job waits, since the key may come. The message is for clients. */
public final class MissingKeyException extends IOException {

    private static final long serialVersionUID = 1L;

    MissingKeyException(String message) {
        super(message);
    }
}
