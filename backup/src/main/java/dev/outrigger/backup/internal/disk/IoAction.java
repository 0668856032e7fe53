package dev.outrigger.backup.internal.disk;

import java.io.IOException;

/** Work without a result that may fail at a disk or a store. */
@FunctionalInterface
public interface IoAction {

    void run() throws IOException;
}
