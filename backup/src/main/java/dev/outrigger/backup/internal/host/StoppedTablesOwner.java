package dev.outrigger.backup.internal.host;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * Leads the backup tool from a builder to the {@link StoppedTables} of its directory. A class, since the methods of an interface would be
 * public API of its subclasses.
 */
public abstract class StoppedTablesOwner {

    final Finder finder;

    protected StoppedTablesOwner(Finder finder) {
        this.finder = finder;
    }

    /** Looks at a data directory. */
    @FunctionalInterface
    public interface Finder {

        /** Returns its tables, which tell {@code steps} before each change of the file system. */
        StoppedTables find(Consumer<String> steps) throws IOException;
    }
}
