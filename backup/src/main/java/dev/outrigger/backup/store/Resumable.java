package dev.outrigger.backup.store;

import java.io.IOException;
import java.io.InputStream;

/** The stream of an object that can continue after a failed read. Used by one thread. */
public interface Resumable {

    /**
     * Opens the object again at the first byte that was not returned. Can be called again if it fails.
     *
     * @throws ChangedObjectException if the object is not the same any more
     */
    void resume() throws IOException;

    /** Opens an object at any position. */
    @FunctionalInterface
    interface Source {

        /**
         * Opens the rest of the object.
         *
         * @throws ChangedObjectException if the object is not the same any more
         * @throws IOException if another attempt may succeed
         */
        InputStream open(long position) throws IOException;
    }
}
