package dev.outrigger.backup.internal.disk;

import java.io.IOException;

/** Work that returns a value and may fail at a disk or a store. */
@FunctionalInterface
public interface IoCall<T> {

    T run() throws IOException;
}
