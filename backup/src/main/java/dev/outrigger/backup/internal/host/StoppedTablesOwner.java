package dev.outrigger.backup.internal.host;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * Gives the backup tool the {@link StoppedTables} of a builder's directory. It is a class, since the methods of an interface would be public API of
 * its subclasses.
 */
public abstract class StoppedTablesOwner {

    final Finder finder;

    protected StoppedTablesOwner(Finder finder) {
        this.finder = finder;
    }

    /** Looks at a data directory. */
    @FunctionalInterface
    public interface Finder {

        /** Returns the tables of the directory. They call {@code steps} before each change of the file system. */
        StoppedTables find(Consumer<String> steps) throws IOException;
    }
}
