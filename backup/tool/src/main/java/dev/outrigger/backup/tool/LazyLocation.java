package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.store.Location;
import java.io.IOException;

/**
 * A location that is opened only when a command needs it. Until then, neither the store nor a key file is read.
 *
 * @param opener reads the keys, and opens the store for the time of one use
 */
record LazyLocation(Location location, Opener opener) {

    /** What a command does at the location. */
    @FunctionalInterface
    interface Use {

        void at(OpenLocation open) throws IOException;
    }

    /** Opens the location. */
    @FunctionalInterface
    interface Opener {

        void open(Use use) throws IOException;
    }

    /** Call it at most once, since a key can come from the standard input. */
    void open(Use use) throws IOException {
        opener.open(use);
    }
}
